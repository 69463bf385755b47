// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import io.quorumkeep.node.domain.ResourceId;
import io.quorumkeep.node.domain.find.KeyFilter;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Looks for keys of a namespace in the order of their names, or backwards.
 *
 * @param after the key after which to begin; empty for the first
 */
public record KeySearch(
    String namespace, KeyFilter filter, boolean descending, String after, KeyDates.Wanted wanted) {
  /** Keys that are looked at for one answer, whatever is found: so its cost has a bound. */
  public static final int MAX_ROWS = 5_000;

  /** Of the rows that are found for one answer. A key may have 100 KiB of text. */
  private static final int MAX_BYTES = 4 << 20;

  /** Sorts after every character of a name. */
  private static final char LAST = '\u00ff';

  /**
   * What was found.
   *
   * @param dates one for each key; they say nothing unless they were wanted
   * @param resumeAfter where to go on, if there was no time for the rest; empty if the keys or the
   *     limit were reached. The caller can read it, so it is no name that is hidden from the caller
   */
  public record Found(List<Key> keys, List<KeyDates> dates, String resumeAfter) {
    public Found {
      keys = List.copyOf(keys);
      dates = List.copyOf(dates);
    }
  }

  /**
   * Finds keys.
   *
   * @param limit how many, at most
   * @param visible which of them the caller may know of
   */
  Found in(
      RowReader rows, StateQueries.UseCounter uses, int limit, Predicate<ResourcePattern> visible) {
    byte[] range = RowKeys.keysFrom(namespace, filter.prefix());
    StateReader state = new StateReader(rows);
    Walk walk = new Walk(range, limit, visible, key -> KeyDates.read(key, state, uses));
    if (descending) {
      String from = after.isEmpty() ? filter.prefix() + LAST : after;
      rows.scanBack(Table.KEYS, RowKeys.keysFrom(namespace, from), walk::visit);
    } else {
      String from = after.compareTo(filter.prefix()) > 0 ? after : filter.prefix();
      rows.scan(Table.KEYS, RowKeys.keysFrom(namespace, from), walk::visit);
    }
    return new Found(walk.keys, walk.dates, walk.resumeAfter);
  }

  private final class Walk {
    private final byte[] range;
    private final int limit;
    private final Predicate<ResourcePattern> visible;
    private final List<Key> keys = new ArrayList<>();
    private final Function<Key, KeyDates> datesOf;
    private final List<KeyDates> dates = new ArrayList<>();
    private int rows;
    private int bytes;
    private String resumeAfter = "";

    Walk(
        byte[] range,
        int limit,
        Predicate<ResourcePattern> visible,
        Function<Key, KeyDates> datesOf) {
      this.datesOf = datesOf;
      this.range = range;
      this.limit = limit;
      this.visible = visible;
    }

    boolean visit(byte[] rowKey, byte[] value) {
      if (!startsWith(rowKey, range)) {
        return false;
      }
      Key key = StorageCodec.KEY.decode(value);
      String id = key.name().key();
      if (!id.equals(after) && filter.matches(key) && isVisible(id)) {
        consider(key, value.length);
      }
      if (keys.size() == limit) {
        return false;
      }
      if (++rows >= MAX_ROWS || bytes >= MAX_BYTES) {
        resumeAfter = isVisible(id) ? id : beyondDenied(id);
      }
      return resumeAfter.isEmpty();
    }

    /**
     * The place beyond all keys that are hidden together with this one, because they begin alike.
     * Empty if it is hidden by its own name: there are only as many such keys as there are grants.
     */
    private String beyondDenied(String id) {
      for (int length = 1; length <= id.length(); length++) {
        String stem = id.substring(0, length);
        if (!isVisible(stem + "*")) {
          return descending ? stem : stem + "z".repeat(ResourceId.MAX_LENGTH - length);
        }
      }
      return "";
    }

    private boolean isVisible(String idOrPattern) {
      return visible.test(new ResourcePattern("namespaces/" + namespace + "/keys/" + idOrPattern));
    }

    private void consider(Key key, int size) {
      KeyDates found = KeyDates.NONE;
      if (!wanted.equals(KeyDates.Wanted.NOTHING)) {
        found = datesOf.apply(key);
        rows += KeyDates.versionsRead(key) - 1;
      }
      if (wanted.matches(found)) {
        keys.add(key);
        bytes += size;
        dates.add(found);
      }
    }
  }

  private static boolean startsWith(byte[] key, byte[] prefix) {
    return key.length >= prefix.length
        && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }
}
