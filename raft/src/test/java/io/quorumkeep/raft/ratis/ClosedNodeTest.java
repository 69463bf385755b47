// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.testing.TestCluster;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Isolated("pauses this JVM to collect garbage")
class ClosedNodeTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  @TempDir private Path directory;

  @Test
  void givenMembersThatWereConnected_whenTheyAreClosed_thenTheirStateIsCollected() {
    List<WeakReference<Object>> states = new ArrayList<>();
    try (TestCluster cluster = new TestCluster(directory, NODES.size(), LogLimits.DEFAULT)) {
      cluster.startAll();
      cluster.propose("entry");

      cluster.stop(NODES);
      for (String node : NODES) {
        states.add(new WeakReference<>(cluster.stateMachine(node)));
        cluster.forgetState(node);
      }
    }

    await()
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> {
          System.gc();
          assertThat(states).allMatch(state -> state.refersTo(null), "is collected");
        });
  }
}
