// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogSegmentInspectorTest {
  @Test
  void givenOpenFileThatWasRecreatedAfterTheListing_whenItIsRead_thenItIsNotDeleted(
      @TempDir Path current) throws IOException {
    Path file = Files.writeString(current.resolve("log_inprogress_2"), "RaftLog1");
    LogSegmentInspector log = LogSegmentInspector.in(current);
    Files.write(file, new byte[0]);

    assertThat(log.at(2)).isNull();

    assertThat(file).exists();
  }
}
