// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.peer.v1.PublishAuditRequest;
import io.quorumkeep.peer.v1.PublishAuditResponse;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this node publishes audit records. The leader is responsible for that, but it is
 * also the busiest node. So while publishing works, it leases the job to another voter, and takes
 * it back unless the published sequence keeps up. Any lasting failure therefore shows on the
 * leader.
 *
 * <p>Exactly-once delivery does not depend on the lease, because opening the topic fences every
 * earlier publisher. Thread-safe.
 */
public final class PublisherLease {
  /** The name of the request on the peer plane. */
  public static final String METHOD = "PublishAudit";

  static final Duration RENEWAL = Duration.ofSeconds(1);
  static final Duration LENGTH = Duration.ofSeconds(5);

  /** How long the leader must have kept up before it offers the lease. */
  static final Duration SETTLING = Duration.ofSeconds(30);

  /** Enough for a new publisher to open the topic. */
  static final Duration MAX_LAG = Duration.ofSeconds(15);

  /** A voter that fell behind may have no route to the brokers, and each try delays records. */
  static final Duration EXCLUSION = Duration.ofMinutes(10);

  private static final Logger LOG = LoggerFactory.getLogger(PublisherLease.class);
  private static final ByteString ACCEPTED =
      PublishAuditResponse.newBuilder().setAccepted(true).build().toByteString();

  private final Dependencies deps;
  private final TimeSource time;
  private final Map<PeerId, Long> excludedAtNanos = new HashMap<>();
  private boolean leads;
  private boolean publishes;

  /** When the lease ends that this node has given, or has received. */
  private long expiryNanos;

  private @Nullable PeerId grantor;

  // Only of the leader.
  private @Nullable PeerId holder;
  private int offers;
  private long unsettledNanos;
  private long awaitedSequence;
  private long awaitedNanos;

  /** The last audit record, and the last one that is published. */
  record Progress(long head, long published) {}

  /**
   * What it works with.
   *
   * @param destination names the topic and its brokers; empty if only the leader may publish
   * @param backlogLimit at how many unpublished records the cluster refuses requests
   * @param publisher is told when to start and stop; must not block
   * @param fellBehind is told of a holder that records wait for
   */
  record Dependencies(
      ByteString destination,
      long backlogLimit,
      Supplier<RaftStatus> status,
      Supplier<Progress> progress,
      PeerChannel channel,
      Consumer<Boolean> publisher,
      Consumer<PeerId> fellBehind) {}

  PublisherLease(Dependencies deps, TimeSource time) {
    this.deps = deps;
    this.time = time;
    this.expiryNanos = time.nanos();
  }

  /** A new leader publishes at once. */
  synchronized void role(boolean isLeader) {
    leads = isLeader;
    holder = null;
    expiryNanos = time.nanos();
    unsettledNanos = time.nanos();
    update();
  }

  /** Answers {@link #METHOD}. An empty response declines. */
  synchronized ByteString onOffer(PeerId caller, ByteString offer) {
    ByteString destination = parse(PublishAuditRequest.parser(), offer).getDestination();
    if (leads
        || destination.isEmpty()
        || !destination.equals(deps.destination())
        || !caller.equals(deps.status().get().leader())) {
      return ByteString.EMPTY;
    }
    grantor = caller;
    extend();
    return ACCEPTED;
  }

  /** To be called at each {@link #RENEWAL}. */
  synchronized void tick() {
    if (!leads && !Objects.equals(grantor, deps.status().get().leader())) {
      expiryNanos = time.nanos();
    }
    update();
    if (!leads || deps.destination().isEmpty()) {
      return;
    }
    PeerId current = holder;
    List<PeerId> candidates = candidates();
    if (isLagging()) {
      if (current != null) {
        excludedAtNanos.put(current, time.nanos());
        deps.fellBehind().accept(current);
      } else if (hasPassed(MAX_LAG, expiryNanos)) {
        // The leader does no better, so the brokers are at fault.
        excludedAtNanos.clear();
      }
      revoke("has fallen behind");
    } else if (current != null && (publishes || !candidates.contains(current))) {
      revoke("is no longer available");
    } else if (current != null) {
      offer(current);
    } else if (hasPassed(SETTLING, unsettledNanos) && !candidates.isEmpty()) {
      unsettledNanos = time.nanos();
      offer(candidates.get(Math.floorMod(offers++, candidates.size())));
    }
  }

  private boolean isLagging() {
    Progress now = deps.progress().get();
    if (now.published() >= awaitedSequence) {
      awaitedSequence = now.head();
      awaitedNanos = time.nanos();
    }
    return hasPassed(MAX_LAG, awaitedNanos)
        || now.head() - now.published() > deps.backlogLimit() / 2;
  }

  /** Only voters, because a listener never had to reach the same brokers. */
  private List<PeerId> candidates() {
    excludedAtNanos.values().removeIf(at -> hasPassed(EXCLUSION, at));
    RaftStatus status = deps.status().get();
    return status.members().stream()
        .filter(Peer::voter)
        .map(Peer::id)
        .filter(id -> !id.equals(status.self()) && !excludedAtNanos.containsKey(id))
        .toList();
  }

  /** The leader resumes when the lease has expired. */
  private void revoke(String why) {
    if (holder != null) {
      LOG.warn("taking audit publishing back from {}, which {}", holder, why);
    }
    holder = null;
    unsettledNanos = time.nanos();
  }

  private void offer(PeerId voter) {
    long since = unsettledNanos;
    PublishAuditRequest offer =
        PublishAuditRequest.newBuilder().setDestination(deps.destination()).build();
    var unused =
        deps.channel()
            .call(voter, METHOD, offer.toByteString(), LENGTH)
            .thenApply(body -> parse(PublishAuditResponse.parser(), body))
            .whenComplete((response, failure) -> {
              if (failure == null && response.getAccepted()) {
                accepted(voter, since);
              } else {
                LOG.debug("{} did not accept audit publishing", voter, failure);
              }
            });
  }

  /** Ignores a response from before a revocation or a change of role. */
  private synchronized void accepted(PeerId voter, long since) {
    if (leads && since == unsettledNanos) {
      if (holder == null) {
        LOG.info("{} publishes audit records from now on", voter);
      }
      holder = voter;
      extend();
    }
  }

  private void extend() {
    expiryNanos = time.nanos() + LENGTH.toNanos();
    update();
  }

  private void update() {
    boolean isLeased = time.nanos() - expiryNanos < 0;
    boolean should = leads ? !isLeased : isLeased;
    if (should != publishes) {
      publishes = should;
      deps.publisher().accept(should);
    }
  }

  private boolean hasPassed(Duration duration, long sinceNanos) {
    return time.nanos() - sinceNanos >= duration.toNanos();
  }

  private static <T> T parse(Parser<T> parser, ByteString body) {
    try {
      return parser.parseFrom(body);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("a peer's message about the lease is malformed", e);
    }
  }
}
