// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.logging.LogFactory;
import org.hibernate.dialect.PostgreSQLDialect;

/**
 * Waits for the transactions that are open now, without blocking any. Only PostgreSQL shows them to
 * an ordinary user. Elsewhere a count reads their values, or {@link Coverage} reports a gap.
 */
final class OpenTransactions {
  private static final Duration MAX_WAIT = Duration.ofMinutes(1);
  private static final Duration POLL = Duration.ofMillis(50);

  private static final String ALL = "select distinct virtualtransaction, pid from pg_locks";

  private static final String ON_TABLE =
      """
      relation = to_regclass(?)
      and database = (select oid from pg_database where datname = current_database())
      """;

  private static final String WITH_SNAPSHOT =
      """
      pid in (select pid from pg_stat_activity where datname = current_database()
      and usesysid is not null and backend_xmin is not null)
      """;

  private OpenTransactions() {}

  /** Those that have read the table, or have a snapshot to read it with. */
  static Optional<String> awaitReaders(KeyView view, String table) throws SQLException {
    return await(view, "(" + ON_TABLE + " or " + WITH_SNAPSHOT + ")", table);
  }

  static Optional<String> awaitWriters(KeyView view, String table) throws SQLException {
    return await(view, ON_TABLE + " and mode = 'RowExclusiveLock'", table);
  }

  /** Returns the reason if some have not ended in time. */
  private static Optional<String> await(KeyView view, String condition, String table)
      throws SQLException {
    if (!(view.unit().dialect() instanceof PostgreSQLDialect)) {
      return Optional.empty();
    }
    long start = System.nanoTime();
    Map<String, String> open = new HashMap<>();
    Sql.list(
            view.connection(),
            ALL + " where pid is distinct from pg_backend_pid() and " + condition,
            row -> Map.entry(row.getString(1), String.valueOf(row.getString(2))),
            table)
        .forEach(each -> open.put(each.getKey(), each.getValue()));
    if (!open.isEmpty()) {
      LogFactory.getLog(EncryptedColumns.class)
          .info("waiting for the transactions of the database processes " + open.values());
    }
    while (!open.isEmpty()) {
      if (System.nanoTime() - start > MAX_WAIT.toNanos()) {
        return Optional.of(
            "the transactions of the database processes "
                + open.values()
                + " are still open after a minute. Call it again once they have ended");
      }
      pause(POLL);
      open.keySet().retainAll(Set.copyOf(Sql.strings(view.connection(), ALL)));
    }
    return Optional.empty();
  }

  static void pause(Duration time) {
    try {
      Thread.sleep(time.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PersistenceException("interrupted while waiting for other transactions", e);
    }
  }
}
