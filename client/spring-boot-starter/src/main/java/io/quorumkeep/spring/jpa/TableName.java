// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import org.springframework.util.StringUtils;

/** A table as the catalog of its database names it. */
record TableName(String database, String schema, String table) {
  static TableName of(MappedTable table, Connection connection) throws SQLException {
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
  static String databaseOf(Connection connection) throws SQLException {
    String url = String.valueOf(connection.getMetaData().getURL());
    return (Sql.isPostgres(connection)
            ? Sql.strings(connection, "select extract(epoch from pg_postmaster_start_time())")
                .get(0)
            : url)
        + " "
        + connection.getCatalog();
  }

  String quoted(Connection connection) throws SQLException {
    return Sql.quoted(connection, schema) + "." + Sql.quoted(connection, table);
  }

  /** False for a view, a synonym and a foreign table. */
  boolean hasOwnRows(Connection connection) throws SQLException {
    return Sql.readAndClose(
            connection.getMetaData().getTables(null, null, table, null),
            row ->
                equals(inRow(database, row))
                    && String.valueOf(row.getString("TABLE_TYPE"))
                        .matches("(BASE |PARTITIONED )?TABLE|MATERIALIZED VIEW"))
        .contains(true);
  }

  boolean hasRowSecurity(Connection connection) throws SQLException {
    return Sql.isPostgres(connection)
        && !Sql.strings(connection, "select 1 where row_security_active(?)", quoted(connection))
            .isEmpty();
  }

  /** From JDBC's metadata, in which the schemas of MySQL are catalogs. */
  static TableName inRow(String database, ResultSet row) throws SQLException {
    return new TableName(
        database, row.getString(row.getString(2) == null ? 1 : 2), row.getString(3));
  }
}
