// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit.confirm;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.batch.Fingerprint;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Carries fingerprints between nodes: as a prefix of the requests and responses that they exchange
 * anyway, and in a call of its own. Prefixed methods have their own names, because older builds
 * would misread the prefix. Thread-safe.
 */
public final class FingerprintExchange {
  static final String METHOD = "CompareFingerprint";

  private static final String SUFFIX = "WithFingerprint";
  private static final int BYTES = 3 * Long.BYTES + Digest.LENGTH;
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** How often to check whether an older build has been upgraded. */
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);

  private final Endpoint local;
  private final Set<String> carriers;
  private final TimeSource time;

  /** The peers that did not know the method of the last call, and when they said so. */
  private final Map<PeerId, Long> olderBuilds = new ConcurrentHashMap<>();

  /** This node's side of the exchange. Called by any thread. */
  interface Endpoint {
    Fingerprint latest();

    /** Completes once {@code index} is applied, with its fingerprint or the nearest known one. */
    CompletableFuture<Fingerprint> at(long index);

    void received(PeerId peer, Fingerprint fingerprint);
  }

  FingerprintExchange(Endpoint local, Set<String> carriers, TimeSource time) {
    this.local = local;
    this.carriers = carriers;
    this.time = time;
  }

  /** Returns {@code plain} plus the handlers that take fingerprints. */
  public Map<String, PeerChannel.Handler> extend(Map<String, PeerChannel.Handler> plain) {
    Map<String, PeerChannel.Handler> handlers = new LinkedHashMap<>(plain);
    plain.forEach((method, handler) -> {
      if (carriers.contains(method)) {
        handlers.put(
            method + SUFFIX,
            (caller, request) ->
                handler.handle(caller, strip(caller, request)).thenApply(this::prefix));
      }
    });
    handlers.put(
        METHOD,
        (caller, request) -> {
          Fingerprint theirs = decode(request);
          local.received(caller, theirs);
          return local.at(theirs.index()).thenApply(FingerprintExchange::encode);
        });
    return handlers;
  }

  /** Returns a channel on which the carrier methods exchange fingerprints too. */
  public PeerChannel piggybackOn(PeerChannel plain) {
    return (peer, method, request, timeout) -> {
      Long probed = olderBuilds.get(peer);
      if (!carriers.contains(method)
          || (probed != null && time.nanos() - probed < PROBE_INTERVAL.toNanos())) {
        return plain.call(peer, method, request, timeout);
      }
      return noteBuild(peer, plain.callOverStream(peer, method + SUFFIX, prefix(request), timeout))
          .thenApply(response -> strip(peer, response))
          .exceptionallyCompose(failure ->
              isUnknownMethod(failure)
                  ? plain.call(peer, method, request, timeout)
                  : CompletableFuture.failedFuture(failure));
    };
  }

  /** Sends a fingerprint, and asks for the peer's at the same index. */
  CompletableFuture<Fingerprint> compare(PeerChannel channel, PeerId peer, Fingerprint ours) {
    return noteBuild(peer, channel.callOverStream(peer, METHOD, encode(ours), TIMEOUT))
        .thenApply(FingerprintExchange::decode);
  }

  boolean runsOlderBuild(PeerId peer) {
    return olderBuilds.containsKey(peer);
  }

  private CompletableFuture<ByteString> noteBuild(PeerId peer, CompletableFuture<ByteString> call) {
    return call.whenComplete((response, failure) -> {
      if (failure != null && isUnknownMethod(failure)) {
        olderBuilds.put(peer, time.nanos());
      } else {
        olderBuilds.remove(peer);
      }
    });
  }

  private static boolean isUnknownMethod(Throwable failure) {
    return CompletionExceptions.unwrap(failure) instanceof PeerCallException call
        && call.isUnknownMethod();
  }

  private ByteString prefix(ByteString message) {
    return encode(local.latest()).concat(message);
  }

  private ByteString strip(PeerId sender, ByteString message) {
    local.received(sender, decode(message));
    return message.substring(BYTES);
  }

  private static ByteString encode(Fingerprint fingerprint) {
    return ByteString.copyFrom(
        ByteBuffer.allocate(BYTES)
            .putLong(fingerprint.index())
            .putLong(fingerprint.term())
            .putLong(fingerprint.logTimeMillis())
            .put(fingerprint.digest().bytes())
            .flip());
  }

  private static Fingerprint decode(ByteString message) {
    if (message.size() < BYTES) {
      throw new IllegalArgumentException("a peer's message is too short to hold a fingerprint");
    }
    ByteBuffer in = message.substring(0, BYTES).asReadOnlyByteBuffer();
    Digest digest = new Digest(message.substring(BYTES - Digest.LENGTH, BYTES).toByteArray());
    return new Fingerprint(in.getLong(), in.getLong(), in.getLong(), digest);
  }
}
