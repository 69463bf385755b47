// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.governance.Visibility;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the namespaces whose keys somebody may list. A namespace is there when it has a key or a
 * policy, or is declared.
 *
 * <p>It jumps from one namespace to the next, so the number of keys does not matter. Nor does the
 * number of namespaces that it may not see: the caller sees all but those that a deny names, or
 * else only those that its grants name.
 */
record NamespaceSearch(RowReader rows, Visibility visibility, boolean declaredOnly) {
  /** Sorts before every character of a name, and after the zero that ends one in a row. */
  private static final char FIRST = '\1';

  private static final int MAX_KEYS_LOOKED_AT = 1_000;

  /**
   * Namespaces in the order of their names.
   *
   * @param after the one after which to begin; empty for the first
   */
  List<String> list(String after, int limit) {
    List<ResourcePattern> allowed =
        visibility.grants().allowedPatterns(visibility.principal(), Permission.LIST_KEYS);
    Stream<String> candidates =
        allowed.contains(ResourcePattern.EVERYTHING)
            ? Stream.iterate(
                firstFrom(after + FIRST), Objects::nonNull, each -> firstFrom(each + FIRST))
            : allowed.stream()
                .map(pattern -> pattern.text().split("/", -1)[1])
                .filter(name -> name.compareTo(after) > 0)
                .sorted()
                .distinct()
                .filter(name -> name.equals(firstFrom(name)));
    return candidates
        .filter(name ->
            visibility.mayRead(Permission.LIST_KEYS, ResourcePattern.allKeysOf(name).text()))
        .limit(limit)
        .toList();
  }

  private @Nullable String firstFrom(String text) {
    List<String> candidates = new ArrayList<>(new StateReader(rows).declaredNamespaces(text, 1));
    for (Table table : declaredOnly ? List.<Table>of() : List.of(Table.KEYS, Table.NAMESPACES)) {
      String first = firstFrom(table, text);
      if (first != null) {
        candidates.add(first);
      }
    }
    return candidates.isEmpty() ? null : Collections.min(candidates);
  }

  /** Whether one of the first keys of a namespace is neither destroyed nor about to be. */
  static boolean isInUse(RowReader rows, String namespace) {
    byte[] prefix = RowKeys.keysFrom(namespace, "");
    boolean[] found = new boolean[1];
    int[] seen = new int[1];
    rows.scan(
        Table.KEYS,
        prefix,
        (row, value) -> {
          if (Arrays.mismatch(row, prefix) != prefix.length) {
            return false;
          }
          Key key = StorageCodec.KEY.decode(value);
          found[0] = key.state() != KeyState.DESTROYED && key.schedule().destruction() == null;
          return !found[0] && ++seen[0] < MAX_KEYS_LOOKED_AT;
        });
    return found[0];
  }

  /** The rows of both tables begin with the name of their namespace. */
  private @Nullable String firstFrom(Table table, String text) {
    @Nullable String[] found = new String[1];
    rows.scan(
        table,
        RowKeys.namespacePolicy(text),
        (key, value) -> {
          found[0] = new String(key, StandardCharsets.ISO_8859_1).split("\0", -1)[0];
          return false;
        });
    return found[0];
  }
}
