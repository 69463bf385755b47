// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import io.quorumkeep.node.domain.ResourceId;
import io.quorumkeep.node.domain.find.IndexTerm;
import io.quorumkeep.node.domain.find.KeyFilter;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyIndex;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Looks for keys of a namespace in the order of their names, or backwards. It reads the {@link
 * KeyIndex} if that has a term of the filter, and otherwise the keys themselves.
 *
 * @param after the key after which to begin; empty for the first
 */
public record KeySearch(
    String namespace, KeyFilter filter, boolean descending, String after, KeyDates.Wanted wanted) {
  /** Keys that are looked at for one answer, whatever is found: so its cost has a bound. */
  public static final int MAX_ROWS = 5_000;

  /** Of the rows that are found for one answer. A key may have 100 KiB of text. */
  private static final int MAX_BYTES = 4 << 20;

  /** Sorts before every character of a name, but after the zero byte that ends one. */
  private static final char FIRST = '\1';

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
    StateReader state = new StateReader(rows);
    Walk walk =
        new Walk(
            key -> hasAttributes(rows, key),
            limit,
            visible,
            key -> KeyDates.read(key, state, uses));
    IndexTerm term =
        filter.indexed().stream()
            .filter(each -> each.isOfVersions() || KeyIndex.isComplete(rows))
            .findFirst()
            .orElse(null);
    if (term == null) {
      scan(rows, Table.KEYS, id -> RowKeys.keysFrom(namespace, id), (row, key) -> walk.visit(key));
    } else {
      int termBytes = KeyIndex.byName(namespace, term, "").length;
      scan(
          rows,
          Table.CLUSTER,
          id -> KeyIndex.byName(namespace, term, id),
          (row, nothing) -> {
            byte[] key = RowKeys.keysFrom(namespace, KeyIndex.entry(row, termBytes).key());
            return walk.visit(Objects.requireNonNull(rows.get(Table.KEYS, key)));
          });
    }
    return new Found(walk.keys, walk.dates, walk.resumeAfter);
  }

  /** Visits the rows after those of {@link #after}, in a table where {@code at} finds a key ID. */
  private void scan(
      RowReader rows, Table table, Function<String, byte[]> at, RowReader.Visitor visitor) {
    byte[] range = at.apply(filter.prefix());
    RowReader.Visitor inRange =
        (row, value) -> RowKeys.startsWith(row, range) && visitor.visit(row, value);
    if (descending) {
      rows.scanBack(table, at.apply(after.isEmpty() ? filter.prefix() + LAST : after), inRange);
    } else {
      boolean resumes = !after.isEmpty() && after.compareTo(filter.prefix()) >= 0;
      rows.scan(table, resumes ? at.apply(after + FIRST) : range, inRange);
    }
  }

  private boolean hasAttributes(RowReader rows, String key) {
    return filter.indexed().stream()
        .filter(IndexTerm::isOfVersions)
        .allMatch(
            term -> KeyIndex.first(rows, KeyIndex.byName(namespace, term, key + '\0')) != null);
  }

  private final class Walk {
    private final Predicate<String> hasAttributes;
    private final int limit;
    private final Predicate<ResourcePattern> visible;
    private final List<Key> keys = new ArrayList<>();
    private final Function<Key, KeyDates> datesOf;
    private final List<KeyDates> dates = new ArrayList<>();
    private int rows;
    private int bytes;
    private String resumeAfter = "";
    private String previous = after;

    Walk(
        Predicate<String> hasAttributes,
        int limit,
        Predicate<ResourcePattern> visible,
        Function<Key, KeyDates> datesOf) {
      this.datesOf = datesOf;
      this.hasAttributes = hasAttributes;
      this.limit = limit;
      this.visible = visible;
    }

    /** The index lists a key once for each of its versions that has the term. */
    boolean visit(byte[] value) {
      Key key = StorageCodec.KEY.decode(value);
      String id = key.name().key();
      if (!id.equals(previous) && filter.matches(key) && isVisible(id) && hasAttributes.test(id)) {
        consider(key, value.length);
      }
      previous = id;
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
}
