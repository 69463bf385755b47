// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.healing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuarantineTest {
  @TempDir Path data;

  @Test
  void givenInterruptedMove_whenRepeated_thenOnlyReplicatedDataHasMoved() throws IOException {
    create(
        "epoch",
        "disk-name",
        "raft/audit",
        "raft/audit.until-7",
        "raft/log/a",
        "quarantine/1/store/b");

    new Quarantine(data).moveIn(fault(1), List.of(data.resolve("raft/audit")));

    assertThat(files())
        .containsExactlyInAnyOrder(
            "epoch",
            "disk-name",
            "raft/audit",
            "raft/audit.until-7",
            "quarantine/1/raft/log/a",
            "quarantine/1/store/b");
  }

  @Test
  void givenSecondFault_whenMoved_thenOnlyItsFilesAreKeptAndOnlyWhileThereIsRoom()
      throws IOException {
    create("store/new", "quarantine/1/store/old");
    Quarantine quarantine = new Quarantine(data);

    quarantine.moveIn(fault(2), List.of());

    quarantine.deleteIfShortOfSpace(2L << 30);
    assertThat(files()).containsExactly("quarantine/2/store/new");
    quarantine.deleteIfShortOfSpace(1L << 30);
    assertThat(files()).isEmpty();
  }

  private static ReplicaFault fault(long millis) {
    return new ReplicaFault(ReplicaFault.Kind.DAMAGED, Instant.ofEpochMilli(millis), "");
  }

  private void create(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(data.resolve(name).getParent());
      Files.writeString(data.resolve(name), name);
    }
  }

  private List<String> files() throws IOException {
    try (Stream<Path> tree = Files.walk(data)) {
      return tree.filter(Files::isRegularFile)
          .map(file -> data.relativize(file).toString())
          .toList();
    }
  }
}
