// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.governance.Visibility;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the namespaces whose keys somebody may list. A namespace is there when it has a key or a
 * policy.
 *
 * <p>It jumps from one namespace to the next, so the number of keys does not matter. Nor does the
 * number of namespaces that it may not see: the caller sees all but those that a deny names, or
 * else only those that its grants name.
 */
record NamespaceSearch(RowReader rows, Visibility visibility) {
  /** Sorts before every character of a name, and after the zero that ends one in a row. */
  private static final char FIRST = '\1';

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
        .filter(
            name ->
                visibility.mayRead(Permission.LIST_KEYS, ResourcePattern.allKeysOf(name).text()))
        .limit(limit)
        .toList();
  }

  private @Nullable String firstFrom(String text) {
    String ofKeys = firstFrom(Table.KEYS, text);
    String ofPolicies = firstFrom(Table.NAMESPACES, text);
    return ofKeys == null || (ofPolicies != null && ofPolicies.compareTo(ofKeys) < 0)
        ? ofPolicies
        : ofKeys;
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
