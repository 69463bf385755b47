// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.Account;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.Entry;
import io.quorumkeep.node.domain.history.AccessQuery;
import io.quorumkeep.node.domain.history.HistoricalKey;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.domain.policy.DailyUses;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.domain.policy.KeyUseContext;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.query.history.HistoryCutoff;
import io.quorumkeep.node.state.query.history.HistoryReader;
import io.quorumkeep.node.state.query.history.PointInTime;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.testing.Seeds;
import io.quorumkeep.testing.Sweep;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * The past made again from events is what it was: random histories, applied one command at a time,
 * with a view of the state kept after each.
 */
class PastTest {
  private static final int ENTRIES = 120;
  private static final int MOST_VERSIONS = 4;

  /** A history, and the state after each audit record. */
  private static final class History {
    final StateMachineFixture replica = new StateMachineFixture();
    final NavigableMap<Long, KeyValueStore.View> after = new TreeMap<>();
    final NavigableMap<Instant, KeyValueStore.View> at = new TreeMap<>();

    History(long seed) {
      long number = 0;
      for (StateMachineFixture.LogEntry logged : RandomHistory.of(seed, ENTRIES)) {
        Entry entry = LogCodec.decodeEntry(logged.bytes());
        for (Batch batch : entry.batches()) {
          for (Command command : batch.commands()) {
            number++;
            replica.apply(
                entry.proposedAt(),
                new Batch(batch.node(), batch.incarnation(), number, List.of(command)));
            keep(replica.store.view());
          }
        }
      }
    }

    private void keep(KeyValueStore.View view) {
      ClusterFacts facts = new StateReader(view).cluster();
      after.put(facts.auditHead().sequence(), view);
      at.put(facts.logTime(), view);
    }
  }

  private static HistoryCutoff cut(HistoryReader past, PointInTime moment) {
    HistoryReader.Found found = past.find(moment);
    assertThat(found.complaint()).isEmpty();
    return Objects.requireNonNull(found.cut());
  }

  private static void assertSame(
      String what, HistoryReader past, HistoryCutoff cutoff, StateReader expected) {
    assertThat(past.grants(cutoff).all())
        .as("grants, %s", what)
        .isEqualTo(expected.grants("", GrantSet.MAX_GRANTS));
    for (int number = 0; number < 6; number++) {
      KeyName name = new KeyName("ns" + number % 2, "key-" + number);
      Key whole = expected.key(name);
      Key key = whole == null ? null : whole.withoutCoverage();
      for (int wanted = 0; wanted <= MOST_VERSIONS; wanted++) {
        int version = wanted == 0 && key != null ? key.currentVersion() : wanted;
        HistoricalKey then = past.key(name, wanted, cutoff);

        assertThat(then.key()).as("%s, %s", name, what).isEqualTo(key);
        assertThat(then.version())
            .as("%s version %s, %s", name, wanted, what)
            .isEqualTo(
                sameMaterial(
                    version == 0 ? null : expected.version(name, version), then.version()));
      }
    }
  }

  /** An erasure wraps material again, and that is no event of the key. */
  private static @Nullable KeyVersion sameMaterial(
      @Nullable KeyVersion expected, @Nullable KeyVersion then) {
    if (expected == null || then == null) {
      return expected;
    }
    WrappedMaterial material = then.material();
    return material == null || expected.material() == null
        ? expected
        : expected.withMaterial(material);
  }

  @Sweep
  void givenHistory_whenAskedForAnySequence_thenTheStateWasThat(long seed) {
    History history = new History(seed);
    HistoryReader past = new HistoryReader(history.replica.store);

    assertThat(history.after).hasSizeGreaterThan(200);
    history.after.forEach((sequence, view) -> {
      HistoryCutoff cutoff = cut(past, new PointInTime.AtSequence(sequence));
      assertSame("sequence " + sequence, past, cutoff, new StateReader(view));
    });
  }

  @Sweep
  void givenHistory_whenAskedForAnyTime_thenTheStateWasThatOfTheLastRecordNotAfterIt(long seed) {
    History history = new History(seed);
    HistoryReader past = new HistoryReader(history.replica.store);
    Instant end = new StateReader(history.replica.store).cluster().logTime();

    history.at.forEach((time, view) -> {
      for (Instant asked : List.of(time, time.plusMillis(1))) {
        KeyValueStore.View last = history.at.floorEntry(asked).getValue();
        if (!asked.isAfter(end)) {
          HistoryCutoff cutoff = cut(past, new PointInTime.AtTime(asked));
          assertSame("time " + asked, past, cutoff, new StateReader(last));
        }
      }
    });
    assertThat(past.find(new PointInTime.AtTime(end.plusMillis(1))).complaint())
        .contains("in the future");
    assertThat(past.find(new PointInTime.AtSequence(history.after.lastKey() + 1)).complaint())
        .contains("ends with record " + history.after.lastKey());
    assertThat(
            past.key(
                new KeyName("ns0", "key-0"), 0, cut(past, new PointInTime.AtTime(Instant.EPOCH))))
        .isEqualTo(HistoricalKey.beforeAll(0));
  }

  @Test
  void givenUsesOnRecord_whenAskedWhetherTheyWereAllowed_thenAsWasDecided() {
    Map<Permission, Set<String>> seen = new EnumMap<>(Permission.class);
    LongStream.range(Seeds.first(), Seeds.first() + 8)
        .forEach(seed -> assertDecisionsAgain(seed, seen));

    for (Permission release : List.of(Permission.RETRIEVE_KEY, Permission.RETRIEVE_KEY_VERSION)) {
      assertThat(seen.get(release)).contains("", "PERMISSION_DENIED", "KEY_STATE_FORBIDS");
    }
  }

  private static void assertDecisionsAgain(long seed, Map<Permission, Set<String>> seen) {
    History history = new History(seed);
    HistoryReader past = new HistoryReader(history.replica.store);
    for (AuditRecord record : history.replica.audit()) {
      if (!record.operation().startsWith("RETRIEVE_KEY")
          || record.reason().equals("REQUEST_ID_REUSED")
          || record.reason().equals("USAGE_BUDGET_EXHAUSTED")) {
        continue;
      }
      Permission permission = Permission.valueOf(record.operation());
      AccessQuery access =
          new AccessQuery(
              new Principal(record.principal()),
              Account.NONE,
              permission,
              record.resource(),
              record.source(),
              new KeyUseContext(1, (field, effect) -> false, grant -> DailyUses.NONE));
      HistoryCutoff cutoff = cut(past, new PointInTime.AtSequence(record.sequence()));
      Rejection rejection =
          access.evaluate(
              past.grants(cutoff),
              past.key(KeyName.parse(record.resource()), record.version(), cutoff),
              cutoff.time());

      assertThat(rejection == null ? "" : rejection.reason().name())
          .as("seed %s, %s", seed, record)
          .isEqualTo(record.reason());
      seen.computeIfAbsent(permission, any -> new TreeSet<>()).add(record.reason());
    }
  }
}
