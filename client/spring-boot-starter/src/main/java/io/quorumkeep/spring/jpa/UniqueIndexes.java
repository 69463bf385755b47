// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Asks the database for its unique indexes, because a mapping need not declare them. */
final class UniqueIndexes {
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private final Map<EncryptedColumn, Known> known = new ConcurrentHashMap<>();

  private record Known(Set<String> columns, long readNanos) {}

  /** The lowercase names in the unique indexes that have this column, and in their conditions. */
  Set<String> columnsWith(EncryptedColumn column, Connection connection) throws SQLException {
    Known last = known.get(column);
    if (last == null || System.nanoTime() - last.readNanos() > MAX_AGE.toNanos()) {
      last = new Known(read(column, connection), System.nanoTime());
      known.put(column, last);
    }
    return last.columns();
  }

  private static Set<String> read(EncryptedColumn column, Connection connection)
      throws SQLException {
    Map<String, Set<String>> indexes = new HashMap<>();
    try (ResultSet rows =
        connection.getMetaData().getIndexInfo(null, null, column.table().inCatalog(), true, true)) {
      while (rows.next()) {
        Set<String> names =
            indexes.computeIfAbsent(rows.getString("INDEX_NAME"), index -> new HashSet<>());
        String part = Sql.bare(String.valueOf(rows.getString("COLUMN_NAME")));
        names.add(part);
        names.addAll(
            List.of(
                Sql.bare(
                        part
                            + " "
                            + Objects.requireNonNullElse(rows.getString("FILTER_CONDITION"), part))
                    .split("(?U)\\W+", -1)));
      }
    }
    String name = Sql.bare(column.column());
    Set<String> all = new HashSet<>();
    indexes.values().stream().filter(names -> names.contains(name)).forEach(all::addAll);
    // The table may be a view or a synonym.
    column.table().uniqueKeys().stream().filter(names -> names.contains(name)).forEach(all::addAll);
    return all;
  }
}
