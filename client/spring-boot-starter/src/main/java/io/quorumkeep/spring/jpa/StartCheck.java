// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/** Refuses to start on tables that would lose values, and creates the column keys. */
final class StartCheck {
  private static final Log LOG = LogFactory.getLog(StartCheck.class);
  private static final Set<Integer> TEXT_TYPES =
      Set.of(Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR, Types.NCHAR, Types.NVARCHAR, Types.CLOB);

  private final KeyView view;
  private final Connection connection;
  private final StoredValueCheck values;

  private StartCheck(KeyView view) {
    this.view = view;
    this.connection = view.connection();
    this.values = new StoredValueCheck(view);
  }

  static void run(PersistenceUnit unit) {
    boolean needsDatabase = unit.ciphers().stream().anyMatch(AttributeCipher::isSearchable);
    run(Store.byDefault(unit), needsDatabase);
    Store.ofCurrentTenant(unit).forEach(tenant -> run(tenant, /* isRequired= */ false));
  }

  private static void run(Store store, boolean isRequired) {
    AtomicBoolean isConnected = new AtomicBoolean();
    try {
      store.run(view -> {
        isConnected.set(true);
        if (store.tenant() == null) {
          store.unit().keyTables().start(view.connection());
        }
        new StartCheck(view).checkAll();
      });
    } catch (RuntimeException e) {
      if (isRequired || isConnected.get()) {
        throw e;
      }
      LOG.warn("the encrypted columns of " + store.name() + " were not checked", e);
    }
  }

  private void checkAll() throws SQLException {
    Set<AttributeCipher> searchable = new LinkedHashSet<>();
    for (EncryptedColumn column : view.unit().columns()) {
      requireReversible(column);
      boolean isReadable = values.isReadable(column);
      // The default schema may have only the keys of its tenants.
      if (column.values() instanceof AttributeCipher cipher
          && cipher.isSearchable()
          && (isReadable || view.table() != null)) {
        searchable.add(cipher);
      }
      if (!isReadable) {
        LOG.info(
            "the stored values of " + column.attribute() + " cannot be read, and were not checked");
        continue;
      }
      requireFittingColumn(column);
      if (!view.unit().settings().skipStoredValueCheck()) {
        values.requireReadable(column);
      }
    }
    for (AttributeCipher cipher : searchable) {
      view.requireFindable(cipher);
      if (view.location().tenant() == null) {
        for (ColumnKey key : cipher.keys()) {
          values.unlessUnavailable(
              cipher.attribute(),
              "its column key",
              () -> {
                for (Generation each : view.ringOrCreate(cipher, key).generations()) {
                  key.encrypt(each, new byte[0]);
                }
                return true;
              });
        }
      }
    }
  }

  /** The database shows whether a {@code @ColumnTransformer} gives a ciphertext back. */
  private void requireReversible(EncryptedColumn column) {
    EncryptedColumn.Access access = column.access();
    if (access.write().equals("?") && access.read().equals(column.column())) {
      return;
    }
    StoredValues stored = column.values();
    byte[] probe = new byte[256];
    for (int i = 0; i < probe.length; i++) {
      probe[i] = (byte) i;
    }
    byte[] sent =
        stored.isBinary()
            ? probe
            : (AttributeCipher.PREFIX + Base64.getEncoder().encodeToString(probe)).getBytes(UTF_8);
    String sql =
        "select "
            + access.read()
            + " from (select "
            + access.write()
            + " as "
            + column.column()
            + view.unit().dialect().getFromDualForSelectOnly()
            + ") probe";
    PersistenceException refusal =
        MappingCheck.refusal(
            column.attribute(),
            "has a @ColumnTransformer that does not give a ciphertext back",
            "Transform the value in Java");
    try {
      if (!Sql.list(
              connection, sql, row -> Arrays.equals(stored.read(row, 1), sent), stored.toJdbc(sent))
          .equals(List.of(true))) {
        throw refusal;
      }
    } catch (SQLException e) {
      refusal.initCause(e);
      throw refusal;
    }
  }

  private void requireFittingColumn(EncryptedColumn column) throws SQLException {
    // PostgreSQL does not pad bytes, and converts them to text without loss.
    if (column.values().isBinary() && !Sql.isPostgres(connection)) {
      try (Statement statement = connection.createStatement();
          ResultSet rows =
              statement.executeQuery(
                  "select " + column.access().read() + column.from() + " and 1 = 0")) {
        int type = rows.getMetaData().getColumnType(1);
        if (TEXT_TYPES.contains(type) || type == Types.BINARY) {
          throw MappingCheck.refusal(
              column.attribute(),
              "stores bytes, but has a text column or one of a fixed length",
              "Use a varbinary column. @Encrypted stores a String as text, and can migrate it");
        }
      }
    }
    boolean readsPlaintext =
        column.values() instanceof AttributeCipher cipher && cipher.readsPlaintext();
    if (column.access().mayBeOmitted() && !readsPlaintext && hasDefault(column)) {
      throw MappingCheck.refusal(
          column.attribute(),
          "can get its column's default, which is not encrypted",
          "Drop the default, and set it in Java");
    }
  }

  private boolean hasDefault(EncryptedColumn column) throws SQLException {
    return Sql.readAndClose(
            connection
                .getMetaData()
                .getColumns(
                    connection.getCatalog(),
                    column.table().name().contains(".") ? null : connection.getSchema(),
                    column.table().inCatalog(),
                    null),
            row ->
                Sql.bare(row.getString("COLUMN_NAME")).equals(Sql.bare(column.column()))
                    && !String.valueOf(row.getString("COLUMN_DEF")).matches("(?i)\\(?null\\b.*"))
        .contains(true);
  }
}
