// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.Grant;
import io.quorumkeep.v1.GrantConditions;
import io.quorumkeep.v1.ListGrantsResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrantCommandTest {
  @Test
  void givenExpiredGrant_whenListed_thenOnlyItIsMarked(
      @TempDir Path directory, @TempDir Path home) {
    ListGrantsResponse grants =
        ListGrantsResponse.newBuilder()
            .addGrants(until("grants/over", "2020-01-01T00:00:00Z"))
            .addGrants(until("grants/lasting", "2999-01-01T00:00:00Z"))
            .addGrants(Grant.newBuilder().setName("grants/endless"))
            .build();
    try (FakeCluster cluster = FakeCluster.start(directory, 1)) {
      cluster.onAll("ListGrants", request -> Optional.of(grants));
      CliRun cli = CliRun.of(cluster, home);

      assertThat(cli.run("grant", "list")).as(cli.err()).isZero();

      assertThat(cli.out()).containsPattern("grants/over .* EXPIRED").containsOnlyOnce("EXPIRED");
    }
  }

  private static Grant until(String name, String end) {
    return Grant.newBuilder()
        .setName(name)
        .setConditions(
            GrantConditions.newBuilder().setExpireTime(Times.timestamp(Instant.parse(end))))
        .build();
  }
}
