// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import io.quorumkeep.dev.cluster.NodeProcess;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Tells whether a node has written a certain kind of entry to its Raft log since this was made. */
public final class LogWatch implements Predicate<NodeProcess> {
  private final Map<NodeProcess, LogTail> tails = new HashMap<>();
  private final Set<NodeProcess> writers = new HashSet<>();
  private final Predicate<LogEntry> wanted;

  /** A node that catches up writes older entries again. */
  private long lastOldIndex = -1;

  public LogWatch(List<NodeProcess> nodes, Predicate<LogEntry> wanted) {
    this.wanted = wanted;
    for (NodeProcess node : nodes) {
      if (node.isAlive()) {
        tails.computeIfAbsent(node, LogTail::new).read().stream()
            .mapToLong(LogEntry::index)
            .forEach(index -> lastOldIndex = Math.max(lastOldIndex, index));
      }
    }
  }

  @Override
  public synchronized boolean test(NodeProcess node) {
    if (tails.computeIfAbsent(node, LogTail::new).read().stream()
        .anyMatch(entry -> entry.index() > lastOldIndex && wanted.test(entry))) {
      writers.add(node);
    }
    return writers.contains(node);
  }
}
