// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.state.machine.StateMachineFixture.LogEntry;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.testing.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same log gives the same state: whoever applies it, and however often it begins again. */
class ReplayTest {
  private static final int ENTRIES = 250;

  @Sweep(26)
  void givenHistory_whenReopenedAfterEveryEntry_thenEqualToOneThatNeverWas(long seed) {
    StateMachineFixture steady = new StateMachineFixture();
    StateMachineFixture reopened = new StateMachineFixture();
    for (LogEntry entry : RandomHistory.of(seed, ENTRIES)) {
      steady.apply(entry);
      reopened.apply(entry);
      reopened.reopen();
      assertThat(reopened.machine().facts())
          .as("seed %s, %s", seed, entry.position())
          .isEqualTo(steady.machine().facts());
    }
    assertThat(reopened.digest()).as("seed %s", seed).isEqualTo(steady.digest());
    assertThat(reopened.outcomes).isEqualTo(steady.outcomes);
  }

  @Sweep(26)
  void givenNodesWithOtherCachesAndBatches_whenTheyApplyTheSame_thenEqual(long seed) {
    List<StateMachineFixture> nodes =
        List.of(
            new StateMachineFixture("n1", 70, 1),
            new StateMachineFixture("n2", 71, 1_000),
            new StateMachineFixture("n3", 72, 2),
            new StateMachineFixture("elsewhere", 0, 100));
    for (LogEntry entry : RandomHistory.of(seed, ENTRIES)) {
      nodes.forEach(node -> node.apply(entry));
    }
    assertThat(nodes)
        .as("seed %s", seed)
        .extracting(StateMachineFixture::digest)
        .containsOnly(nodes.get(0).digest());
    assertThat(nodes.get(0).outcomes).isNotEmpty();
    assertThat(nodes.get(3).outcomes).isEmpty();
  }

  @Sweep(26)
  void givenCrashesBetweenEntries_whenReplayedFromWhatIsLeft_thenEqual(long seed) {
    Random random = new Random(seed);
    List<LogEntry> log = RandomHistory.of(seed, ENTRIES);
    StateMachineFixture steady = new StateMachineFixture();
    StateMachineFixture crashing = new StateMachineFixture();
    int at = 0;
    int crashes = 0;
    for (LogEntry entry : log) {
      steady.apply(entry);
      replay(crashing, log.subList(0, ++at));
      assertThat(crashing.machine().facts())
          .as("seed %s, %s", seed, entry.position())
          .isEqualTo(steady.machine().facts());
      if (random.nextInt(20) == 0) {
        crashing.machine().checkpoint(Path.of("/checkpoints/" + at));
      }
      if (random.nextInt(8) == 0) {
        crashing.store.crash(random);
        crashing.reopen();
        crashes++;
      }
    }
    replay(crashing, log);

    assertThat(crashes).isGreaterThan(5);
    assertThat(crashing.digest()).as("seed %s", seed).isEqualTo(steady.digest());
  }

  private static void replay(StateMachineFixture replica, List<LogEntry> log) {
    for (LogEntry entry : log) {
      if (entry.position().compareTo(replica.machine().applied()) > 0) {
        replica.apply(entry);
      }
    }
  }

  @Sweep(26)
  void givenHistory_whenEventsAreReplayed_thenSameKeysVersionsUsesAndGrants(long seed) {
    StateMachineFixture replica = new StateMachineFixture();
    RandomHistory.of(seed, ENTRIES * 2).forEach(replica::apply);

    var unused = EventReplay.check(replica.store);
  }

  @Test
  @Tag("slow")
  void givenHistories_whenGenerated_thenEveryTableHasRows() {
    Map<Table, Integer> rows = new EnumMap<>(Table.class);
    Set<String> decisions = new TreeSet<>();
    for (long seed = 1; seed <= 5; seed++) {
      StateMachineFixture replica = new StateMachineFixture();
      RandomHistory.of(seed, ENTRIES).forEach(replica::apply);
      for (Table table : Table.values()) {
        replica.store.scan(
            table,
            new byte[0],
            (key, value) -> {
              rows.merge(table, 1, Integer::sum);
              return true;
            });
      }
      replica.audit().forEach(record -> decisions.add(record.decision().name()));
    }

    assertThat(rows).containsOnlyKeys(Table.values());
    assertThat(decisions).containsExactly("ALLOWED", "DENIED", "REJECTED");
  }

  @ParameterizedTest
  @ValueSource(longs = {31, 32})
  @Tag("slow")
  void givenOneLog_whenAppliedInFreshProcesses_thenEqual(long seed, @TempDir Path directory)
      throws IOException, InterruptedException {
    List<LogEntry> log = RandomHistory.of(seed, ENTRIES);
    Path history = directory.resolve("history");
    LogFile.write(log, history);
    StateMachineFixture here = new StateMachineFixture();
    log.forEach(here::apply);
    List<String> digests = new ArrayList<>();

    for (int i = 0; i < 2; i++) {
      Path answer = directory.resolve("digest-" + i);
      Process process =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-cp",
                  System.getProperty("java.class.path"),
                  ReplayProcess.class.getName(),
                  history.toString(),
                  answer.toString())
              .inheritIO()
              .start();
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).isZero();
      digests.add(Files.readString(answer));
    }

    assertThat(digests).as("seed %s", seed).containsExactly(here.digest(), here.digest());
  }
}
