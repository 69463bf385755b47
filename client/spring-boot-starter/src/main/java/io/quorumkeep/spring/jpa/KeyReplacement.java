// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.spring.jpa.KeyRing.Phase;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.commons.logging.LogFactory;

/**
 * Replaces column keys beside running instances. The next generation is announced, then written,
 * and the previous one is retired when no value has it. Before each step, the transactions that may
 * not know of the step before have ended. The key table has the state, so any instance can resume.
 *
 * <p>A retired generation stays in the table, so that no value is lost if it was overlooked.
 */
final class KeyReplacement {
  private final PersistenceUnit unit;
  private final Coverage coverage;
  private final Tally tally;
  private final Map<String, AttributeCipher> ciphers = new LinkedHashMap<>();

  /** The generations that nobody writes any more, each with its successor. */
  private final Set<List<String>> drained = new HashSet<>();

  private interface Step {
    void run(AttributeCipher cipher, KeyTable table, KeyRing ring, KeyView view)
        throws SQLException;
  }

  KeyReplacement(
      PersistenceUnit unit, List<EncryptedColumn> columns, Coverage coverage, Tally tally) {
    this.unit = unit;
    this.coverage = coverage;
    this.tally = tally;
    for (EncryptedColumn column : columns) {
      if (column.values() instanceof AttributeCipher cipher) {
        ciphers.merge(cipher.binding(), cipher, (one, other) -> one.isSearchable() ? one : other);
      }
    }
  }

  /** Rewraps all generations, and has every instance write one that is as new as the version. */
  void begin() {
    // Tenants take their copy of a legacy key before the default database retires it.
    coverage
        .stores()
        .forEach((store, columns) ->
            store.run(view -> {
              for (EncryptedColumn column : columns) {
                if (column.values() instanceof AttributeCipher cipher && cipher.isSearchable()) {
                  view.ringOrCreate(cipher, cipher.key());
                }
              }
              for (AttributeCipher cipher : ciphers.values()) {
                rewrap(cipher, view);
              }
            }));
    eachRing((cipher, table, ring, view) -> {
      if (ring.phase() == Phase.SINGLE
          && isDue(cipher, ring.written())
          && obstacle(cipher, ring).isEmpty()) {
        // If the old key cannot be opened, this fails before anything changes.
        cipher.key().encrypt(ring.written(), new byte[0]);
        table.replace(
            cipher.binding(),
            ring,
            new KeyRing(Phase.NEXT, List.of(ring.written(), cipher.key().generate())));
      }
    });
    Set<List<String>> announced = awaitKnown(Phase.NEXT);
    eachRing((cipher, table, ring, view) -> {
      if (ring.phase() == Phase.NEXT && announced.contains(ring.ids())) {
        table.replace(
            cipher.binding(),
            ring,
            new KeyRing(Phase.PREVIOUS, List.of(ring.other(), ring.written())));
      }
    });
    drained.addAll(awaitKnown(Phase.PREVIOUS));
  }

  private boolean isDue(AttributeCipher cipher, Generation written) {
    return !cipher.writesPlaintext() && (written.isLegacy() || written.isRewrapped());
  }

  private Optional<String> obstacle(AttributeCipher cipher, KeyRing ring) {
    if (unit.columnsOf(cipher).stream()
        .anyMatch(each -> each.use() == EncryptedColumn.Use.REFERENCED)) {
      return Optional.of(
          "An ID or the target of a foreign key cannot be"
              + " rewritten, so use and refer to a generated ID");
    }
    if (ring.written().isLegacy() && !unit.settings().replaceLegacyKeys()) {
      return Optional.of(
          "Once no instance of release 0.4 runs, set quorumkeep.jpa.replace-legacy-keys=true");
    }
    if (ring.written().isLegacy() && cipher.codec().dropsOffset()) {
      return Optional.of(
          "A new key stores its values in UTC. Accept that with @TimeZoneStorage(NORMALIZE_UTC),"
              + " or keep the offsets with a @Convert to their ISO text");
    }
    return coverage.isComplete()
        ? Optional.empty()
        : Optional.of("Close the other gaps of this report");
  }

  private void rewrap(AttributeCipher cipher, KeyView view) throws SQLException {
    KeyTable table = view.table();
    if (table == null) {
      return;
    }
    String current = cipher.envelopes().protectingVersion();
    for (ColumnKey key : cipher.keys()) {
      Map<String, KeyRing> rows = table.selectRetired(key.binding());
      rows.putAll(table.select(List.of(key.binding()), ""));
      for (var row : rows.entrySet()) {
        try {
          table.replace(row.getKey(), row.getValue(), key.rewrap(row.getValue(), current));
        } catch (QuorumkeepException e) {
          if (!Envelopes.isRefusal(e)
              || (cipher.isSearchable() && row.getKey().equals(key.binding()))) {
            throw e;
          }
          // Each value that still needs this generation fails by itself.
          LogFactory.getLog(getClass())
              .warn("cannot rewrap " + row.getKey() + ": " + e.getMessage());
        }
      }
    }
  }

  /** Returns the rings in this phase that every open transaction knows of. */
  private Set<List<String>> awaitKnown(Phase phase) {
    Set<List<String>> known = new HashSet<>();
    eachRing((cipher, table, ring, view) -> {
      if (ring.phase() == phase) {
        known.add(ring.ids());
      }
    });
    if (!known.isEmpty()) {
      OpenTransactions.pause(KeyView.MAX_AGE.multipliedBy(2));
      eachRing((cipher, table, ring, view) -> {
        if (known.contains(ring.ids())) {
          OpenTransactions.awaitReaders(view, table.name())
              .ifPresent(reason -> {
                known.clear();
                tally.gap(cipher.attribute(), reason);
              });
        }
      });
    }
    return known;
  }

  /** {@code isInUse} takes a binding and a generation, and is from a count after {@link #begin}. */
  void retire(BiPredicate<String, String> isInUse) {
    eachRing((cipher, table, ring, view) -> {
      if (coverage.isComplete()
          && drained.contains(ring.ids())
          && !isInUse.test(cipher.binding(), ring.other().id())) {
        table.insert(
            KeyTable.retired(cipher.binding(), ring.other().id()), KeyRing.of(ring.other()));
        table.replace(cipher.binding(), ring, KeyRing.of(ring.written()));
      }
    });
  }

  /** Lists the versions that the keys need, and each key that an unlisted version could open. */
  void report() {
    eachRing((cipher, table, ring, view) -> {
      for (ColumnKey key : cipher.keys()) {
        view.live(key).forEach(each -> tally.needs(each.version(), 0));
      }
      if (ring.phase() != Phase.SINGLE) {
        tally.gap(
            cipher.attribute(), "the replacement of its column key has not ended. Call reEncrypt");
      } else if (ring.written().mayPredateItsVersion() && !cipher.writesPlaintext()) {
        tally.gap(
            cipher.attribute(),
            "an earlier key version may open its column key. "
                + obstacle(cipher, ring).orElse("Call reEncrypt"));
      }
    });
  }

  private void eachRing(Step step) {
    for (Store store : coverage.stores().keySet()) {
      store.run(view -> {
        for (AttributeCipher cipher : ciphers.values()) {
          KeyTable table = cipher.isSearchable() ? view.table() : null;
          KeyRing ring = table == null ? null : table.select(cipher.binding());
          if (table != null && ring != null) {
            step.run(cipher, table, ring, view);
          }
        }
      });
    }
  }
}
