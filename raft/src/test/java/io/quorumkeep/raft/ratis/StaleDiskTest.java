// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.CommitEvidence;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.testing.RecordingStateMachine;
import io.quorumkeep.raft.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** n1 and n3 commit an entry. Then n3 gets an old copy of its disk, and starts with n2. */
@Tag("slow")
class StaleDiskTest {
  private static final ByteString REVOCATION = ByteString.copyFromUtf8("revocation");
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  @TempDir Path directory;
  private TestCluster cluster;

  @BeforeEach
  void copyTheDiskOfN3() throws IOException {
    cluster = new TestCluster(directory, 3, LogLimits.DEFAULT);
    commit("yesterday", NODES);
    cluster.stop(NODES);
    Path disk = cluster.directory("n3");
    try (Stream<Path> files = Files.walk(disk)) {
      for (Path file : files.toList()) {
        Files.copy(file, directory.resolve("copy").resolve(disk.relativize(file)));
      }
    }
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void givenPeerThatSawItFurther_whenAnOldDiskStarts_thenNoLeaderUntilTheThirdReturns()
      throws IOException {
    LogPosition seen = commit("seen by n2", NODES);
    Awaitility.await()
        .until(() ->
            ((RatisNode) cluster.node("n2"))
                .division().getCommitInfos().stream()
                    .allMatch(commit -> commit.getCommitIndex() >= seen.index()));
    cluster.stop(NODES);
    loseTheRevocation();

    cluster.start("n2");
    cluster.start("n3");

    assertWaitsForN1("n2 saw it reach entry");
  }

  @Test
  void givenOutsideEvidence_whenTwoLackAnEntry_thenNoLeaderUntilTheThirdReturns()
      throws IOException {
    loseTheRevocation();
    CommitEvidence witness =
        tail ->
            CompletableFuture.completedFuture(
                tail.anyMatch(REVOCATION::equals) ? Optional.empty() : Optional.of("a witness"));

    cluster.start("n2", witness);
    cluster.start("n3", witness);

    assertWaitsForN1("a witness");
  }

  @Test
  void givenTwoThatCouldNotKnow_whenTheThirdReturns_thenItKeepsItsEntriesAndStaysStopped()
      throws IOException {
    loseTheRevocation();
    commit("fork", List.of("n2", "n3"));
    cluster.propose("longer than the log of n1");
    cluster.node(cluster.awaitLeader()).dropHistory(TestCluster.TIMEOUT).join();

    cluster.start("n1");

    Awaitility.await().until(() -> !cluster.halts().isEmpty());
    assertThat(cluster.halts()).containsExactly("n1 following the leader");
    cluster.stop(NODES);
    assertThatThrownBy(() -> cluster.start("n1"))
        .isInstanceOfSatisfying(
            ReplicaFaultException.class,
            fault ->
                assertThat(fault.kind()).isEqualTo(ReplicaFaultException.Kind.HOLDS_LOST_ENTRIES));
    RecordingStateMachine recovered = new RecordingStateMachine();
    OfflineRaftStorage.catchUp(cluster.directory("n1"), recovered);
    assertThat(recovered.entries()).last().isEqualTo(REVOCATION);
  }

  private LogPosition commit(String entry, List<String> nodes) {
    nodes.forEach(cluster::start);
    LogPosition position = cluster.propose(entry);
    nodes.forEach(node -> cluster.awaitApplied(node, position));
    nodes.forEach(this::awaitVote);
    return position;
  }

  private void awaitVote(String node) {
    Awaitility.await().until(() -> Files.notExists(cluster.directory(node).resolve("new-disk")));
  }

  private void loseTheRevocation() throws IOException {
    commit(REVOCATION.toStringUtf8(), List.of("n1", "n3"));
    cluster.stop(NODES);
    Files.move(cluster.directory("n3"), directory.resolve("lost"));
    Files.move(directory.resolve("copy"), cluster.directory("n3"));
    cluster.forgetState("n3");
  }

  private void assertWaitsForN1(String reason) {
    Awaitility.await()
        .during(Duration.ofMillis(1500))
        .until(() ->
            cluster.node("n3").electionProblem().orElse("").contains(reason)
                && cluster.node("n2").log().status().leader() == null);
    cluster.awaitApplied("n3", commit("today", List.of("n1")));
    awaitVote("n3");
    assertThat(cluster.stateMachine("n3").entries()).contains(REVOCATION);
    assertThat(cluster.halts()).isEmpty();
  }
}
