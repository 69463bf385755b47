// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.batch.AppliedBatches;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks applied batches, so that a batch that appears twice in the log takes effect once. Used by
 * the thread that applies only.
 *
 * <p>Of each node the latest processes are remembered. A copy of a batch can be in progress for
 * seconds, and no node starts so often meanwhile.
 */
final class BatchDeduplicator {
  static final int PROCESSES_OF_A_NODE = 64;

  private static final byte[] FIRST = new byte[0];

  private final SortedMap<String, SortedMap<Long, AppliedBatches>> byNode = new TreeMap<>();
  private final Set<ProcessId> changed = new LinkedHashSet<>();

  private record ProcessId(String node, long incarnation) {}

  /** Reads what a store holds. */
  BatchDeduplicator(RowReader rows) {
    rows.scan(
        Table.BATCHES,
        FIRST,
        (key, value) -> {
          processesOf(RowKeys.nodeOfBatches(key))
              .put(RowKeys.incarnationOfBatches(key), StorageCodec.BATCHES.decode(value));
          return true;
        });
  }

  /**
   * Notes that a batch is applied with the entry at {@code index}.
   *
   * @return false if it must not be, because it was before, or because its node has given it up
   */
  boolean take(Batch batch, long index) {
    SortedMap<Long, AppliedBatches> processes = processesOf(batch.node());
    AppliedBatches known = processes.get(batch.incarnation());
    if (known != null && known.isSettled(batch.number())) {
      return false;
    }
    if (known == null) {
      known = AppliedBatches.beginAt(index);
      if (processes.size() == PROCESSES_OF_A_NODE) {
        forgetOldest(batch.node(), processes);
      }
    }
    processes.put(batch.incarnation(), known.with(batch));
    changed.add(new ProcessId(batch.node(), batch.incarnation()));
    return true;
  }

  /** Writes what changed since the last time. */
  void write(KeyValueStore.Batch rows) {
    for (ProcessId process : changed) {
      byte[] key = RowKeys.batches(process.node(), process.incarnation());
      AppliedBatches now = processesOf(process.node()).get(process.incarnation());
      if (now == null) {
        rows.delete(Table.BATCHES, key);
      } else {
        rows.put(Table.BATCHES, key, StorageCodec.BATCHES.encode(now));
      }
    }
    changed.clear();
  }

  private void forgetOldest(String node, SortedMap<Long, AppliedBatches> processes) {
    long oldest =
        processes.entrySet().stream()
            .min(Comparator.comparingLong(process -> process.getValue().firstIndex()))
            .map(Map.Entry::getKey)
            .orElseThrow();
    processes.remove(oldest);
    changed.add(new ProcessId(node, oldest));
  }

  private SortedMap<Long, AppliedBatches> processesOf(String node) {
    return byNode.computeIfAbsent(node, unused -> new TreeMap<>());
  }
}
