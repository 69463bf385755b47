// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows which columns of a query determine which others. Where the keys of a grouping determine a
 * ciphertext, it is compared only with itself, so it need not be deterministic.
 */
final class RowIdentity {
  private final Map<String, MappedTable> tables = new HashMap<>();
  private final Set<Column> unique = new HashSet<>();
  private final List<Rule> rules = new ArrayList<>();

  /** The keys of the secondary and inherited tables of an entity, and that of its first table. */
  private final Map<Column, Column> sameRow = new HashMap<>();

  record Column(String alias, String name) {
    static Column wholeRow(String alias) {
      return new Column(alias, "*");
    }
  }

  /** The consequence has one value or is null, among the rows that agree on the premises. */
  private record Rule(Set<Column> premises, Column consequence) {}

  /** In a union of the tables of a hierarchy, only the ID is unique. */
  void addTable(String alias, MappedTable table, boolean isUnion) {
    tables.put(alias, table);
    if (!isUnion) {
      table.uniqueKeys().stream()
          .filter(key -> key.size() == 1)
          .forEach(key -> unique.add(new Column(alias, key.iterator().next())));
    }
    for (Set<String> key : table.rowKeys().stream().limit(isUnion ? 1 : Long.MAX_VALUE).toList()) {
      add(
          key.stream().map(name -> new Column(alias, name)).collect(Collectors.toSet()),
          Column.wholeRow(alias));
    }
  }

  void add(Set<Column> premises, Column consequence) {
    rules.add(new Rule(premises, consequence));
  }

  void addSameRow(Column joined, Column first) {
    sameRow.put(joined, first);
  }

  /** Takes what a derived table knows. A common table expression can have several aliases. */
  void addDerived(String alias, List<String> names, List<Operand> selected, RowIdentity inner) {
    UnaryOperator<Column> scoped =
        column -> new Column(alias + "/" + column.alias(), column.name());
    for (Rule rule : inner.rules) {
      add(
          rule.premises().stream().map(scoped).collect(Collectors.toSet()),
          scoped.apply(rule.consequence()));
    }
    for (int i = 0; i < names.size(); i++) {
      Column source = selected.get(i).column();
      if (source != null) {
        add(Set.of(scoped.apply(source)), new Column(alias, names.get(i)));
        add(Set.of(new Column(alias, names.get(i))), scoped.apply(source));
      }
    }
  }

  /** Whether the other keys determine the operand, or no two rows have its value. */
  boolean determines(List<Operand> keys, Operand operand) {
    Set<Column> known =
        keys.stream()
            .filter(key -> !key.isEncrypted() || unique.contains(key.column()) || isId(key))
            .flatMap(key -> Stream.ofNullable(key.column()))
            .filter(key -> !key.equals(operand.column()))
            .collect(Collectors.toCollection(HashSet::new));
    for (boolean hasGrown = true; hasGrown; ) {
      hasGrown = false;
      for (Rule rule : rules) {
        hasGrown |= covers(known, rule.premises()) && known.add(rule.consequence());
      }
    }
    return covers(known, operand.inputs()) || unique.contains(operand.column());
  }

  private boolean isId(Operand key) {
    Column column = key.column();
    MappedTable table = column == null ? null : tables.get(column.alias());
    return column != null
        && table != null
        && table.rowKeys().stream().limit(1).anyMatch(id -> id.contains(column.name()));
  }

  private static boolean covers(Set<Column> known, Set<Column> needed) {
    return needed.stream()
        .allMatch(each -> known.contains(each) || known.contains(Column.wholeRow(each.alias())));
  }

  /**
   * Names a stored value by its table, its column and the positions of its row's key. Two queries
   * with the same result here select the same ciphertext wherever they agree on that key.
   */
  @Nullable List<Object> cellOf(List<Operand> row, Operand operand) {
    Column column = operand.column();
    MappedTable table = column == null ? null : tables.get(column.alias());
    if (column == null || table == null || table.rowKeys().isEmpty()) {
      return null;
    }
    List<Object> cell = new ArrayList<>(List.of(table.name(), column.name()));
    for (String name : new TreeSet<>(table.rowKeys().get(0))) {
      Column key = new Column(column.alias(), name);
      OptionalInt position =
          IntStream.range(0, row.size())
              .filter(i ->
                  key.equals(row.get(i).column())
                      || sameRow.getOrDefault(key, key).equals(row.get(i).column()))
              .findFirst();
      if (position.isEmpty()) {
        return null;
      }
      cell.add(position.getAsInt());
    }
    return cell;
  }
}
