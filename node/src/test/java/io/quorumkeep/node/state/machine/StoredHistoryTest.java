// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.machine.StateMachineFixture.LogEntry;
import io.quorumkeep.raft.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Applies a log that was stored once, with every kind of command, and compares the state after
 * every 50 entries with what it was then.
 *
 * <p><b>If this fails,</b> the build decides something else than the builds before it did, or
 * writes it in another way. A cluster in which both run would fall apart, and so would a node that
 * applies its own log once more. So do not store the log or the digests again. Give the new rule to
 * a new feature level instead, and keep the old rule for entries of the older levels.
 *
 * <p>Until the first release there are no such clusters, and the data may be recreated:
 *
 * <pre>
 * mvn -pl node test -Dtest=StoredHistoryTest,StorageCodecTest -DargLine=-Dquorumkeep.golden=write
 * </pre>
 */
class StoredHistoryTest {
  private static final Path LOG = Path.of("src/test/resources/golden/history.gz");
  private static final Path DIGESTS = Path.of("src/test/resources/golden/history-digests.txt");
  private static final int ENTRIES = 600;
  private static final int STEP = 50;
  private static final long SEED = 20_260_301;

  @Test
  void givenStoredLog_whenApplied_thenTheStateIsWhatItWas() throws IOException {
    if ("write".equals(System.getProperty("quorumkeep.golden"))) {
      LogFile.write(newLog(), LOG);
      Files.write(DIGESTS, digests(LogFile.read(LOG)));
    }

    assertThat(digests(LogFile.read(LOG)))
        .as("the state after every %d entries: read what to do at the top of this test", STEP)
        .isEqualTo(Files.readAllLines(DIGESTS));
  }

  private static List<String> digests(List<LogEntry> log) {
    StateMachineFixture replica = new StateMachineFixture();
    List<String> digests = new ArrayList<>();
    for (int i = 1; i <= log.size(); i++) {
      replica.apply(log.get(i - 1));
      if (i % STEP == 0 || i == log.size()) {
        digests.add(i + " " + replica.digest());
      }
    }
    return digests;
  }

  /** A random history, and an empty request of every operation, even of those to come. */
  private static List<LogEntry> newLog() {
    List<LogEntry> log = new ArrayList<>(RandomHistory.of(SEED, ENTRIES - 1));
    List<Command> empty = new ArrayList<>();
    for (int operation = 1; operation <= 100; operation++) {
      empty.add(
          new Command(
              new Origin(Requests.ADMIN, ""),
              new RequestId(1, operation),
              operation,
              new CommandBody.Request(operation, new byte[0], Settled.NOTHING)));
    }
    LogPosition last = log.get(log.size() - 1).position();
    log.add(
        new LogEntry(
            new LogPosition(last.term(), last.index() + 1),
            LogCodec.encodeEntry(
                StateMachineFixture.START,
                List.of(LogCodec.encodeBatch(new Batch("n1", 1, 1, empty))))));
    return log;
  }
}
