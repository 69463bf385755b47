// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRetentionTest {
  @TempDir Path current;

  @BeforeEach
  void writeLogFiles() throws IOException {
    for (int first = 0; first < 100; first += 10) {
      Files.write(current.resolve("log_" + first + "-" + (first + 9)), new byte[1000]);
    }
    Files.write(current.resolve("log_inprogress_100"), new byte[1000]);
  }

  @Test
  void givenSnapshot_whenNobodyNeedsTheLog_thenFourFilesOfItStay() throws IOException {
    assertThat(endOfRest(99, 99, 0)).isEqualTo(59);
    assertThat(endOfRest(45, 45, 0)).isEqualTo(39);
    assertThat(endOfRest(8, 8, 0)).isEqualTo(-1);
  }

  @Test
  void givenMemberThatGetsAnOlderSnapshot_whenTheNextIsTaken_thenTheLogBetweenThemStays()
      throws IOException {
    assertThat(endOfRest(99, 39, 100_000)).isEqualTo(29);
    assertThat(endOfRest(99, 45, 100_000)).isEqualTo(39);
  }

  @Test
  void givenMemberThatGetsAnOlderSnapshot_whenTheLogGrowsTooLarge_thenItGoes() throws IOException {
    assertThat(endOfRest(99, 5, 6000)).isEqualTo(39);
  }

  private long endOfRest(long snapshot, long sent, long mostBytes) throws IOException {
    return new LogRetention(current).endOfRest(snapshot, sent, mostBytes);
  }
}
