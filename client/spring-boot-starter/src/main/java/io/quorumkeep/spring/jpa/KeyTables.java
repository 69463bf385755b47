// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.QuorumkeepException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Finds the key table of each tenant, and has what the transactions of an instance share. */
final class KeyTables {
  private static final int MAX_REMEMBERED = 100_000;
  private static final Duration LEGACY_AGE = Duration.ofSeconds(1);

  private final PersistenceUnit unit;
  private final Map<Location, String> names = new ConcurrentHashMap<>();

  private final Set<Location> written = ConcurrentHashMap.newKeySet();
  private final Map<String, Legacy> legacy = new ConcurrentHashMap<>();
  private volatile String name = "quorumkeep_column_key";
  private volatile @Nullable String qualifiedName;
  private volatile boolean isStarted;
  private volatile boolean hasReadLegacy;

  /** Where a connection leads, as far as that shows without a statement. */
  record Location(@Nullable Object tenant, String url) {
    static Location of(@Nullable Object tenant, Connection connection) throws SQLException {
      return new Location(tenant, String.valueOf(connection.getMetaData().getURL()));
    }

    /** A URL can contain a password. */
    @Override
    public String toString() {
      return tenant == null ? "another data source" : "the tenant " + tenant;
    }
  }

  /** Release 0.4 used the key in the default database for all tenants. */
  record Legacy(Generation generation, boolean isWritten, long readNanos) {}

  KeyTables(PersistenceUnit unit) {
    this.unit = unit;
  }

  void setName(String name) {
    this.name = name;
  }

  /** Takes a connection to the default database. */
  void start(Connection connection) throws SQLException {
    String schema =
        connection.getSchema() == null ? connection.getCatalog() : connection.getSchema();
    if (schema != null && !name.contains(".")) {
      qualifiedName = Sql.quoted(connection, schema) + "." + name;
    }
    isStarted = true;
    for (AttributeCipher cipher : unit.ciphers()) {
      if (cipher.isSearchable() || unit.hasSeveralDatabases()) {
        for (ColumnKey key : cipher.keys()) {
          readLegacy(key.binding(), connection);
        }
      }
    }
    hasReadLegacy = true;
  }

  /**
   * That of the default schema, because tenants can share tables. A tenant that cannot reach it
   * uses its own. Null if it has none.
   */
  @Nullable KeyTable at(Location location, Connection connection) throws SQLException {
    String found = names.get(location);
    if (found == null) {
      if (!isStarted && unit.hasSeveralDatabases()) {
        // A bean can use its entities before the starter has checked them.
        Store.byDefault(unit).run(view -> start(view.connection()));
      }
      String shared = qualifiedName;
      if (shared != null && Sql.mayRead(connection, " from " + shared + " where 1 = 0")) {
        found = shared;
      } else if (Sql.hasTable(connection, name)) {
        found = name;
      } else {
        return null;
      }
      if (names.size() < MAX_REMEMBERED) {
        names.put(location, found);
      }
    }
    return new KeyTable(found, connection);
  }

  /** Release 0.4 created its keys in the default database, so the start has seen them. */
  boolean mayBeLegacy(ColumnKey key) {
    return !hasReadLegacy || legacy.containsKey(key.binding());
  }

  @Nullable Legacy legacy(ColumnKey key) {
    Legacy known = legacy.get(key.binding());
    if (known == null) {
      return null;
    }
    try {
      key.encrypt(known.generation(), new byte[0]);
    } catch (QuorumkeepException e) {
      // It may have been rewrapped. That takes a second connection, so only one caller looks.
      long now = System.nanoTime();
      if (Envelopes.isRefusal(e)
          && now - known.readNanos() > LEGACY_AGE.toNanos()
          && legacy.replace(
              key.binding(), known, new Legacy(known.generation(), known.isWritten(), now))) {
        Store.byDefault(unit).run(view -> readLegacy(key.binding(), view.connection()));
      }
    }
    return legacy.get(key.binding());
  }

  private void readLegacy(String binding, Connection connection) throws SQLException {
    KeyTable table = at(Location.of(null, connection), connection);
    if (table != null) {
      table
          .select(List.of(binding, KeyTable.retired(binding, Generation.LEGACY)), "")
          .forEach((row, ring) -> {
            for (Generation each : ring.generations()) {
              if (each.isLegacy()) {
                boolean isWritten = row.equals(binding) && ring.phase() == KeyRing.Phase.SINGLE;
                legacy.put(binding, new Legacy(each, isWritten, System.nanoTime()));
              }
            }
          });
    }
  }

  void markWritten(Location location) {
    // Tenants that share their connections can be many, and are all in one place.
    Location place =
        location.tenant() != null && Store.tenantConnections(unit) == null
            ? new Location(null, location.url())
            : location;
    if (!written.contains(place) && knowsAllWritten()) {
      written.add(place);
    }
  }

  boolean knowsAllWritten() {
    return written.size() < MAX_REMEMBERED;
  }

  /** Where this instance has written encrypted values. */
  Set<Location> written() {
    return Set.copyOf(written);
  }
}
