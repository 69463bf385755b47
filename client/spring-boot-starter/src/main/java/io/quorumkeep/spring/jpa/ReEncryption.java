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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.commons.logging.LogFactory;

/** One pass over encrypted columns, with SQL, because Hibernate writes no unchanged value. */
final class ReEncryption {
  private static final int MAX_FAILURES = 1_000;

  private final Consumer<KeyVersionReport> progress;
  private final Map<String, Long> versions = new HashMap<>();
  private final List<KeyVersionReport.Failure> failures = new ArrayList<>();
  private long read;
  private long rewritten;
  private long plaintext;
  private long failed;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Change(Row row, byte[] next) {}

  ReEncryption(Consumer<KeyVersionReport> progress) {
    this.progress = progress;
  }

  KeyVersionReport report() {
    return new KeyVersionReport(read, rewritten, versions, plaintext, failed, failures);
  }

  KeyVersionReport withVersionsOf(KeyVersionReport counted) {
    return new KeyVersionReport(
        read, rewritten, counted.valuesByVersion(), counted.plaintext(), failed, failures);
  }

  /** Returns how many values were read so far. */
  long count(EncryptedColumn column, Connection connection) throws SQLException {
    if (column.values() instanceof AttributeCipher cipher && cipher.isSearchable()) {
      versions.putIfAbsent(cipher.key().reload(connection), 0L);
    }
    ColumnPages pages = pages(column, connection);
    for (List<Row> page = pages.next(); !page.isEmpty(); page = pages.next()) {
      for (Row row : page) {
        read++;
        try {
          String version = column.values().versionOf(row.stored());
          if (version == null) {
            plaintext++;
          } else {
            versions.merge(version, 1L, Long::sum);
          }
        } catch (QuorumkeepException | PersistenceException e) {
          fail(column, row, e);
        }
      }
    }
    return read;
  }

  /** Returns how many values were rewritten so far. */
  long rewrite(EncryptedColumn column, Connection connection) throws SQLException {
    StoredValues values = column.values();
    if (values instanceof AttributeCipher cipher
        && cipher.plaintext() == AttributeCipher.Plaintext.WRITTEN) {
      throw MappingCheck.refusal(
          column.attribute(),
          "is still written as plaintext",
          "Deploy quorumkeep.jpa.read-plaintext=" + cipher.binding() + " first");
    }
    ColumnPages pages = pages(column, connection);
    String current = values.envelope().refresh();
    if (values instanceof AttributeCipher cipher && cipher.isSearchable()) {
      cipher.key().rewrap(connection, current);
    }
    for (List<Row> page = pages.next(); !page.isEmpty(); page = pages.next()) {
      loadDataKeys(values, page, current);
      List<Change> changes = new ArrayList<>();
      for (Row row : page) {
        read++;
        try {
          byte[] next = values.rewrite(row.stored(), current, connection);
          if (next != null) {
            changes.add(new Change(row, next));
          }
        } catch (QuorumkeepException | PersistenceException e) {
          fail(column, row, e);
        }
      }
      write(column, changes, connection);
      progress.accept(report());
    }
    return rewritten;
  }

  private static ColumnPages pages(EncryptedColumn column, Connection connection) {
    if (column.isLob()) {
      throw MappingCheck.refusal(
          column.attribute(),
          "is a @Lob, which SQL cannot compare and set",
          "Rewrite it with Envelope.reEncryptAll");
    }
    return new ColumnPages(column, connection);
  }

  /** In one call instead of one for each. */
  private static void loadDataKeys(StoredValues values, List<Row> page, String current) {
    try {
      List<EncryptedData> old = new ArrayList<>();
      for (Row row : page) {
        byte[] envelope = values.envelopeIn(row.stored());
        if (envelope != null && !Envelope.keyVersion(envelope).equals(current)) {
          old.add(new EncryptedData(envelope, values.associatedData()));
        }
      }
      values.envelope().decryptAll(old).forEach(each -> Arrays.fill(each, (byte) 0));
    } catch (QuorumkeepException | PersistenceException e) {
      requireOfRow(e);
      LogFactory.getLog(ReEncryption.class).debug("trying each value of a batch by itself", e);
    }
  }

  private void write(EncryptedColumn column, List<Change> changes, Connection connection)
      throws SQLException {
    if (changes.isEmpty()) {
      return;
    }
    try {
      rewritten += commit(column, changes, connection);
    } catch (SQLException e) {
      if (changes.size() > 1) {
        for (Change change : changes) {
          write(column, List.of(change), connection);
        }
      } else if (String.valueOf(e.getSQLState()).matches("2[23].*|40.*")) {
        // The database's message may quote the value.
        fail(
            column,
            changes.get(0).row(),
            "the database refused the new value with SQLSTATE "
                + e.getSQLState()
                + ": it may be too long, a duplicate, or locked");
      } else {
        throw e;
      }
    }
  }

  /** The old value is in the condition, so a concurrent change is not overwritten. */
  private static long commit(EncryptedColumn column, List<Change> changes, Connection connection)
      throws SQLException {
    String sql =
        String.format(
            Locale.ROOT,
            "update %s set %s = ? where %s = ? and %s",
            column.table(),
            column.column(),
            column.column(),
            ColumnPages.sameKey(column));
    connection.setAutoCommit(false);
    try (PreparedStatement update = connection.prepareStatement(sql)) {
      for (Change change : changes) {
        column.values().bind(update, 1, change.next());
        column.values().bind(update, 2, change.row().stored());
        for (int i = 0; i < change.row().key().size(); i++) {
          update.setObject(i + 3, change.row().key().get(i));
        }
        update.addBatch();
      }
      long changed = Arrays.stream(update.executeBatch()).filter(rows -> rows != 0).count();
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
  private static void requireOfRow(RuntimeException failure) {
    if (failure instanceof QuorumkeepException refused
        && !(refused instanceof QuorumkeepException.InvalidRequest
            || refused instanceof QuorumkeepException.FailedPrecondition
            || refused instanceof QuorumkeepException.NotFound
            || refused instanceof QuorumkeepException.PermissionDenied)) {
      throw refused;
    }
  }

  private void fail(EncryptedColumn column, Row row, RuntimeException failure) {
    requireOfRow(failure);
    fail(column, row, String.valueOf(failure.getMessage()));
  }

  private void fail(EncryptedColumn column, Row row, String reason) {
    if (failed++ < MAX_FAILURES) {
      failures.add(
          new KeyVersionReport.Failure(column.attribute(), List.copyOf(row.key()), reason));
    }
  }
}
