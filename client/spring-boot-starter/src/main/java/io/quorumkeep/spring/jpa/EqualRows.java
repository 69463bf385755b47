// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.hibernate.dialect.PostgreSQLDialect;

/**
 * Keeps unique constraints in force while a searchable column has several forms. Before a
 * transaction writes a value, rows that have it in another form are converted, so the database sees
 * the duplicate. That also lets Hibernate delete an element of a {@code Set} by its value.
 */
final class EqualRows {
  /** All transactions share PostgreSQL's lock table, which has some thousand entries. */
  private static final int MAX_LOCKS = 250;

  private static final String LOCK = "pg_advisory_xact_lock";
  private static final String TRY_LOCK = "pg_try_advisory_xact_lock";

  private final KeyView view;
  private final Set<AttributeCipher> handled = new HashSet<>();
  private int locks;

  EqualRows(KeyView view) {
    this.view = view;
  }

  /** {@link UpdateListener} has done what the next write of this attribute needs. */
  void skipNext(AttributeCipher cipher) {
    handled.add(cipher);
  }

  void skipNone() {
    handled.clear();
  }

  void convert(AttributeCipher cipher, Object value, byte[] written) throws SQLException {
    if (!cipher.allowsLookups()) {
      return;
    }
    view.requireFindable(cipher);
    if (handled.remove(cipher) || !isNeeded(cipher)) {
      return;
    }
    for (EncryptedColumn column : view.unit().columnsOf(cipher)) {
      Set<String> indexed = view.unit().uniqueIndexes().columnsWith(column, view.connection());
      if (column.use() == EncryptedColumn.Use.MATCHED || !indexed.isEmpty()) {
        List<byte[]> forms = cipher.formsOf(value, view);
        List<Object> parameters = new ArrayList<>(List.of(cipher.toJdbc(written)));
        forms.stream()
            .filter(form -> !Arrays.equals(form, written))
            .forEach(form -> parameters.add(cipher.toJdbc(form)));
        if (parameters.size() > 1) {
          // Rows that differ in another column do not conflict, so waiting twice could add a
          // deadlock.
          lock(forms, (locks == 0 || indexed.size() == 1) ? LOCK : TRY_LOCK);
          Sql.update(
              view.connection(),
              column.update("in (?" + ", ?".repeat(parameters.size() - 2) + ")"),
              parameters.toArray());
        }
      }
    }
  }

  /** An update can change the form of an unchanged value, just when its duplicate is inserted. */
  void keep(AttributeCipher cipher, Object value) throws SQLException {
    lock(cipher.formsOf(value, view), (locks == 0 ? LOCK : TRY_LOCK) + "_shared");
  }

  boolean isNeeded(AttributeCipher cipher) throws SQLException {
    return !cipher.hasOneForm(view);
  }

  /** Two transactions that insert one value in different forms would not see each other's row. */
  private void lock(List<byte[]> forms, String function) throws SQLException {
    OptionalInt hash =
        forms.stream().filter(AttributeCipher::isEncrypted).mapToInt(Arrays::hashCode).min();
    if (hash.isPresent()
        && locks < MAX_LOCKS
        && view.unit().dialect() instanceof PostgreSQLDialect) {
      locks++;
      Sql.strings(
          view.connection(),
          "select " + function + "(?, ?)",
          AttributeCipher.PREFIX.hashCode(),
          hash.getAsInt());
    }
  }
}
