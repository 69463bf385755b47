// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apache.commons.logging.LogFactory;
import org.springframework.util.Assert;

/**
 * Re-encrypts and migrates the stored values of an entity, its subclasses, its element collections
 * and their history. This works beside other transactions, on a connection of its own: call it
 * outside of a transaction.
 */
public final class EncryptedColumns {
  private final List<PersistenceUnit> units;
  private final Coverage.Scope scope;

  EncryptedColumns() {
    this(new CopyOnWriteArrayList<>(), Coverage.Scope.DEFAULT);
  }

  private EncryptedColumns(List<PersistenceUnit> units, Coverage.Scope scope) {
    this.units = units;
    this.scope = scope;
  }

  /**
   * Covers the tenants that have a schema or a database of their own, which Hibernate cannot list.
   *
   * @param identifiers of all tenants, as the {@code MultiTenantConnectionProvider} takes them
   */
  public EncryptedColumns forTenants(Collection<?> identifiers) {
    Assert.notEmpty(identifiers, "pass the identifiers of all tenants");
    return new EncryptedColumns(
        units,
        new Coverage.Scope(
            List.copyOf(identifiers),
            scope.sources(),
            scope.exceptedTables(),
            scope.assumesAllRowsVisible()));
  }

  /**
   * Covers the targets of a routing data source, or rows that row-level security hides.
   *
   * @param sources one for each writable database
   */
  public EncryptedColumns forDataSources(Collection<? extends DataSource> sources) {
    Assert.notEmpty(sources, "pass a data source for each writable database");
    return new EncryptedColumns(
        units,
        new Coverage.Scope(
            scope.tenants(),
            List.copyOf(sources),
            scope.exceptedTables(),
            scope.assumesAllRowsVisible()));
  }

  /**
   * Does not look for copies in these unmapped tables. The caller vouches that nothing in them
   * needs the key.
   *
   * @param names each as {@code schema.table}, as in a report
   */
  public EncryptedColumns exceptTables(Collection<String> names) {
    return new EncryptedColumns(
        units,
        new Coverage.Scope(
            scope.tenants(), scope.sources(), Set.copyOf(names), scope.assumesAllRowsVisible()));
  }

  /**
   * For views, and for databases other than PostgreSQL, MySQL and H2. The caller vouches that they
   * hide no row, and that no transaction from before the rotation is open.
   */
  public EncryptedColumns assumingAllRowsVisible() {
    return new EncryptedColumns(
        units, new Coverage.Scope(scope.tenants(), scope.sources(), scope.exceptedTables(), true));
  }

  List<PersistenceUnit> units() {
    return units;
  }

  /** As {@link #reEncrypt(Class, Consumer)}, and logs the progress every 100,000 values. */
  public KeyVersionReport reEncrypt(Class<?> entity) {
    long[] logged = {0};
    return reEncrypt(
        entity,
        report -> {
          if (report.read() - logged[0] >= 100_000) {
            logged[0] = report.read();
            LogFactory.getLog(getClass())
                .info(
                    entity.getName()
                        + ": read "
                        + report.read()
                        + " values, and rewrote "
                        + report.rewritten());
          }
        });
  }

  /**
   * Moves every value to its present declaration and the current key version, and replaces the
   * column keys that an earlier version could open. It commits each batch and skips what is
   * current, so after an interruption just call it again.
   *
   * @param progress is called after each batch
   * @return with the versions as they were counted afterward
   */
  public KeyVersionReport reEncrypt(Class<?> entity, Consumer<KeyVersionReport> progress) {
    return run(entity, new ReEncryption(progress), /* rewrites= */ true);
  }

  /** Authenticates every value, and writes nothing. */
  public KeyVersionReport countByVersion(Class<?> entity) {
    return run(entity, new ReEncryption(report -> {}), /* rewrites= */ false);
  }

  private KeyVersionReport run(Class<?> entity, ReEncryption pass, boolean rewrites) {
    List<PersistenceUnit> having =
        units.stream().filter(unit -> !unit.columnsOf(entity).isEmpty()).toList();
    if (having.isEmpty()) {
      throw new IllegalArgumentException(
          entity.getName() + " is not an entity with encrypted attributes");
    }
    having.forEach(unit -> pass.run(unit, unit.columnsOf(entity), scope, rewrites));
    return pass.report();
  }
}
