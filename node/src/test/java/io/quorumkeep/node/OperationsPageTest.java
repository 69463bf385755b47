// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * The commands in docs/operations/operations.md that run on the machine of a node exist, with their
 * flags.
 */
class OperationsPageTest {
  private static final Path PAGE =
      Path.of(System.getProperty("basedir", "."), "../docs/operations/operations.md");

  @Test
  void givenThePage_whenItsCommandsAreParsed_thenEachExists() throws IOException {
    List<String> commands =
        Files.readAllLines(PAGE).stream()
            .map(String::strip)
            .filter(line -> line.matches("quorumkeep (server|init|doctor|debug) .*"))
            .map(line -> line.substring("quorumkeep ".length()))
            .toList();

    assertThat(commands).hasSizeGreaterThan(1);
    for (String command : commands) {
      CommandLine.ParseResult given = new CommandLine(new Main()).parseArgs(command.split(" ", -1));
      assertThat(given.hasSubcommand()).as(command).isTrue();
    }
  }
}
