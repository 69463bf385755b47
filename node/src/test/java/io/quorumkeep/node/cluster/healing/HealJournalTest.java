// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealJournalTest {
  private static final ReplicaFault FAULT =
      new ReplicaFault(ReplicaFault.Kind.DIVERGED, Instant.EPOCH, "two\nlines");

  @TempDir Path data;

  @Test
  void givenCrashWhileDiscarding_whenRepeated_thenItStaysFencedUntilDoneAndCountsOnce() {
    HealJournal journal = new HealJournal(data);
    var rejoin =
        new HealJournal.Rejoin(FAULT, List.of(new Peer(new PeerId("b"), "[::1]:7444", "", true)));
    Runnable crash =
        () -> {
          throw new IllegalStateException("crash");
        };
    assertThatThrownBy(() -> journal.heal(rejoin, crash)).hasMessage("crash");
    assertThat(new HealJournal(data).fault()).contains(FAULT);

    journal.heal(rejoin, () -> {});

    assertThat(journal.fault()).isEmpty();
    assertThat(journal.rejoin()).contains(rejoin);
    assertThat(journal.history()).containsExactly(Instant.EPOCH);
  }

  @Test
  void givenMalformedFiles_whenRead_thenTheNodeStaysFencedAndCanHeal() throws IOException {
    Files.write(data.resolve("fault"), new byte[] {-1});
    Files.writeString(data.resolve("heal-history"), "?\n" + Instant.EPOCH);
    HealJournal journal = new HealJournal(data);

    assertThat(journal.fault().map(ReplicaFault::kind)).contains(ReplicaFault.Kind.DAMAGED);
    assertThat(journal.history()).containsExactly(Instant.EPOCH);
  }
}
