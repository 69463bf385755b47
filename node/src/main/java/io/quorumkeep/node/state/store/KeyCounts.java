// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.state.codec.StorageCodec;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How many keys that are not destroyed the namespaces with a quota have. The numbers are not
 * stored: each is counted when it is first needed, and kept up to date from then on.
 */
public final class KeyCounts {
  /** Counting stops here, because every quota is exceeded. */
  private static final int MAX_COUNT = NamespacePolicy.HIGHEST_MAX_KEYS + 1;

  private static final int MAX_NAMESPACES = 10_000;

  private final RowReader rows;
  private final Map<String, Integer> counts = new TreeMap<>();

  public KeyCounts(RowReader rows) {
    this.rows = rows;
  }

  /**
   * The count, or a number above every quota.
   *
   * @param unwritten the keys that have changed since the rows were written
   */
  public int of(String namespace, Map<KeyName, Key> unwritten) {
    if (counts.size() == MAX_NAMESPACES && !counts.containsKey(namespace)) {
      counts.clear();
    }
    return counts.computeIfAbsent(namespace, unknown -> count(namespace, unwritten));
  }

  /** Takes note of a change. {@code before} is null for a new key. */
  public void changed(@Nullable Key before, Key after) {
    int more = (isCounted(after) ? 1 : 0) - (before != null && isCounted(before) ? 1 : 0);
    if (more != 0) {
      // A count that was cut off is not exact, so it is made again.
      counts.computeIfPresent(
          after.name().namespace(),
          (namespace, count) -> count >= MAX_COUNT ? null : Integer.valueOf(count + more));
    }
  }

  private int count(String namespace, Map<KeyName, Key> unwritten) {
    int[] count = {
      (int)
          unwritten.values().stream()
              .filter(key -> key.name().namespace().equals(namespace) && isCounted(key))
              .count()
    };
    byte[] prefix = RowKeys.keysFrom(namespace, "");
    rows.scan(
        Table.KEYS,
        prefix,
        (row, value) -> {
          if (!RowKeys.startsWith(row, prefix)) {
            return false;
          }
          Key key = StorageCodec.KEY.decode(value);
          count[0] += isCounted(key) && !unwritten.containsKey(key.name()) ? 1 : 0;
          return count[0] < MAX_COUNT;
        });
    return count[0];
  }

  private static boolean isCounted(Key key) {
    return key.state() != KeyState.DESTROYED;
  }
}
