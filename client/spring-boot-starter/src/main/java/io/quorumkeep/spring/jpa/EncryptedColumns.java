// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.commons.logging.LogFactory;

/**
 * Re-encrypts and migrates the stored values of an entity, its subclasses and its element
 * collections. This works beside other transactions, on a connection of its own: call it outside of
 * a transaction.
 */
public final class EncryptedColumns {
  private final List<PersistenceUnit> units = new CopyOnWriteArrayList<>();

  EncryptedColumns() {}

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
   * Moves every value to the current key version, and encrypts the plaintext of a migration. It
   * commits each batch and skips what is current, so after an interruption just call it again.
   *
   * @param progress is called after each batch
   * @return with the versions as they were counted afterward
   */
  public KeyVersionReport reEncrypt(Class<?> entity, Consumer<KeyVersionReport> progress) {
    ReEncryption pass = new ReEncryption(progress);
    each(
        entity,
        (unit, column) -> unit.withConnection(connection -> pass.rewrite(column, connection)));
    return pass.withVersionsOf(countByVersion(entity));
  }

  /** Reads the header of every value, and decrypts none. */
  public KeyVersionReport countByVersion(Class<?> entity) {
    ReEncryption pass = new ReEncryption(report -> {});
    each(
        entity,
        (unit, column) -> unit.withConnection(connection -> pass.count(column, connection)));
    return pass.report();
  }

  private void each(Class<?> entity, BiConsumer<PersistenceUnit, EncryptedColumn> action) {
    boolean found = false;
    for (PersistenceUnit unit : units) {
      for (EncryptedColumn column : unit.columns()) {
        if (unit.belongsTo(column, entity)) {
          found = true;
          action.accept(unit, column);
        }
      }
    }
    if (!found) {
      throw new IllegalArgumentException(
          entity.getName() + " is not an entity with encrypted attributes");
    }
  }
}
