// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Where the values of some columns are, and the evidence that there are no others. */
final class Coverage {

  private final List<EncryptedColumn> columns;
  private final Scope scope;
  private final Tally tally;
  private final Map<Store, List<EncryptedColumn>> stores = new LinkedHashMap<>();
  private final Set<KeyTables.Location> locations = new HashSet<>();
  private final Set<TableName> tables = new HashSet<>();
  private final Set<EncryptedColumn> existing = new HashSet<>();
  private boolean isComplete = true;

  /** Null means that the application has not listed them. */
  record Scope(
      @Nullable List<?> tenants,
      @Nullable List<DataSource> sources,
      Set<String> exceptedTables,
      boolean assumesAllRowsVisible) {
    static final Scope DEFAULT = new Scope(null, null, Set.of(), false);
  }

  Coverage(PersistenceUnit unit, List<EncryptedColumn> columns, Scope scope, Tally tally) {
    this.columns = columns;
    this.scope = scope;
    this.tally = tally;
    for (Store store : named(unit)) {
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
    if (!unit.keyTables().knowsAllWritten()) {
      gap("this instance has written to more tenants than it remembers. Use a new instance");
    }
    boolean hasTenants = Store.tenantConnections(unit) != null;
    for (KeyTables.Location written : unit.keyTables().written()) {
      if (locations.stream()
          .noneMatch(each ->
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
      store.run(view -> {
        if (searched.add(TableName.databaseOf(view.connection()))) {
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

  private List<Store> named(PersistenceUnit unit) {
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
    if (!Sql.isPostgres(connection)
        && !Sql.showsAllRows(connection)
        && !scope.assumesAllRowsVisible()) {
      gap(
          connection.getMetaData().getDatabaseProductName()
              + " may hide rows. Make sure that no row-level security applies, and that no"
              + " transaction from before the rotation is open. Then use assumingAllRowsVisible");
    }
    Set<TableName> own = new HashSet<>();
    List<EncryptedColumn> found = new ArrayList<>();
    List<EncryptedColumn> views = new ArrayList<>();
    for (EncryptedColumn column : columns) {
      if (!Sql.hasTable(connection, column.table().name())) {
        continue;
      }
      TableName table = TableName.of(column.table(), connection);
      own.add(table);
      existing.add(column);
      if (tables.contains(table)) {
        continue;
      }
      if (!table.hasOwnRows(connection)) {
        views.add(column);
      } else {
        found.add(column);
      }
      if (table.hasRowSecurity(connection)) {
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
        if (!scope.assumesAllRowsVisible()) {
          gap(
              each.table().name()
                  + " is a view or a foreign table, which may hide rows."
                  + " Map the table too, with the same declaration");
        }
      }
    }
    if (own.isEmpty() && mustHaveTables) {
      gap(store.name() + " has none of the tables");
    }
    tables.addAll(own);
    stores.put(store, found);
  }

  private void findCopies(EncryptedColumn column, KeyView view) throws SQLException {
    CopySearch search = new CopySearch(column, view);
    for (TableName table : search.candidates()) {
      String name = table.schema() + "." + table.table();
      Optional<String> finding =
          tables.contains(table) || scope.exceptedTables().contains(name)
              ? Optional.empty()
              : search.findingIn(table);
      if (finding.isPresent()) {
        isComplete &= !search.isOfTenant(table);
        tally.gap(
            column.attribute(),
            name
                + " "
                + finding.get()
                + ". List its tenant, or map it. If nothing in it needs this key,"
                + " pass its name to exceptTables");
      }
    }
  }
}
