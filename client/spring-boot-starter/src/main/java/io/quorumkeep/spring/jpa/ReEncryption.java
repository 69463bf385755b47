// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.EncryptedData;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.spring.jpa.ColumnPages.Row;
import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/** Rewrites and counts encrypted columns, with SQL, because Hibernate writes no unchanged value. */
final class ReEncryption {
  private static final int MAX_REASONS = 1_000;

  private final Consumer<KeyVersionReport> progress;
  private final Tally soFar = new Tally();
  private final Tally tally = new Tally();

  /** Why the database refused a row. The count reports it, if the row is still as it was. */
  private final Map<List<Object>, String> reasons = new HashMap<>();

  private final Set<List<String>> generationsInUse = new HashSet<>();

  ReEncryption(Consumer<KeyVersionReport> progress) {
    this.progress = progress;
  }

  KeyVersionReport report() {
    return tally.report();
  }

  void run(
      PersistenceUnit unit, List<EncryptedColumn> columns, Coverage.Scope scope, boolean rewrites) {
    columns.forEach(column -> requirePossible(column, rewrites));
    Coverage coverage = new Coverage(unit, columns, scope, tally);
    KeyReplacement keys = new KeyReplacement(unit, columns, coverage, tally);
    if (rewrites) {
      columns.forEach(column -> column.values().envelopes().writer().refresh());
      keys.begin();
      coverage
          .stores()
          .forEach(
              (store, found) -> found.forEach(column -> store.run(view -> rewrite(column, view))));
    }
    coverage
        .stores()
        .forEach((store, found) ->
            found.forEach(column ->
                store.run(view ->
                    count(
                        column,
                        view,
                        coverage.stores().size() == 1 ? "" : "in " + store.name() + ": "))));
    keys.retire((binding, id) -> generationsInUse.contains(List.of(binding, id)));
    keys.report();
  }

  private static void requirePossible(EncryptedColumn column, boolean rewrites) {
    if (column.obstacle().isPresent()) {
      throw new PersistenceException(
          "The encrypted attribute " + column.attribute() + " " + column.obstacle().get() + ".");
    }
    if (rewrites
        && column.values() instanceof AttributeCipher cipher
        && cipher.declared().plaintext() == AttributeCipher.Plaintext.WRITTEN) {
      throw cipher.refusal(
          "is still written as plaintext",
          "Deploy quorumkeep.jpa.read-plaintext=" + cipher.binding() + " first");
    }
  }

  private void count(EncryptedColumn column, KeyView view, String where) throws SQLException {
    // A value that is not committed yet may need an earlier version.
    OpenTransactions.awaitWriters(view, column.table().name())
        .ifPresent(reason -> tally.gap(column.attribute(), where + reason));
    Tally uncommitted = new Tally();
    Connection connection = view.connection();
    if (Sql.showsAllRows(connection)) {
      int isolation = connection.getTransactionIsolation();
      try {
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
        countInto(uncommitted, column, view, where);
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        countInto(tally, column, view, where);
      } finally {
        connection.setTransactionIsolation(isolation);
      }
    } else {
      countInto(tally, column, view, where);
    }
    if (!tally.covers(uncommitted)) {
      tally.gap(
          column.attribute(),
          where
              + "an open transaction has values of another version or form."
              + " Call it again once that has ended");
    }
  }

  private void countInto(Tally sum, EncryptedColumn column, KeyView view, String where)
      throws SQLException {
    ColumnPages pages = new ColumnPages(column, view.connection());
    for (List<Row> page = pages.next(); !page.isEmpty(); page = pages.next()) {
      loadDataKeys(column.values(), page);
      view.forget();
      for (Row row : page) {
        if (sum.read() % 100_000 == 0) {
          LogFactory.getLog(EncryptedColumns.class)
              .info(column.attribute() + ": counted " + sum.report().read() + " values so far");
        }
        String problem = countInto(sum, column, row, view);
        if (problem != null) {
          sum.fail(column, row.key(), where + problem);
        }
      }
    }
  }

  private @Nullable String countInto(Tally sum, EncryptedColumn column, Row row, KeyView view)
      throws SQLException {
    StoredValues values = column.values();
    try {
      boolean writesPlaintext = false;
      if (values instanceof AttributeCipher cipher) {
        writesPlaintext = cipher.writesPlaintext();
        String id = cipher.generationOf(row.stored());
        for (ColumnKey key : cipher.keys()) {
          if (id != null && view.find(key, id) != null) {
            generationsInUse.add(List.of(key.binding(), id));
          }
        }
      }
      String version = values.versionOf(row.stored(), view);
      sum.needs(version, 1);
      boolean isAsDeclared =
          values.verify(row.stored(), view) || version == null || writesPlaintext;
      return reasons.getOrDefault(
          identityOf(column, row),
          isAsDeclared
              ? null
              : "the value has a former binding, column key or form. Call reEncrypt");
    } catch (QuorumkeepException | PersistenceException e) {
      requireOfRow(e);
      return String.valueOf(e.getMessage());
    }
  }

  private static List<Object> identityOf(EncryptedColumn column, Row row) {
    return List.of(column, row.exactKey(), Arrays.hashCode(row.stored()));
  }

  private void rewrite(EncryptedColumn column, KeyView view) throws SQLException {
    ColumnPages pages = new ColumnPages(column, view.connection());
    for (List<Row> page = pages.next(); !page.isEmpty(); page = pages.next()) {
      loadDataKeys(column.values(), page);
      view.forget();
      String current = column.values().envelopes().protectingVersion();
      List<Row> outdated = new ArrayList<>();
      for (Row row : page) {
        soFar.read();
        try {
          byte[] envelope = column.values().envelopeIn(row.stored());
          if (!column.values().verify(row.stored(), view)
              || (envelope != null && !Envelope.keyVersion(envelope).equals(current))) {
            outdated.add(row);
          }
        } catch (QuorumkeepException | PersistenceException e) {
          requireOfRow(e);
          soFar.fail(column, row.key(), String.valueOf(e.getMessage()));
        }
      }
      write(column, outdated, view);
      progress.accept(soFar.report());
    }
  }

  /** In one call instead of one for each. */
  private static void loadDataKeys(StoredValues values, List<Row> page) {
    try {
      Map<Envelope, List<EncryptedData>> byKey = new HashMap<>();
      for (Row row : page) {
        byte[] envelope = values.envelopeIn(row.stored());
        if (envelope != null) {
          byKey
              .computeIfAbsent(values.envelopes().readerOf(envelope), key -> new ArrayList<>())
              .add(new EncryptedData(envelope, values.associatedData()));
        }
      }
      byKey.forEach((key, all) -> key.decryptAll(all).forEach(each -> Arrays.fill(each, (byte) 0)));
    } catch (QuorumkeepException | PersistenceException e) {
      requireOfRow(e);
      LogFactory.getLog(ReEncryption.class).debug("trying each value of a batch by itself", e);
    }
  }

  private void write(EncryptedColumn column, List<Row> rows, KeyView view) throws SQLException {
    if (rows.isEmpty()) {
      return;
    }
    try {
      long changed =
          commit(
              column, rows, new KeyView(view.unit(), view.location().tenant(), view::connection));
      soFar.rewrote(changed);
      tally.rewrote(changed);
    } catch (SQLException | PersistenceException e) {
      if (rows.size() > 1) {
        for (Row row : rows) {
          write(column, List.of(row), view);
        }
        return;
      }
      String reason = String.valueOf(e.getMessage());
      if (e instanceof SQLException refused) {
        // The database's message may quote the value.
        reason = "the database refused the new value with SQLSTATE " + refused.getSQLState();
        if (!Sql.hasState(refused, "2[23].*|40.*|55P03|HYT00")) {
          throw new SQLException(column.attribute() + ": " + reason, refused.getSQLState());
        }
        reason += ": it may be too long, a duplicate, or locked";
      }
      soFar.fail(column, rows.get(0).key(), reason);
      if (reasons.size() < MAX_REASONS) {
        reasons.put(identityOf(column, rows.get(0)), reason);
      }
    }
  }

  /** The old value is in the condition, so a concurrent change is not overwritten. */
  private static long commit(EncryptedColumn column, List<Row> rows, KeyView view)
      throws SQLException {
    Connection connection = view.connection();
    StoredValues values = column.values();
    connection.setAutoCommit(false);
    try (PreparedStatement update =
        connection.prepareStatement(column.update("= ? and " + ColumnPages.sameKey(column)))) {
      if (Sql.isPostgres(connection)) {
        // A batch gives up before the database would end a deadlock, perhaps by failing a request.
        Sql.update(connection, "set local lock_timeout = " + (rows.size() > 1 ? 100 : 10_000));
      }
      for (Row row : rows) {
        List<Object> parameters =
            new ArrayList<>(
                List.of(
                    values.toJdbc(values.rewrite(row.stored(), view)),
                    values.toJdbc(row.stored())));
        parameters.addAll(row.exactKey());
        Sql.bind(update, parameters.toArray());
        update.addBatch();
      }
      long changed = Arrays.stream(update.executeBatch()).filter(count -> count != 0).count();
      view.beforeCompletion();
      connection.commit();
      return changed;
    } catch (SQLException | RuntimeException e) {
      connection.rollback();
      throw e;
    } finally {
      connection.setAutoCommit(true);
    }
  }

  /** An outage would fail every row, so it ends the pass. */
  static void requireOfRow(RuntimeException failure) {
    if (failure instanceof QuorumkeepException cluster && !Envelopes.isRefusal(cluster)) {
      throw cluster;
    }
  }
}
