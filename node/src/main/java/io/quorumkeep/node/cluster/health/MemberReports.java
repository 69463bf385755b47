// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.health;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * What the members tell each other about their capacity. Thread-safe.
 *
 * <p>A report is the body of the {@link ClockSkewMonitor}'s request, so it costs no message. Older
 * builds send none, and ignore it.
 */
public final class MemberReports {

  static final Duration EXPIRY = Duration.ofSeconds(5);

  private static final int BYTES = 1 + 2 * Long.BYTES;

  private final Supplier<Report> own;
  private final TimeSource time;
  private final Map<PeerId, Received> received = new ConcurrentHashMap<>();

  /**
   * Whether a member can serve requests, and how long its threads wait for a CPU.
   *
   * @param entryInterval at which it paces log entries; zero unless it leads
   */
  public record Report(boolean isReady, Duration cpuWait, Duration entryInterval) {}

  private record Received(Report report, long atNanos) {}

  public MemberReports(Supplier<Report> own, TimeSource time) {
    this.own = own;
    this.time = time;
  }

  /** Returns a channel for the {@link ClockSkewMonitor} that sends this node's report. */
  public PeerChannel piggybackOn(PeerChannel plain) {
    return (peer, method, empty, timeout) -> plain.call(peer, method, encode(own.get()), timeout);
  }

  /** Takes the body of a member's request. A later build may append fields to it. */
  public void receive(PeerId member, ByteString body) {
    if (body.size() >= BYTES) {
      ByteBuffer in = body.asReadOnlyByteBuffer();
      Report report =
          new Report(in.get() != 0, Duration.ofNanos(in.getLong()), Duration.ofNanos(in.getLong()));
      received.put(member, new Received(report, time.nanos()));
    }
  }

  /** The wait that most of the other ready members have at least. One slow member is ignored. */
  public Duration cpuWaitOfMost() {
    List<Duration> waits = ofReadyMembers().stream().map(Report::cpuWait).sorted().toList();
    return waits.size() < 2 ? Duration.ZERO : waits.get((waits.size() - 1) / 2);
  }

  /** The interval at which another member paces log entries, or zero. */
  public Duration entryInterval() {
    return ofReadyMembers().stream()
        .map(Report::entryInterval)
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }

  /**
   * Why callers should choose another node; empty if they should not. It still serves whoever calls
   * it.
   */
  public String whyOffloaded(boolean isLeader, Offload callers) {
    int others = ofReadyMembers().size();
    return isLeader && others >= callers.minReadyOthers()
        ? "this node is the leader, and " + others + " other members are ready"
        : "";
  }

  private List<Report> ofReadyMembers() {
    long now = time.nanos();
    received.values().removeIf(each -> now - each.atNanos() >= EXPIRY.toNanos());
    return received.values().stream().map(Received::report).filter(Report::isReady).toList();
  }

  private static ByteString encode(Report report) {
    return ByteString.copyFrom(
        ByteBuffer.allocate(BYTES)
            .put((byte) (report.isReady() ? 1 : 0))
            .putLong(report.cpuWait().toNanos())
            .putLong(report.entryInterval().toNanos())
            .flip());
  }
}
