// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs every command of docs/operations/operations.md, from the first one to the last. */
@Alone
class OperationsPageIT {
  private static final Path PAGE =
      Path.of(System.getProperty("basedir", "."), "../docs/operations/operations.md");

  private static final String COMMAND = "quorumkeep ";
  private static final String START = "server";
  private static final Set<String> OF_THE_NODE = Set.of("init", "doctor", "debug");

  /** Their values are files that a command makes. */
  private static final Set<String> NEW_FILES = Set.of("--directory", "--out", "--to");

  @TempDir Path directory;

  @Test
  void givenMachines_whenThePageIsFollowed_thenEachCommandDoesWhatItSays() throws IOException {
    List<String> commands =
        Files.readAllLines(PAGE).stream()
            .map(String::strip)
            .filter(line -> line.startsWith(COMMAND))
            .map(line -> line.substring(COMMAND.length()).replace("\"", ""))
            .toList();
    assertThat(commands).anyMatch(command -> command.startsWith(START));

    try (LocalCluster cluster =
        LocalCluster.create(directory.resolve("cluster"), ClusterOptions.threeNodes())) {
      for (String command : commands) {
        run(cluster, command.split(" ", -1));
      }
    }
  }

  private void run(LocalCluster cluster, String... words) throws IOException {
    for (int i = 1; i < words.length; i++) {
      if (words[i - 1].equals("--config")) {
        words[i] = cluster.nodes().get(0).config().toString();
      } else if (NEW_FILES.contains(words[i - 1])) {
        words[i] = directory.resolve(words[i]).toString();
      }
    }
    if (words[0].equals(START)) {
      // Each node is started by just this command.
      cluster.start();
      return;
    }
    CommandRun run =
        OF_THE_NODE.contains(words[0])
            ? CommandRun.ofServer(words)
            : CommandRun.ofClient(cluster, words);
    assertThat(run.exitCode()).as(String.join(" ", words) + "\n" + run.output()).isZero();
  }
}
