// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.springframework.util.StringUtils;

/** Runs the starter's own statements. */
final class Sql {
  private Sql() {}

  interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  /** A parameter that PostgreSQL parses as the type that it meets. */
  record Untyped(String text) {}

  interface Work<T> {
    T run() throws SQLException;
  }

  static <T> List<T> list(
      Connection connection, String sql, RowReader<T> reader, Object... parameters)
      throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(sql)) {
      bind(select, parameters);
      return readAndClose(select.executeQuery(), reader);
    }
  }

  static List<String> strings(Connection connection, String sql, Object... parameters)
      throws SQLException {
    return list(connection, sql, row -> row.getString(1), parameters);
  }

  static <T> List<T> readAndClose(ResultSet rows, RowReader<T> reader) throws SQLException {
    try (rows) {
      List<T> all = new ArrayList<>();
      while (rows.next()) {
        all.add(reader.read(rows));
      }
      return all;
    }
  }

  static int update(Connection connection, String sql, Object... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, parameters);
      return statement.executeUpdate();
    }
  }

  static void bind(PreparedStatement statement, Object... parameters) throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      if (parameters[i] instanceof Untyped untyped) {
        statement.setObject(i + 1, untyped.text(), Types.OTHER);
      } else {
        statement.setObject(i + 1, parameters[i]);
      }
    }
  }

  /** On PostgreSQL, a statement that fails outside of a savepoint aborts the transaction. */
  static <T> T inSavepoint(Connection connection, Work<T> work) throws SQLException {
    if (connection.getAutoCommit() || !isPostgres(connection)) {
      return work.run();
    }
    // The driver refuses setSavepoint in a distributed transaction.
    update(connection, "savepoint quorumkeep");
    try {
      return work.run();
    } catch (SQLException e) {
      update(connection, "rollback to savepoint quorumkeep");
      throw e;
    } finally {
      update(connection, "release savepoint quorumkeep");
    }
  }

  static boolean hasTable(Connection connection, String table) throws SQLException {
    try {
      inSavepoint(connection, () -> strings(connection, "select 1 from " + table + " where 1 = 0"));
      return true;
    } catch (SQLException e) {
      // PostgreSQL; MySQL and H2; SQL Server; Db2; and Oracle.
      if (hasState(e, "42P01|42S0[234]|S0002|42704") || e.getErrorCode() == 942) {
        return false;
      }
      throw e;
    }
  }

  /** False if the schema, the table, a column or the privilege is missing. */
  static boolean mayRead(Connection connection, String from) throws SQLException {
    try {
      inSavepoint(connection, () -> strings(connection, "select 1" + from));
      return true;
    } catch (SQLException e) {
      if (hasState(e, "42.*|S000.|3F000|90079|55000")) {
        return false;
      }
      throw e;
    }
  }

  static boolean hasState(SQLException failure, String pattern) {
    return String.valueOf(failure.getSQLState()).matches(pattern);
  }

  static boolean isPostgres(Connection connection) throws SQLException {
    return connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
  }

  /** These have no row-level security, and can read what is not committed. */
  static boolean showsAllRows(Connection connection) throws SQLException {
    return connection.getMetaData().getDatabaseProductName().matches("H2|MySQL");
  }

  /** With JDBC's own limit, PostgreSQL sorts all rows. */
  static String limit(Connection connection, int rows) throws SQLException {
    return connection.getMetaData().getDatabaseProductName().matches("MySQL|MariaDB|SQLite")
        ? " limit " + rows
        : " offset 0 rows fetch first " + rows + " rows only";
  }

  static String quoted(Connection connection, String name) throws SQLException {
    String quote = connection.getMetaData().getIdentifierQuoteString();
    return quote + name.replace(quote, quote + quote) + quote;
  }

  /** Without quotes, and in lowercase. */
  static String bare(String name) {
    return StringUtils.deleteAny(name, "\"`[]").toLowerCase(Locale.ROOT);
  }

  static PersistenceException failure(SQLException cause) {
    return new PersistenceException(
        "the database refused a statement about encrypted columns: " + cause.getMessage(), cause);
  }
}
