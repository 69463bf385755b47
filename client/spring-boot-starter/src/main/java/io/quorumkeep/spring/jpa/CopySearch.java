// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.client.QuorumkeepException;
import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.logging.LogFactory;
import org.hibernate.boot.model.naming.Identifier;

/** Looks for the values of a column in other columns of its name: forgotten tenants, and copies. */
record CopySearch(EncryptedColumn column, KeyView view) {
  private static final int FETCHED_ROWS = 200;

  private static final Set<Integer> BINARY_TYPES =
      Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB);

  /** Leaves out the tables of other entities, which have reports of their own. */
  List<TableName> candidates() throws SQLException {
    Connection connection = view.connection();
    String database = TableName.databaseOf(connection);
    String name =
        view.unit()
            .factory()
            .getJdbcServices()
            .getJdbcEnvironment()
            .getIdentifierHelper()
            .toMetaDataObjectName(Identifier.toIdentifier(column.column()));
    List<TableName> found = new ArrayList<>();
    if (Sql.isPostgres(connection)) {
      found.addAll(
          Sql.list(
              connection,
              """
              select nspname, relname from pg_class c
              join pg_namespace n on n.oid = relnamespace join pg_attribute on attrelid = c.oid
              where attname = ? and relkind in ('r', 'p', 'm') and relispopulated
              and relpersistence <> 't' and attinhcount = 0
              """,
              row -> new TableName(database, row.getString(1), row.getString(2)),
              name));
    } else {
      for (var each :
          Sql.readAndClose(
              connection.getMetaData().getColumns(connection.getCatalog(), null, "%", name),
              row -> Map.entry(TableName.inRow(database, row), row.getString("COLUMN_NAME")))) {
        if (each.getValue().equalsIgnoreCase(name) && each.getKey().hasOwnRows(connection)) {
          found.add(each.getKey());
        }
      }
    }
    found.removeIf(table ->
        table.schema().matches("(?i)pg_catalog|information_schema")
            || (!isOfTenant(table) && isOfEntity(table)));
    return found;
  }

  boolean isOfTenant(TableName table) {
    return table.table().equals(column.table().inCatalog());
  }

  private boolean isOfEntity(TableName table) {
    return view.unit().columns().stream()
        .anyMatch(each ->
            each.table().inCatalog().equals(table.table())
                && each.column().equals(column.column()));
  }

  /** Empty only if all rows were read, and none has a value of the column. */
  Optional<String> findingIn(TableName table) throws SQLException {
    Connection connection = view.connection();
    // PostgreSQL fetches rows in batches only in a transaction.
    connection.setAutoCommit(false);
    try (Statement select = connection.createStatement()) {
      select.setFetchSize(FETCHED_ROWS);
      if (hasValues(table, select)) {
        return Optional.of("also has values of this column");
      }
      return table.hasRowSecurity(connection)
          ? Optional.of("may have values of this column, which row-level security hides")
          : Optional.empty();
    } catch (SQLException | QuorumkeepException e) {
      if (e instanceof QuorumkeepException cluster) {
        ReEncryption.requireOfRow(cluster);
      }
      return Optional.of("may have values of this column, but cannot be read: " + e.getMessage());
    } finally {
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  private boolean hasValues(TableName table, Statement select) throws SQLException {
    String query =
        "select "
            + column.column()
            + " from "
            + table.quoted(view.connection())
            + " where "
            + column.column()
            + " is not null";
    LogFactory.getLog(EncryptedColumns.class).info("looking for copies: " + query);
    // Another tenant may have column keys of its own.
    boolean mayHaveOwnKey = isOfTenant(table);
    try (ResultSet rows = select.executeQuery(query)) {
      boolean isBinary = BINARY_TYPES.contains(rows.getMetaData().getColumnType(1));
      while (rows.next()) {
        byte[] stored = isBinary ? rows.getBytes(1) : rows.getString(1).getBytes(UTF_8);
        if (isOfColumn(stored)) {
          return true;
        }
        if (mayHaveOwnKey
            && column.values() instanceof AttributeCipher cipher
            && cipher.isSearchable()
            && AttributeCipher.isEncrypted(stored)) {
          if (hasKeyOf(cipher, table.schema(), view.connection())) {
            return true;
          }
          mayHaveOwnKey = false;
        }
      }
    }
    return false;
  }

  /** Throws if the cluster refuses the version, because the value may then be of any column. */
  private boolean isOfColumn(byte[] stored) throws SQLException {
    try {
      if (column.values().versionOf(stored, view) == null) {
        return false;
      }
      column.values().verify(stored, view);
      return true;
    } catch (QuorumkeepException.InvalidRequest | PersistenceException ofAnotherColumn) {
      return false;
    }
  }

  private static boolean hasKeyOf(AttributeCipher cipher, String schema, Connection connection)
      throws SQLException {
    KeyRing ring =
        new KeyTable(Sql.quoted(connection, schema) + ".quorumkeep_column_key", connection)
            .select(cipher.binding());
    return ring == null
        || ring.written()
            .version()
            .startsWith(cipher.envelopes().readerOf(ring.written().wrapped()).key() + "/");
  }
}
