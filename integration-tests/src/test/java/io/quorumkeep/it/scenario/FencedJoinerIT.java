// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.fault.PeerNetwork.Partition;
import io.quorumkeep.node.cluster.healing.HealJournal;
import io.quorumkeep.node.cluster.healing.ReplicaFault;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

class FencedJoinerIT {
  @Test
  void givenNodeThatRaftHasNotAddedYet_whenItIsFenced_thenItHealsAndJoins(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
    try (ProxiedCluster cluster = new ProxiedCluster(directory, ClusterOptions.oneNode(), 1)) {
      cluster.start();
      NodeProcess joiner = cluster.nextSpare();
      HealJournal journal = new HealJournal(joiner.data());
      try (Partition noLog =
          cluster.network().block(flow -> flow.isRequest() && flow.to().equals(joiner))) {
        cluster.add();
        await("the leader calls it").atMost(ProxiedCluster.TIMEOUT).until(noLog::wasHit);
        joiner.kill();
      }
      journal.recordFault(
          new ReplicaFault(ReplicaFault.Kind.DAMAGED, Instant.EPOCH, "a file is corrupt"));

      joiner.start();

      LocalCluster.awaitReady(joiner);
      assertThat(journal.history()).hasSize(1);
      cluster.verify();
    }
  }
}
