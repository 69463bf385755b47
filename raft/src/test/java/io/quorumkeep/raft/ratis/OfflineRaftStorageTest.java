// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.StartRefusedException;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.testing.RecordingStateMachine;
import io.quorumkeep.raft.testing.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OfflineRaftStorageTest {
  @TempDir Path directory;

  @Test
  void givenStateOfAnotherCluster_whenFounded_thenItsLogGoesOnFromThereAlsoAfterARestart() {
    RecordingStateMachine old = new RecordingStateMachine();
    old.apply(new LogPosition(7, 1_200), ByteString.copyFromUtf8("of before"));
    try (TestCluster cluster = new TestCluster(directory, 1, LogLimits.DEFAULT)) {
      OfflineRaftStorage.found(cluster.settings("n1"), old);

      cluster.start("n1");
      LogPosition first = cluster.propose("of now");

      assertThat(first.index()).isGreaterThan(1_200);
      assertThat(first.term()).isGreaterThan(7);
      assertThat(cluster.stateMachine("n1").entries())
          .extracting(ByteString::toStringUtf8)
          .containsExactly("of before", "of now");
      cluster.stop("n1");
      cluster.forgetState("n1");
      cluster.start("n1");
      cluster.awaitApplied("n1", first);
      assertThat(cluster.stateMachine("n1").entries()).hasSize(2);
      assertThat(cluster.halts()).isEmpty();
      assertThatThrownBy(() -> OfflineRaftStorage.found(cluster.settings("n1"), old))
          .isInstanceOf(StartRefusedException.class)
          .hasMessageContaining("already");
    }
  }

  @Test
  void givenStoppedMemberWhoseStateIsBehind_whenACopyCatchesUp_thenItHasEveryEntry() {
    try (TestCluster cluster = new TestCluster(directory, 1, TestCluster.snapshotEvery(10))) {
      cluster.start("n1");
      for (int i = 0; i < 25; i++) {
        cluster.propose("entry " + i);
      }
      cluster.stop("n1");
      cluster.start("n1");
      long term = cluster.node(cluster.awaitLeader()).log().status().term();
      cluster.stop("n1");
      RecordingStateMachine copy = new RecordingStateMachine();

      LogPosition last = OfflineRaftStorage.catchUp(cluster.directory("n1"), copy);

      assertThat(last.term()).isEqualTo(term).isGreaterThan(copy.applied().term());
      assertThat(copy.entries()).isEqualTo(cluster.stateMachine("n1").entries()).hasSize(25);
      assertThat(copy.applied()).isEqualTo(cluster.stateMachine("n1").applied());
    }
  }
}
