// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.health;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.commit.LogClock;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a wrong clock out of the log. Log time decides when keys are destroyed and periods end, and
 * comes from the leader's wall clock; so a node gives the time only while more than half of all
 * members agree with it.
 *
 * <p>Every node asks every other one for its time, whether it leads or not, so that a new leader
 * can begin at once. A reading is good for a minute: a member that has just gone down still vouches
 * for the others. A silent listener has no vote, because a quorum of voters must be enough to
 * serve. But a node with other members never relies on its own clock alone.
 */
public final class ClockSkewMonitor implements LogClock {
  /** The name under which {@link #read} is offered to other nodes. */
  public static final String METHOD = "ReadClock";

  private static final Logger LOG = LoggerFactory.getLogger(ClockSkewMonitor.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** While there is no agreement, requests wait for it. */
  private static final Duration SHORT_PAUSE = Duration.ofMillis(200);

  /** A response that takes longer says too little about the moment when the clock was read. */
  private static final Duration LONGEST_CALL = Duration.ofSeconds(1);

  /** The first look may rest on what the others said before all clocks were set again. */
  private static final int POLLS_UNTIL_CERTAIN = 2;

  private static final Duration KEPT = Duration.ofMinutes(1);

  /** After a start, listeners get this long to dispute a wrong clock. */
  private static final Duration WAIT_FOR_LISTENERS = Duration.ofSeconds(10);

  private final Supplier<List<PeerId>> others;
  private final Predicate<PeerId> isListener;
  private final Duration bound;
  private final PollingLoop loop;
  private final TimeSource time;
  private final Map<PeerId, ClockReading> readings = new ConcurrentHashMap<>();
  private int pollsInDispute;
  private volatile boolean waitsForListeners = true;

  /**
   * Makes it; it knows no other clock until it is started.
   *
   * @param others all other members, at any moment
   * @param bound how far two clocks may be apart and still agree
   */
  public ClockSkewMonitor(
      Supplier<List<PeerId>> others,
      Predicate<PeerId> isListener,
      Duration bound,
      Scheduler scheduler,
      TimeSource time) {
    this.others = others;
    this.isListener = isListener;
    this.bound = bound;
    this.loop = new PollingLoop(scheduler, () -> compare().isReached() ? PAUSE : SHORT_PAUSE);
    this.time = time;
  }

  /** Begins to ask the others. */
  public void start(PeerChannel channel) {
    long started = time.nanos();
    loop.start(() -> {
      waitsForListeners = time.nanos() - started < WAIT_FOR_LISTENERS.toNanos();
      poll(channel);
    });
  }

  public void stop() {
    loop.stop();
  }

  /** Answers {@link #METHOD}: this node's wall clock, in milliseconds since 1970. */
  public ByteString read() {
    Instant shown = time.now().minus(time.skipped());
    return ByteString.copyFrom(
        ByteBuffer.allocate(Long.BYTES).putLong(shown.toEpochMilli()).flip());
  }

  /** What is evaluated is what is given: the clock may jump at any time. */
  @Override
  public @Nullable Instant stamp() {
    long nanos = time.nanos();
    Instant now = time.now();
    return compare(now, nanos).isReached() ? now : null;
  }

  /** How this node's clock compares with the others now. */
  public ClockSkewCheck compare() {
    long nanos = time.nanos();
    return compare(time.now(), nanos);
  }

  /**
   * When each other member last told its time, by this node's clock. Without those that never did.
   */
  public Map<String, Instant> lastHeard() {
    long nanos = time.nanos();
    Instant now = time.now();
    Map<String, Instant> heard = new TreeMap<>();
    readings.forEach(
        (member, reading) -> heard.put(member.value(), now.minusNanos(nanos - reading.atNanos())));
    return heard;
  }

  /**
   * Why another member should lead: the clock of this node is known to be wrong. To be asked on the
   * scheduler's thread.
   */
  public Optional<String> reasonNotToLead() {
    ClockSkewCheck now = compare();
    return isCertain() && now.isOutvoted() ? now.problem() : Optional.empty();
  }

  private ClockSkewCheck compare(Instant now, long nanos) {
    Instant shown = now.minus(time.skipped());
    List<PeerId> members = others.get();
    List<ClockSkewCheck.Other> compared = new ArrayList<>(members.size());
    List<ClockSkewCheck.Other> silentListeners = new ArrayList<>();
    for (PeerId member : members) {
      ClockReading reading = readings.get(member);
      if (reading != null && nanos - reading.atNanos() <= KEPT.toNanos()) {
        compared.add(
            new ClockSkewCheck.Other(member, reading.ahead(shown, nanos), reading.doubt()));
      } else {
        (!waitsForListeners && isListener.test(member) ? silentListeners : compared)
            .add(new ClockSkewCheck.Other(member, null, Duration.ZERO));
      }
    }
    return new ClockSkewCheck(compared.isEmpty() ? silentListeners : compared, bound);
  }

  private void poll(PeerChannel channel) {
    follow(compare());
    others.get().forEach(member -> ask(channel, member));
  }

  private void ask(PeerChannel channel, PeerId member) {
    long asked = time.nanos();
    var unused =
        channel
            .call(member, METHOD, ByteString.EMPTY, LONGEST_CALL)
            .whenComplete((answer, failure) -> {
              long answered = time.nanos();
              if (failure != null || answer.size() != Long.BYTES) {
                LOG.debug("{} did not report its time", member, failure);
              } else if (answered - asked <= LONGEST_CALL.toNanos()) {
                Instant shown = Instant.ofEpochMilli(answer.asReadOnlyByteBuffer().getLong());
                readings.put(member, ClockReading.of(shown, asked, answered));
              }
            });
  }

  /** Logs when a dispute begins and ends; members that are down are no matter of clocks. */
  private void follow(ClockSkewCheck now) {
    if (now.isDisputed()) {
      pollsInDispute++;
      if (pollsInDispute == POLLS_UNTIL_CERTAIN) {
        LOG.warn("this node is not appending entries: {}", now.problem().orElse(""));
      }
    } else if (now.isReached()) {
      if (isCertain()) {
        LOG.info("this node's clock agrees with a majority again");
      }
      pollsInDispute = 0;
    }
  }

  private boolean isCertain() {
    return pollsInDispute >= POLLS_UNTIL_CERTAIN;
  }
}
