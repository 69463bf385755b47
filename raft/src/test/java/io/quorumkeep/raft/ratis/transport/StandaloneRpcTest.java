// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.ratis.RatisNode;
import io.quorumkeep.raft.testing.RecordingStateMachine;
import io.quorumkeep.raft.testing.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StandaloneRpcTest {
  @TempDir Path directory;

  @Test
  @Tag("slow")
  void givenItsPeerPortIsTaken_whenAStandaloneMemberStarts_thenItLeadsAndCommits()
      throws IOException {
    try (TestCluster cluster = new TestCluster(directory, 1, LogLimits.DEFAULT)) {
      RaftSettings settings = cluster.settings("n1").asStandalone();
      RecordingStateMachine machine = cluster.stateMachine("n1");
      try (var taken = new ServerSocket(settings.port(), 1, InetAddress.getLoopbackAddress());
          RaftNode node =
              RatisNode.start(settings, machine, Map.of(), cluster.recordingHaltPolicy("n1"))) {
        assertThat(taken.isBound()).isTrue();
        await().until(() -> node.log().status().isLeader());

        LogPosition position = node.log().propose(ByteString.copyFromUtf8("entry")).join();

        assertThat(machine.applied()).isEqualTo(position);
      }
    }
  }

  @Test
  void givenOtherMembers_whenMadeStandalone_thenRefused() {
    try (TestCluster cluster = new TestCluster(directory, 2, LogLimits.DEFAULT)) {
      assertThatThrownBy(cluster.settings("n1")::asStandalone)
          .hasMessageContaining("the only initial peer");
    }
  }
}
