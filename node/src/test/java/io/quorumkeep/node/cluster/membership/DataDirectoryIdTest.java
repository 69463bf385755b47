// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.raft.StartRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryIdTest {
  @TempDir Path directory;

  @Test
  void givenEmptyFile_whenRead_thenANameIsDrawnAndKeptUntilTheNodeLeaves() throws IOException {
    Files.createFile(directory.resolve("disk-name"));

    String name = read().toString();

    assertThat(name).hasSize(32).isEqualTo(read().toString());
    assertThat(read().retire()).hasMessageContaining("has left");
    assertThatThrownBy(this::read).isInstanceOf(StartRefusedException.class);
  }

  @Test
  void givenFileCannotBeWritten_whenTheNodeLeaves_thenItStillGetsAReasonToStop()
      throws IOException {
    DataDirectoryId id = read();
    Path file = directory.resolve("disk-name");
    Files.delete(file);
    Files.createDirectories(file.resolve("obstacle"));

    assertThat(id.retire()).hasMessageContainingAll("cannot write " + file, "has left");
  }

  private DataDirectoryId read() {
    return DataDirectoryId.of(directory, new SystemEntropy());
  }
}
