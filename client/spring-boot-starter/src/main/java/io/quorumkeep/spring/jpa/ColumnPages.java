// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values of a column in the order of its keys, and holds no lock or cursor in between.
 */
final class ColumnPages {
  private static final int PAGE_ROWS = 200;
  private static final int PAGE_BYTES = 8 << 20;

  private final EncryptedColumn column;
  private final Connection connection;
  private @Nullable List<Object> last;

  /**
   * {@code exactKey} is for statements. A {@code Timestamp}, for one, shifts in a gap of daylight
   * saving time.
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Row(List<Object> key, List<Object> exactKey, byte[] stored) {}

  ColumnPages(EncryptedColumn column, Connection connection) {
    this.column = column;
    this.connection = connection;
  }

  /** Empty at the end. */
  List<Row> next() throws SQLException {
    List<Object> parameters = new ArrayList<>();
    List<Row> page =
        select(last == null ? "1 = 1" : after(last, parameters), parameters, PAGE_ROWS);
    if (!page.isEmpty()) {
      List<Object> end = page.get(page.size() - 1).exactKey();
      last = end;
      // The elements of a collection without a primary key share a key, and may exceed the page.
      page.removeIf(row -> Arrays.deepEquals(row.exactKey().toArray(), end.toArray()));
      page.addAll(select(sameKey(column), end, 0));
      return page.isEmpty() ? next() : page;
    }
    return page;
  }

  static String sameKey(EncryptedColumn column) {
    return column.keys().stream().map(key -> key + " = ?").collect(Collectors.joining(" and "));
  }

  /** Not every database compares tuples. */
  private String after(List<Object> key, List<Object> parameters) {
    List<String> alternatives = new ArrayList<>();
    String equalSoFar = "";
    for (int i = 0; i < key.size(); i++) {
      alternatives.add("(" + equalSoFar + column.keys().get(i) + " > ?)");
      parameters.addAll(key.subList(0, i + 1));
      equalSoFar += column.keys().get(i) + " = ? and ";
    }
    return String.join(" or ", alternatives);
  }

  private List<Row> select(String condition, List<Object> parameters, int maxRows)
      throws SQLException {
    String keys = String.join(", ", column.keys());
    boolean isPostgres = Sql.isPostgres(connection);
    int width = column.keys().size();
    String texts =
        IntStream.range(0, isPostgres ? width : 0)
            .mapToObj(i -> ", cast(" + column.keys().get(i) + " as text) as key_text_" + i)
            .collect(Collectors.joining());
    // H2 would reuse the result that the same statement had at another isolation level.
    String level =
        Sql.showsAllRows(connection) ? "/* " + connection.getTransactionIsolation() + " */ " : "";
    String sql =
        "select "
            + level
            + column.access().read()
            + " as stored_value, "
            + keys
            + texts
            + column.from()
            + " and ("
            + condition
            + ") order by "
            + keys;
    try (PreparedStatement select =
        connection.prepareStatement(maxRows == 0 ? sql : sql + Sql.limit(connection, maxRows))) {
      Sql.bind(select, parameters.toArray());
      List<Row> rows = new ArrayList<>();
      long bytes = 0;
      try (ResultSet found = select.executeQuery()) {
        while ((maxRows == 0 || bytes < PAGE_BYTES) && found.next()) {
          List<Object> key = new ArrayList<>();
          List<Object> exact = new ArrayList<>();
          for (int i = 0; i < width; i++) {
            key.add(found.getObject(i + 2));
            if (isPostgres) {
              exact.add(new Sql.Untyped(found.getString(width + i + 2)));
            } else {
              exact.add(
                  key.get(i) instanceof Timestamp
                      ? found.getObject(i + 2, LocalDateTime.class)
                      : key.get(i));
            }
          }
          byte[] stored = Objects.requireNonNull(column.values().read(found, 1));
          rows.add(new Row(key, exact, stored));
          bytes += stored.length;
        }
      }
      return rows;
    }
  }
}
