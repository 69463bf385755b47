// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.QuorumkeepException;
import jakarta.transaction.Synchronization;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.hibernate.LockOptions;
import org.jspecify.annotations.Nullable;

/**
 * The column keys as one transaction sees them. They are read on its own connection, so they belong
 * to the same tenant, replica and restore as its rows.
 */
final class KeyView implements Synchronization {
  /** After this time, the keys are read again before a statement or a commit relies on them. */
  static final Duration MAX_AGE = Duration.ofMillis(500);

  private static final Log LOG = LogFactory.getLog(KeyView.class);

  private final PersistenceUnit unit;

  /** With JTA, Hibernate takes a new handle for each statement. */
  private final Supplier<Connection> connections;

  private final KeyTables.Location location;
  private final Map<String, Optional<KeyRing>> rows = new HashMap<>();
  private final Map<AttributeCipher, Written> written = new LinkedHashMap<>();
  private final EqualRows equalRows = new EqualRows(this);
  private long readNanos = System.nanoTime();
  private boolean hasWritten;
  private boolean hasCreatedKey;
  private boolean hasEnded;

  /** The first generation that the transaction wrote, and the version that was current. */
  private record Written(Generation generation, String version, long nanos) {}

  KeyView(PersistenceUnit unit, @Nullable Object tenant, Supplier<Connection> connections)
      throws SQLException {
    this.unit = unit;
    this.connections = connections;
    this.location = KeyTables.Location.of(tenant, connection());
  }

  PersistenceUnit unit() {
    return unit;
  }

  Connection connection() {
    return connections.get();
  }

  KeyTables.Location location() {
    return location;
  }

  EqualRows equalRows() {
    return equalRows;
  }

  boolean hasEnded() {
    return hasEnded;
  }

  void forget() {
    rows.clear();
    readNanos = System.nanoTime();
  }

  void forgetIfOld() {
    if (isOld(readNanos)) {
      forget();
    }
  }

  /** The first write does not rely on what a lookup has read. */
  void beginWrite() {
    if (!hasWritten) {
      hasWritten = true;
      unit.keyTables().markWritten(location);
      forget();
    }
    forgetIfOld();
  }

  private static boolean isOld(long nanos) {
    return System.nanoTime() - nanos > MAX_AGE.toNanos();
  }

  @Nullable KeyTable table() throws SQLException {
    return unit.keyTables().at(location, connection());
  }

  KeyTable requireTable(AttributeCipher cipher) throws SQLException {
    KeyTable table = table();
    if (table == null) {
      throw cipher.refusal(
          "needs the table quorumkeep_column_key in the database of its values",
          "Create it as in docs/guides/encrypted-columns.md");
    }
    return table;
  }

  private @Nullable KeyRing row(String name) throws SQLException {
    if (!rows.containsKey(name)) {
      KeyTable table = table();
      List<String> names = hasWritten ? unit.bindingsBeside(name) : List.of(name);
      Map<String, KeyRing> found = table == null ? Map.of() : table.select(names, "");
      names.forEach(each -> rows.putIfAbsent(each, Optional.ofNullable(found.get(each))));
    }
    return rows.getOrDefault(name, Optional.empty()).orElse(null);
  }

  /** The generations that a lookup has to find. */
  List<Generation> live(ColumnKey key) throws SQLException {
    KeyRing ring = row(key.binding());
    if (ring != null) {
      return ring.generations();
    }
    KeyTables.Legacy shared = unit.keyTables().legacy(key);
    return shared == null ? List.of() : List.of(shared.generation());
  }

  /** A live or retired generation; null if the database does not have it. */
  @Nullable Generation find(ColumnKey key, String id) throws SQLException {
    for (Generation each : live(key)) {
      if (each.id().equals(id)) {
        return each;
      }
    }
    KeyRing retired = row(KeyTable.retired(key.binding(), id));
    return retired == null ? null : retired.written();
  }

  void requireFindable(AttributeCipher cipher) throws SQLException {
    if (!unit.settings().skipStoredValueCheck()) {
      KeyRing ring = row(cipher.binding());
      unit.checks()
          .runIfDue(
              List.of(location, cipher.binding()),
              ring == null ? List.of("") : ring.ids(),
              isRepeated -> new StoredValueCheck(this).requireFindable(cipher, isRepeated));
    }
  }

  /** A key that is created here commits together with the first values. */
  KeyRing ringOrCreate(AttributeCipher cipher, ColumnKey key) throws SQLException {
    KeyRing ring = row(key.binding());
    if (ring == null) {
      KeyTable table = requireTable(cipher);
      boolean hasLegacyValues =
          new StoredValueCheck(this).requireFindable(cipher).contains(Generation.LEGACY);
      KeyTables.Legacy shared = unit.keyTables().legacy(key);
      Generation first =
          shared != null
                  && (hasLegacyValues
                      || (shared.isWritten() && !unit.settings().replaceLegacyKeys()))
              ? shared.generation()
              : key.generate();
      try {
        ring = table.insert(key.binding(), KeyRing.of(first));
      } catch (SQLException e) {
        throw cipher.refusal(
            "has no column key in this database, and cannot create one: " + e.getMessage(),
            "If another transaction is creating it, repeat"
                + " this one. reEncrypt creates it beforehand");
      }
      rows.put(key.binding(), Optional.of(ring));
      hasCreatedKey = true;
    }
    return ring;
  }

  /** Opening a column key needs only the right to decrypt, so this asks for that to protect. */
  Generation toWrite(AttributeCipher cipher) throws SQLException {
    String version = cipher.key().protectingVersion();
    Generation generation = ringOrCreate(cipher, cipher.key()).written();
    written.putIfAbsent(cipher, new Written(generation, version, readNanos));
    return generation;
  }

  @Override
  public void beforeCompletion() {
    try {
      for (var each : written.entrySet()) {
        requireStillLive(each.getKey(), each.getValue());
        followRotation(each.getKey(), each.getValue());
      }
    } catch (SQLException e) {
      throw Sql.failure(e);
    }
  }

  /**
   * On PostgreSQL, a {@link KeyReplacement} waits for this transaction. Elsewhere a locking read
   * makes it wait, and sees past the snapshot. A rollback to a savepoint can undo a new key.
   */
  private void requireStillLive(AttributeCipher cipher, Written first) throws SQLException {
    boolean isPostgres = Sql.isPostgres(connection());
    if (hasCreatedKey
        || isOld(first.nanos())
        || (!isPostgres
            && connection().getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED)) {
      String lock = isPostgres ? "" : unit.dialect().getReadLockString(LockOptions.WAIT_FOREVER);
      KeyRing ring =
          requireTable(cipher).select(List.of(cipher.binding()), lock).get(cipher.binding());
      if (ring == null || !ring.ids().contains(first.generation().id())) {
        throw cipher.refusal(
            "was written under a column key that has since been replaced or removed",
            "Repeat the transaction");
      }
    }
  }

  /** A value that is written after a rotation should not need the former version. */
  private void followRotation(AttributeCipher cipher, Written first) throws SQLException {
    String wrapping = first.generation().version();
    int number = wrapping.lastIndexOf('/') + 1;
    if (!first.version().startsWith(wrapping.substring(0, number))
        || Integer.parseInt(first.version().substring(number))
            <= Integer.parseInt(wrapping.substring(number))
        || !cipher.key().mayTryRewrap()) {
      return;
    }
    KeyTable table = requireTable(cipher);
    try {
      Sql.inSavepoint(
          connection(),
          () -> {
            KeyRing ring =
                table
                    .select(
                        List.of(cipher.binding()), unit.dialect().getForUpdateSkipLockedString())
                    .get(cipher.binding());
            return ring != null
                && ring.written().equals(first.generation())
                && table.replace(
                    cipher.binding(), ring, cipher.key().rewrap(ring, first.version()));
          });
    } catch (SQLException | QuorumkeepException e) {
      if (e instanceof SQLException failed
          && Sql.hasState(failed, "40.*")
          && !Sql.isPostgres(connection())) {
        // The database has rolled back the whole transaction.
        throw failed;
      }
      cipher.key().postponeRewrap();
      LOG.warn(
          "the column key of " + cipher.binding() + " still needs " + wrapping + "; call reEncrypt",
          e);
    }
  }

  @Override
  public void afterCompletion(int status) {
    hasEnded = true;
  }
}
