// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.Member;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeCommandTest {
  @TempDir Path directory;
  @TempDir Path home;

  @ParameterizedTest
  @CsvSource({
    "5, 5, No node supports a higher one",
    "6, 5, Level 6 requires the new build on node-2.",
    "6, 0, Level 6 requires the new build on node-2.",
    "6, 6, 'All nodes support 6: ''quorumkeep cluster upgrade finalize'' raises it.'"
  })
  void givenBuildsOfTwoNodes_whenAskedAtLevel5_thenSaysWhatIsLeftToDo(
      int first, int second, String advice) {
    try (FakeCluster cluster = FakeCluster.start(directory, 1)) {
      cluster
          .node(0)
          .answer(
              "GetClusterStatus",
              GetClusterStatusResponse.newBuilder()
                  .setFeatureLevel(5)
                  .addMembers(Member.newBuilder().setNode("node-1").setSupportedFeatureLevel(first))
                  .addMembers(
                      Member.newBuilder().setNode("node-2").setSupportedFeatureLevel(second))
                  .build());
      CliRun cli = CliRun.of(cluster, home);

      assertThat(cli.run("cluster", "upgrade", "status")).isZero();
      assertThat(cli.out()).containsPattern("node-1 +" + first);
      assertThat(cli.err()).contains("The cluster is at feature level 5.", advice);
    }
  }
}
