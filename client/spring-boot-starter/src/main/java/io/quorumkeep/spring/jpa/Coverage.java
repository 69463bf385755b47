// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.QuorumkeepException;
import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.commons.logging.LogFactory;
import org.hibernate.boot.model.naming.Identifier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Where the values of some columns are, and the evidence that there are no others. */
final class Coverage {
  private static final int SAMPLED_ROWS = 100;

  private final List<EncryptedColumn> columns;
  private final Tally tally;
  private final Map<Store, List<EncryptedColumn>> stores = new LinkedHashMap<>();
  private final Set<KeyTables.Location> locations = new HashSet<>();
  private final Set<TableName> tables = new HashSet<>();
  private final Set<EncryptedColumn> existing = new HashSet<>();
  private boolean isComplete = true;

  private record TableName(String database, String schema, String table) {}

  /** Null means that the application has not listed them. */
  record Scope(@Nullable List<?> tenants, @Nullable List<DataSource> sources) {}

  Coverage(PersistenceUnit unit, List<EncryptedColumn> columns, Scope scope, Tally tally) {
    this.columns = columns;
    this.tally = tally;
    for (Store store : named(unit, scope)) {
      store.run(view -> add(store, view, /* mustHaveTables= */ true));
    }
    Store byDefault = Store.byDefault(unit);
    // A routing data source may have no default.
    if (scope.sources() == null || !Store.isRouted(unit)) {
      byDefault.run(view -> add(byDefault, view, stores.isEmpty()));
    }
    for (EncryptedColumn column : columns) {
      if (!existing.contains(column)) {
        gap("the table " + column.table().name() + " was not found");
      }
    }
    boolean hasTenants = Store.tenantConnections(unit) != null;
    for (KeyTables.Location written : unit.keyTables().written()) {
      if (locations.stream()
          .noneMatch(
              each ->
                  (hasTenants && scope.sources() == null)
                      ? each.equals(written)
                      : each.url().equals(written.url()))) {
        gap(
            "this instance has written to "
                + written
                + ", which was not read. List it with forTenants or forDataSources");
      }
    }
    Set<String> searched = new HashSet<>();
    for (Store store : stores.keySet()) {
      store.run(
          view -> {
            if (searched.add(databaseOf(view.connection()))) {
              for (EncryptedColumn column : columns) {
                findCopies(column, view);
              }
            }
          });
    }
  }

  /** With the columns that each has. A table that several reach is listed once. */
  Map<Store, List<EncryptedColumn>> stores() {
    return stores;
  }

  /** Whether every row that the application can look up is covered. */
  boolean isComplete() {
    return isComplete;
  }

  private void gap(String reason) {
    isComplete = false;
    tally.gap(columns.get(0).attribute(), reason);
  }

  private List<Store> named(PersistenceUnit unit, Scope scope) {
    List<Store> all = new ArrayList<>();
    List<?> tenants = scope.tenants();
    List<DataSource> sources = scope.sources();
    if (tenants != null) {
      all.addAll(Store.ofTenants(unit, tenants));
    } else if (sources == null && Store.tenantConnections(unit) != null) {
      all.addAll(Store.ofCurrentTenant(unit));
      gap("Hibernate has no list of the tenants. Pass all of them to forTenants");
    }
    if (sources != null) {
      for (int i = 0; i < sources.size(); i++) {
        all.add(Store.of(unit, "data source " + (i + 1), sources.get(i)));
      }
    } else if (Store.isRouted(unit)) {
      gap("the data source routes to several databases. Pass all writable ones to forDataSources");
    }
    return all;
  }

  private void add(Store store, KeyView view, boolean mustHaveTables) throws SQLException {
    Connection connection = view.connection();
    locations.add(view.location());
    Set<TableName> own = new HashSet<>();
    List<EncryptedColumn> found = new ArrayList<>();
    List<EncryptedColumn> views = new ArrayList<>();
    for (EncryptedColumn column : columns) {
      if (!Sql.hasTable(connection, column.table().name())) {
        continue;
      }
      TableName table = nameOf(column.table(), connection);
      own.add(table);
      existing.add(column);
      if (tables.contains(table)) {
        continue;
      }
      if (is("relkind in ('v', 'f')", column, connection)) {
        views.add(column);
      } else {
        found.add(column);
      }
      if (is("row_security_active(oid)", column, connection)) {
        gap(
            "row-level security hides rows of "
                + column.table().name()
                + " in "
                + store.name()
                + ". Pass a data source whose role has BYPASSRLS to forDataSources");
      }
    }
    for (EncryptedColumn each : views) {
      if (found.stream().noneMatch(table -> table.values().isAlike(each.values()))) {
        found.add(each);
        gap(
            each.table().name()
                + " is a view or a foreign table, which may hide rows."
                + " Map the table too, with the same declaration");
      }
    }
    if (own.isEmpty() && mustHaveTables) {
      gap(store.name() + " has none of the tables");
    }
    tables.addAll(own);
    stores.put(store, found);
  }

  private static boolean is(String condition, EncryptedColumn column, Connection connection)
      throws SQLException {
    return Sql.isPostgres(connection)
        && !Sql.strings(
                connection,
                "select 1 from pg_class where oid = to_regclass(?) and " + condition,
                column.table().name())
            .isEmpty();
  }

  private static TableName nameOf(MappedTable table, Connection connection) throws SQLException {
    String[] parts = table.name().split("\\.", -1);
    String schema;
    if (Sql.isPostgres(connection)) {
      schema =
          Sql.strings(
                  connection,
                  "select nspname from pg_class c join pg_namespace n on n.oid = relnamespace"
                      + " where c.oid = to_regclass(?)",
                  table.name())
              .get(0);
    } else if (parts.length > 1) {
      String declared = StringUtils.deleteAny(parts[parts.length - 2], "\"`[]");
      schema =
          declared.equals(parts[parts.length - 2])
                  && connection.getMetaData().storesUpperCaseIdentifiers()
              ? declared.toUpperCase(Locale.ROOT)
              : declared;
    } else {
      schema = connection.getSchema() == null ? connection.getCatalog() : connection.getSchema();
    }
    return new TableName(databaseOf(connection), schema, table.inCatalog());
  }

  /** URLs that differ in a user or a schema lead to the same database. */
  private static String databaseOf(Connection connection) throws SQLException {
    String url = String.valueOf(connection.getMetaData().getURL());
    return (Sql.isPostgres(connection)
            ? Sql.strings(connection, "select extract(epoch from pg_postmaster_start_time())")
                .get(0)
            : url)
        + " "
        + connection.getCatalog();
  }

  /** Samples the other tables with a column of this name: forgotten tenants, and copies. */
  private void findCopies(EncryptedColumn column, KeyView view) throws SQLException {
    Connection connection = view.connection();
    String database = databaseOf(connection);
    String name =
        view.unit()
            .factory()
            .getJdbcServices()
            .getJdbcEnvironment()
            .getIdentifierHelper()
            .toMetaDataObjectName(Identifier.toIdentifier(column.column()));
    List<TableName> candidates =
        Sql.isPostgres(connection)
            ? Sql.list(
                connection,
                """
            select nspname, relname from pg_class c
            join pg_namespace n on n.oid = relnamespace join pg_attribute on attrelid = c.oid
            where attname = ? and relkind in ('r', 'p', 'm') and relispopulated
            and relpersistence <> 't' and c.oid not in (select inhrelid from pg_inherits)
            """,
                row -> new TableName(database, row.getString(1), row.getString(2)),
                name)
            : Sql.readAndClose(
                connection
                    .getMetaData()
                    .getColumns(connection.getCatalog(), null, column.table().inCatalog(), name),
                row ->
                    new TableName(
                        database,
                        row.getString(row.getString(2) == null ? 1 : 2),
                        row.getString(3)));
    for (TableName table : candidates) {
      boolean isTenant = table.table().equals(column.table().inCatalog());
      boolean isOtherEntity =
          !isTenant
              && view.unit().columns().stream()
                  .anyMatch(
                      each ->
                          each.table().inCatalog().equals(table.table())
                              && each.column().equals(column.column()));
      if (tables.contains(table) || isOtherEntity) {
        continue;
      }
      String quoted =
          Sql.quoted(connection, table.schema()) + "." + Sql.quoted(connection, table.table());
      try {
        List<byte[]> sample =
            Sql.list(
                connection,
                "select "
                    + column.column()
                    + " from "
                    + quoted
                    + " where "
                    + column.column()
                    + " is not null"
                    + Sql.limit(connection, SAMPLED_ROWS),
                row -> Objects.requireNonNull(column.values().read(row, 1)));
        // Another tenant has column keys of its own.
        boolean mayHaveOwnKey =
            isTenant
                && column.values() instanceof AttributeCipher cipher
                && cipher.isSearchable()
                && sample.stream().anyMatch(AttributeCipher::isEncrypted);
        if (hasValuesOf(column.values(), sample, view)
            || (mayHaveOwnKey
                && hasKeyOf((AttributeCipher) column.values(), table.schema(), connection))) {
          isComplete &= !isTenant;
          tally.gap(
              column.attribute(),
              quoted
                  + " also has values of this column, and was"
                  + " not read. List its tenant, or map it");
        }
      } catch (SQLException e) {
        if (isTenant) {
          gap(quoted + " may have values of this column, but cannot be read: " + e.getMessage());
        } else {
          LogFactory.getLog(getClass()).info(quoted + " was not sampled: " + e.getMessage());
        }
      }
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

  private static boolean hasValuesOf(StoredValues values, List<byte[]> sample, KeyView view)
      throws SQLException {
    for (byte[] stored : sample) {
      try {
        if (values.versionOf(stored, view) != null) {
          values.verify(stored, view);
          return true;
        }
      } catch (QuorumkeepException | PersistenceException e) {
        ReEncryption.requireOfRow(e);
        LogFactory.getLog(Coverage.class).trace("a value of another column", e);
      }
    }
    return false;
  }
}
