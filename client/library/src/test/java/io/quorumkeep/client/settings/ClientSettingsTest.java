// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepClientBuilder;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.GetNodeStatusResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class ClientSettingsTest {
  @TempDir Path home;

  private Path directory;

  @BeforeEach
  void writeSettings() throws IOException {
    directory = Files.createDirectories(home.resolve(".config/quorumkeep"));
    Files.writeString(
        directory.resolve("client.env"),
        """
        QUORUMKEEP_CA=ca.crt
        QUORUMKEEP_CERT=caller.crt
        QUORUMKEEP_KEY=caller.key
        QUORUMKEEP_TIMEOUT=never
        """);
  }

  private QuorumkeepClientBuilder builder(Map<String, String> environment) {
    return ClientSettings.load(environment, home, Optional.empty()).builder();
  }

  @Test
  void givenFileAndVariables_whenBuilt_thenVariablesWinAndPathsAreRelativeToTheFile() {
    try (FakeCluster cluster = FakeCluster.start(directory, 1);
        QuorumkeepClient client =
            builder(Map.of("QUORUMKEEP_NODES", cluster.addresses(), "QUORUMKEEP_TIMEOUT", "30s"))
                .build()) {
      cluster.node(0).answer("GetNodeStatus", GetNodeStatusResponse.getDefaultInstance());

      assertThat(client.health().isUp()).isTrue();
    }
  }

  @Test
  void givenWrongSettings_whenBuilt_thenEachIsNamed() {
    assertThatThrownBy(() -> builder(Map.of()))
        .hasMessageContainingAll("QUORUMKEEP_NODES is missing", directory.toString());
    assertThatThrownBy(() -> builder(Map.of("QUORUMKEEP_NODES", "127.0.0.1")))
        .hasMessageContaining("not a duration: \"never\"");
    assertThatThrownBy(
            () -> builder(Map.of("QUORUMKEEP_NODES", "127.0.0.1", "QUORUMKEEP_TOKEN_FILE", "t")))
        .hasMessageContaining("either QUORUMKEEP_TOKEN_FILE or QUORUMKEEP_CERT");
  }
}
