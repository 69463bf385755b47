// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.erasure;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.domain.erasure.EpochOffer;
import io.quorumkeep.node.domain.erasure.ErasureRun;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.keys.seal.EpochFileException;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.keys.seal.EpochTransferException;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the epoch secrets that this member lacks from the others: those that material is wrapped
 * under, and the one on offer. It asks for them by their fingerprints in the log, and takes no
 * other. Confined to one scheduler.
 */
final class EpochSecretFetcher {
  private static final Logger LOG = LoggerFactory.getLogger(EpochSecretFetcher.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final EpochKeyring keyring;
  private final Scheduler scheduler;
  private final Supplier<ClusterFacts> facts;
  private final Supplier<ErasureState> epochs;

  EpochSecretFetcher(ErasureDependencies deps) {
    this.keyring = deps.vault();
    this.scheduler = deps.scheduler();
    this.facts = deps.facts();
    this.epochs = deps.epochs();
  }

  /** Whether there is anything to get. */
  boolean lacksSecret(ErasureState state) {
    return !missing(state).isEmpty();
  }

  boolean lacksOffer(ErasureRun run) {
    EpochOffer offer = run.offer();
    return offer != null && !isHeld(run.toEpoch(), offer.fingerprint());
  }

  private Map<Integer, String> missing(ErasureState state) {
    Map<Integer, String> missing = state.needed();
    missing.entrySet().removeIf(each -> isHeld(each.getKey(), each.getValue()));
    return missing;
  }

  private boolean isHeld(int epoch, String fingerprint) {
    return keyring.secrets().has(epoch, facts.get().clusterId(), fingerprint);
  }

  /**
   * Asks one after the other; done when nothing is missing, or all were asked. Fails with an {@link
   * EpochFileException} if what one gave cannot be stored.
   */
  CompletableFuture<Void> fetch(PeerChannel channel, List<PeerId> peers) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    ask(channel, peers.iterator(), done);
    return done;
  }

  private void ask(PeerChannel channel, Iterator<PeerId> peers, CompletableFuture<Void> done) {
    if (!peers.hasNext()) {
      done.complete(null);
      return;
    }
    ByteString request =
        UnsafeByteOperations.unsafeWrap(
            keyring.request(facts.get().clusterId(), missing(epochs.get()).values()));
    PeerId peer = peers.next();
    var unused =
        channel
            .call(peer, ErasureCoordinator.REQUEST_METHOD, request, TIMEOUT)
            .whenComplete((answer, failure) ->
                scheduler.execute(() -> {
                  if (answer != null && !answer.isEmpty() && !take(peer, answer, done)) {
                    return;
                  }
                  if (lacksSecret(epochs.get())) {
                    ask(channel, peers, done);
                  } else {
                    done.complete(null);
                  }
                }));
  }

  /** Whether to go on. */
  private boolean take(PeerId peer, ByteString answer, CompletableFuture<Void> done) {
    try {
      if (keyring.add(answer.toByteArray(), facts.get().clusterId(), missing(epochs.get()))) {
        LOG.info("received a secret from {}: epochs {}", peer, keyring.secrets().epochs());
      }
    } catch (EpochTransferException e) {
      LOG.warn("refused epoch secrets from {}", peer, e);
    } catch (EpochFileException e) {
      return !done.completeExceptionally(e);
    }
    return true;
  }
}
