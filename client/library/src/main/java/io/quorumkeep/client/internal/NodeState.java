// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.v1.GetNodeStatusResponse;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What a client knows about the node at one address. Thread-safe. */
final class NodeState {
  private static final long WARM_NANOS = Duration.ofMinutes(2).toNanos();
  private static final long PROBE_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

  /** A node that has not responded for this long is probed, and after as long again avoided. */
  private static final long OVERDUE_NANOS = Duration.ofMillis(500).toNanos();

  /** A node may fail calls although it says that it is ready. */
  private static final long AVOID_NANOS = Duration.ofSeconds(2).toNanos();

  /** An idle client does not probe, and the address may belong to another node by now. */
  private static final long STATUS_EXPIRY_NANOS = Duration.ofMinutes(1).toNanos();

  private final InetSocketAddress address;
  private @Nullable GetNodeStatusResponse status;
  private long statusNanos;
  private long startedNanos;
  private boolean isProbing;
  private boolean hasMissedProbe;
  private long probedNanos;
  private boolean isAwaited;
  private long awaitedNanos;
  private long avoidUntilNanos;

  NodeState(InetSocketAddress address, long now) {
    this.address = address;
    this.startedNanos = now - WARM_NANOS;
    this.probedNanos = now - PROBE_INTERVAL_NANOS;
    this.avoidUntilNanos = now;
  }

  InetSocketAddress address() {
    return address;
  }

  /** The response to the last probe; empty if there was none. */
  synchronized GetNodeStatusResponse status() {
    return status == null ? GetNodeStatusResponse.getDefaultInstance() : status;
  }

  synchronized boolean hasRecentStatus(long now) {
    return status != null && now - statusNanos < STATUS_EXPIRY_NANOS;
  }

  synchronized boolean isReady() {
    return status != null && status.getProblemsCount() == 0;
  }

  synchronized boolean hasMissedProbe() {
    return hasMissedProbe;
  }

  synchronized boolean isSilent(long now) {
    return hasMissedProbe || (isProbing && now - probedNanos >= OVERDUE_NANOS);
  }

  synchronized boolean hasFailedLately(long now) {
    return now - avoidUntilNanos < 0;
  }

  /** From 0 at its start to 1. An older build, which reports no uptime, counts as warm. */
  synchronized double warmth(long now) {
    return Math.min(1, (double) (now - startedNanos) / WARM_NANOS);
  }

  synchronized void called(long now) {
    if (!isAwaited) {
      isAwaited = true;
      awaitedNanos = now;
    }
  }

  synchronized void responded() {
    isAwaited = false;
  }

  synchronized void failed(long now) {
    avoidUntilNanos = now + AVOID_NANOS;
  }

  /** Whether a probe is due. If so, {@link #probed} must follow. */
  synchronized boolean beginProbe(long now) {
    boolean isSuspect =
        (status != null && !isReady())
            || hasFailedLately(now)
            || (isAwaited && now - awaitedNanos >= OVERDUE_NANOS);
    if (isProbing || now - probedNanos < (isSuspect ? OVERDUE_NANOS : PROBE_INTERVAL_NANOS)) {
      return false;
    }
    isProbing = true;
    probedNanos = now;
    return true;
  }

  /** Takes the response, or null if there was none. */
  synchronized void probed(@Nullable GetNodeStatusResponse response, long now) {
    isProbing = false;
    hasMissedProbe = response == null;
    isAwaited &= hasMissedProbe;
    status = response;
    statusNanos = now;
    if (response != null && response.hasUptime()) {
      double uptimeNanos =
          response.getUptime().getSeconds() * 1e9 + response.getUptime().getNanos();
      startedNanos = now - (long) Math.max(0, Math.min(uptimeNanos, (double) WARM_NANOS));
    }
  }
}
