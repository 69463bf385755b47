// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The most memory of its own that each process had which this one started, also those that have
 * ended.
 */
final class PeakMemoryTracker implements AutoCloseable {
  /** What the Helm chart gives a node, and a command of the client. */
  static final int NODE_MIB = 3 << 10;

  static final int CLIENT_MIB = 256;
  static final String BACKUP = "make a backup";

  private static final int BYTES_IN_MIB = 1 << 20;
  private static final Duration REST = Duration.ofMillis(200);

  private final LocalCluster cluster;
  private final Map<String, Long> peaks = new TreeMap<>();
  private final BackgroundLoops loops;
  private volatile String others = "others";

  private PeakMemoryTracker(LocalCluster cluster) {
    this.cluster = cluster;
    this.loops =
        BackgroundLoops.start(
            1,
            (thread, turn) -> {
              look();
              Await.pause(REST);
            });
  }

  static PeakMemoryTracker watch(LocalCluster cluster) {
    return new PeakMemoryTracker(cluster);
  }

  /** Names the processes that are started from now on and are no nodes. */
  void callOthers(String name) {
    others = name;
  }

  /** A line for each process. */
  synchronized List<String> lines() {
    return peaks.entrySet().stream()
        .map(peak ->
            String.format(
                Locale.ROOT,
                "%-32s %8d MiB%s",
                peak.getKey(),
                peak.getValue() / BYTES_IN_MIB,
                isGood(peak.getKey(), peak.getValue())
                    ? ""
                    : ": MORE THAN " + mostOf(peak.getKey())))
        .toList();
  }

  /** Whether none had more than its container would give it. */
  synchronized boolean areGood() {
    return peaks.entrySet().stream().allMatch(peak -> isGood(peak.getKey(), peak.getValue()));
  }

  private static boolean isGood(String name, long bytes) {
    return bytes <= mostOf(name) * BYTES_IN_MIB;
  }

  private static long mostOf(String name) {
    return name.equals(BACKUP) ? CLIENT_MIB : NODE_MIB;
  }

  private synchronized void look() {
    ProcessHandle.current()
        .children()
        .forEach(process -> peaks.merge(nameOf(process), peakOf(process.pid()), Math::max));
  }

  private String nameOf(ProcessHandle process) {
    return cluster.nodes().stream()
        .filter(NodeProcess::isAlive)
        .filter(node -> node.pid() == process.pid())
        .map(NodeProcess::name)
        .findFirst()
        .orElse(others);
  }

  /** 0 if the process has just ended: then the look before counts. */
  private static long peakOf(long pid) {
    try {
      return ProcessStats.peakOwn(pid);
    } catch (IOException | IllegalArgumentException e) {
      return 0;
    }
  }

  @Override
  public void close() {
    loops.stop();
  }
}
