// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.crypto.bc.CertificateDirectory;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigWriterTest {
  private static final NodeConfig.Cluster CLUSTER =
      new NodeConfig.Cluster("demo", "quorumkeep.local");
  private static final HostAndPort OPERATIONS = new HostAndPort("127.0.0.1", 7446);
  private static final List<NodeConfig.Member> MEMBERS =
      List.of(
          new NodeConfig.Member(
              "node-1", new HostAndPort("127.0.0.1", 7444), new HostAndPort("::1", 7443)),
          new NodeConfig.Member(
              "node-2", new HostAndPort("127.0.0.1", 7454), new HostAndPort("::1", 7453)));

  @TempDir Path directory;

  @Test
  void givenNewCluster_whenItsFilesAreWritten_thenTheReaderAcceptsThem() throws IOException {
    CertificateDirectory pki =
        new CertificateDirectory(
            directory.resolve("pki"),
            new DevelopmentPki(Clock.systemUTC(), Duration.ofDays(2), Duration.ofDays(1)));
    pki.createCas(CLUSTER.trustDomain());
    pki.addNode("node-1");
    pki.createRecoveryKey();
    Files.createFile(directory.resolve("passphrase"));

    writer(ConfigWriter.Protection.PASSPHRASE).write("node-1", OPERATIONS);
    NodeConfig config = ConfigReader.read(directory.resolve("node-1.yaml"), Map.of());

    assertThat(config.node()).isEqualTo("node-1");
    assertThat(config.cluster()).isEqualTo(CLUSTER);
    assertThat(config.members()).isEqualTo(MEMBERS);
    assertThat(config.dataDirectory()).isEqualTo(directory.resolve("data/node-1"));
    assertThat(config.operations().listen()).isEqualTo(OPERATIONS);
    assertThat(config.bootstrap().admin()).isEqualTo("spiffe://quorumkeep.local/admin");
    assertThat(config.archive().recipients())
        .containsExactly(directory.resolve("pki/recovery.pem"));
  }

  @Test
  void givenExistingFile_whenWritten_thenRefusedAndUnchanged() throws IOException {
    Path file = Files.writeString(directory.resolve("node-1.yaml"), "mine");

    ConfigWriter writer = writer(ConfigWriter.Protection.PASSPHRASE);
    assertThatThrownBy(() -> writer.write("node-1", OPERATIONS))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("node-1.yaml");
    assertThat(file).hasContent("mine");
  }

  private ConfigWriter writer(ConfigWriter.Protection protection) {
    return new ConfigWriter(directory, CLUSTER, MEMBERS, protection);
  }
}
