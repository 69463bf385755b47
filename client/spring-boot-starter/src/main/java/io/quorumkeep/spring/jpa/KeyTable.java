// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The table of column keys, through one connection. */
record KeyTable(String name, Connection connection) {
  static final int MAX_LENGTH = 1024;
  private static final int INSERT_SECONDS = 30;

  /** The name of the row of a generation that lookups no longer find. */
  static String retired(String binding, String id) {
    return "retired " + id + " " + binding;
  }

  /** {@code lock} is the dialect's clause, or empty. */
  Map<String, KeyRing> select(List<String> rows, String lock) throws SQLException {
    return where("in (?" + ", ?".repeat(rows.size() - 1) + ")" + lock, rows.toArray());
  }

  @Nullable KeyRing select(String row) throws SQLException {
    return select(List.of(row), "").get(row);
  }

  Map<String, KeyRing> selectRetired(String binding) throws SQLException {
    Map<String, KeyRing> rows = where("like ?", retired(binding.replaceAll("\\W", "%"), "%"));
    rows.entrySet()
        .removeIf(row -> !row.getKey().equals(retired(binding, row.getValue().written().id())));
    return rows;
  }

  private Map<String, KeyRing> where(String condition, Object... parameters) throws SQLException {
    Map<String, KeyRing> rings = new HashMap<>();
    String sql = "select binding, envelope from " + name + " where binding " + condition;
    for (var row :
        Sql.list(
            connection, sql, each -> Map.entry(each.getString(1), each.getString(2)), parameters)) {
      if (rings.put(row.getKey(), KeyRing.parse(row.getValue())) != null) {
        throw MappingCheck.refusal(
            row.getKey(),
            "has two rows in " + name,
            "If the database was restored while the application wrote, stop it and restore again");
      }
    }
    return rings;
  }

  /** Returns what the row has afterward, because another instance may be first. */
  KeyRing insert(String row, KeyRing ring) throws SQLException {
    String sql = "insert into " + name + " (binding, envelope) values (?, ?)";
    try (PreparedStatement insert = connection.prepareStatement(sql)) {
      // The transaction that is first may be one that this thread has suspended.
      insert.setQueryTimeout(INSERT_SECONDS);
      Sql.bind(insert, row, textOf(ring));
      Sql.inSavepoint(connection, insert::executeUpdate);
      return ring;
    } catch (SQLException e) {
      KeyRing first = select(row);
      if (first == null) {
        throw e;
      }
      return first;
    }
  }

  /** False if the row has changed since it was read. */
  boolean replace(String row, KeyRing expected, KeyRing next) throws SQLException {
    String sql = "update " + name + " set envelope = ? where binding = ? and envelope = ?";
    return next.equals(expected)
        || Sql.update(connection, sql, textOf(next), row, expected.text()) == 1;
  }

  /** Some databases truncate without an error. */
  private static String textOf(KeyRing ring) {
    String text = ring.text();
    if (text.length() > MAX_LENGTH) {
      throw new PersistenceException(
          "the column keys do not fit their row; move the column to a key with a shorter name");
    }
    return text;
  }
}
