// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The launcher prints commands.txt in its help. Regenerate it with -Dquorumkeep.regenerate=true.
 */
class CommandListTest {
  private static final Path FILE = Path.of(System.getProperty("basedir", "."), "commands.txt");

  @Test
  void givenTheLaunchersHelp_whenComparedWithTheCommands_thenItListsEach() throws IOException {
    String expected =
        QuorumkeepCli.line(name -> name.equals("quorumkeep")).getSubcommands().values().stream()
            .distinct()
            .map(each ->
                String.format(
                    Locale.ROOT,
                    "  %-24s %s\n",
                    each.getCommandName(),
                    each.getCommandSpec().usageMessage().description()[0]))
            .collect(Collectors.joining());
    if (Boolean.getBoolean("quorumkeep.regenerate")) {
      Files.writeString(FILE, expected);
    }

    assertThat(Files.readString(FILE)).isEqualTo(expected).contains("  apply ", "  offsite ");
  }
}
