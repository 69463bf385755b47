// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ratis.ScriptedNetwork.Route;
import io.quorumkeep.raft.ratis.storage.ConfigurationFile;
import io.quorumkeep.raft.snapshot.SnapshotDirectory;
import io.quorumkeep.raft.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A voter that has learned of its cluster from a snapshot. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class MinorityTest {
  private static final List<String> THREE = List.of("n1", "n2", "n3");
  private static final List<String> MAJORITY = List.of("n1", "n4", "n5");

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void givenVoterThatMissedTheGrowthToFive_whenItIsCutOffAfterASnapshot_thenTwoElectNobody(
      boolean electionAfterSnapshot) {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 5)) {
      cluster.settle(THREE);
      cluster.crash("n3");
      List.of("n4", "n5").forEach(cluster::start);
      cluster.changeTo(Members.parse("123+45"));
      cluster.settle(cluster.running());
      Stream.of("1234+5", "12345").map(Members::parse).forEach(cluster::changeTo);
      cluster.settle(cluster.running());
      cluster.network().isolate("n2");
      cluster.lead("n4");
      long snapshot = purge(cluster, MAJORITY);
      cluster.write(MAJORITY);
      if (electionAfterSnapshot) {
        cluster.lead(cluster.leads("n1") ? "n4" : "n1");
      }
      OneAppend network = new OneAppend(snapshot);
      cluster.network().apply(network);

      cluster.start("n3");
      cluster.await(
          "the append",
          () -> ElectionState.lastEntry(cluster.node("n3").division()).index() > snapshot);
      network.isSplit = true;
      cluster.network().mend("n2");

      cluster.await(
          "a campaign that only n2 supports",
          () ->
              cluster.node("n3").electionProblem().orElse("").replaceAll("\\D", "").equals("145"));
      cluster.write(MAJORITY);
      assertThat(List.of("n2", "n3")).noneMatch(cluster::leads);
      assertThat(network.chunks)
          .as("what a follower on 0.4 would adopt")
          .filteredOn(InstallSnapshotRequestProto::hasLastRaftConfigurationLogEntryProto)
          .isNotEmpty()
          .allMatch(chunk ->
              chunk.getSnapshotChunk().getDone()
                  && chunk.getLastRaftConfigurationLogEntryProto().getIndex() < snapshot);
      cluster.network().apply(ScriptedNetwork.Rule.NONE);
      cluster.assertSafe(cluster.running());
    }
  }

  @Test
  void givenVotersThatAnOlderBuildTookFromAChunk_whenAMemberSuppliesThem_thenTheNodeCampaigns()
      throws IOException {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      cluster.lead("n1");
      purge(cluster, THREE);
      cluster.crash("n3");
      makeOlder(cluster, "n3");

      cluster.start("n3");

      ByteString id = ByteString.copyFromUtf8(cluster.files().clusterId().toString());
      cluster.await(
          "n3 to vouch for its voters",
          () ->
              cluster
                  .node("n2")
                  .channel()
                  .call(new PeerId("n3"), TermDiscovery.METHOD, id, TestCluster.ATTEMPT)
                  .handle((report, failure) -> failure == null && !report.isEmpty())
                  .join());
      cluster.lead("n3");
      cluster.assertSafe(THREE);
    }
  }

  @Test
  void givenNewestLogWithoutKnownVoters_whenTheLeaderIsLost_thenTheOtherVoterSuppliesThem()
      throws IOException {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      cluster.lead("n1");
      purge(cluster, THREE);
      cluster.network().isolate("n2");
      cluster.settle(List.of("n1", "n3"));
      TestCluster.atOnce(List.of("n1", "n3"), cluster::crash);
      makeOlder(cluster, "n3");

      cluster.start("n3");
      cluster.network().mend("n2");

      cluster.assertSafe(List.of("n2", "n3"));
    }
  }

  /** Leaves the files as 0.4 does after it has installed a snapshot. */
  private static void makeOlder(ScriptedCluster cluster, String node) throws IOException {
    Path group = RatisNode.groupDirectory(cluster.files().settings(node));
    try (Stream<Path> snapshots = Files.list(group.resolve("sm"))) {
      SnapshotDirectory snapshot = new SnapshotDirectory(snapshots.findAny().orElseThrow());
      LogPosition position = snapshot.manifest().position();
      Files.delete(snapshot.path().resolve("manifest"));
      Files.delete(snapshot.path().resolve("configuration"));
      snapshot.seal(cluster.files().clusterId(), position, null, () -> {});
    }
    ConfigurationFile stored = ConfigurationFile.in(group.resolve("current"));
    stored.write(stored.read().toBuilder().clearTerm().build());
  }

  /** Fills some log files, purges them, and returns the snapshots' index. */
  private static long purge(ScriptedCluster cluster, List<String> nodes) {
    for (int i = 0; i < 3; i++) {
      cluster.write(nodes, 40 << 10);
    }
    cluster.settle(nodes);
    nodes.forEach(node -> cluster.node(node).dropHistory(TestCluster.TIMEOUT).join());
    return cluster.files().stateMachine(nodes.get(0)).applied().index();
  }

  /** Lets n3 have the snapshot and one entry, as if that had filled an append. */
  private static final class OneAppend implements ScriptedNetwork.Rule {
    final List<InstallSnapshotRequestProto> chunks = new CopyOnWriteArrayList<>();
    private final long snapshot;
    volatile boolean isSplit;

    OneAppend(long snapshot) {
      this.snapshot = snapshot;
    }

    @Override
    public @Nullable Object request(Route route, Object message) {
      if (isSplit) {
        return MAJORITY.contains(route.caller()) == MAJORITY.contains(route.callee())
            ? message
            : null;
      }
      if (message instanceof InstallSnapshotRequestProto chunk) {
        chunks.add(chunk);
      }
      if (route.callee().equals("n3")
          && !chunks.isEmpty()
          && message instanceof AppendEntriesRequestProto append
          && append.getEntriesCount() > 0) {
        return append.getEntries(0).getIndex() > snapshot + 1
            ? null
            : append.toBuilder().clearEntries().addEntries(append.getEntries(0)).build();
      }
      return message;
    }
  }
}
