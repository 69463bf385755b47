// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.it.scenario.Alone;
import io.quorumkeep.it.scenario.ReusedJvms;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * The floods of calls of {@code bench flood}, for a few seconds each. Latency, and floods of
 * connections, which need warm nodes, are left to that command.
 */
@Alone
class FloodIT {
  @Test
  void givenACallerThatFloodsTheLeader_whenAnotherAsksAllNodes_thenItLosesNoCall(
      @TempDir Path directory) throws InterruptedException {
    FloodBench bench = new FloodBench();
    new CommandLine(bench).parseArgs("--warmup", "4", "--seconds", "4");

    try (LocalCluster cluster =
        ReusedJvms.cluster(directory, ClusterOptions.threeNodes()).openHttp().start()) {
      assertThat(bench.run(cluster, Flood.Kind.STREAMS, Flood.Kind.BATCHES, Flood.Kind.HTTP))
          .hasSize(6)
          .allMatch(seen -> seen.lost() == 0);
    }
  }
}
