// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.Main;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.server.setup.NodeSettings;
import io.quorumkeep.node.server.setup.RestoreMarker;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class InterruptedRestoreTest {
  private final NodeConfig config;
  private final Path data;

  InterruptedRestoreTest(@TempDir Path directory) {
    CommandLine init = new CommandLine(new Main()).setOut(new PrintWriter(new StringWriter()));
    assertThat(init.execute("init", "--directory", directory.toString(), "--nodes", "1")).isZero();
    config = ConfigReader.read(directory.resolve("node-1.yaml"), Map.of());
    data = config.dataDirectory();
  }

  @Test
  void givenRestoreThatHasNotFinished_whenTheNodeStarts_thenRefused() throws IOException {
    try (SuccessorDataDirectory restoring = open()) {
      assertThat(restoring.wasInterrupted()).isFalse();
      assertThatThrownBy(() -> NodeSettings.dataDirectory(config))
          .hasMessageContaining("run the same command again");
    }

    assertThat(NodeSettings.dataDirectory(config)).isEmptyDirectory();
  }

  @Test
  void givenKilledRestore_whenRunAgain_thenItsFilesAreDiscarded() throws IOException {
    Path leftover = leaveBehind("partial");

    try (SuccessorDataDirectory restoring = open()) {
      assertThat(restoring.wasInterrupted()).isTrue();
      assertThat(leftover).doesNotExist();
    }
  }

  @Test
  void givenMarkerBesideAnEpochFile_whenRestored_thenNothingIsDeleted() throws IOException {
    Path epoch = leaveBehind("epoch");

    assertThatThrownBy(this::open).hasMessageContaining("is not empty");

    assertThat(epoch).exists();
  }

  private SuccessorDataDirectory open() throws IOException {
    return SuccessorDataDirectory.in(config, new SystemEntropy());
  }

  private Path leaveBehind(String file) throws IOException {
    Files.createFile(Files.createDirectories(data).resolve(RestoreMarker.NAME));
    return Files.createFile(data.resolve(file));
  }
}
