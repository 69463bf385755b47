// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class HelpTextTest {
  @TempDir Path home;

  @ParameterizedTest
  @ValueSource(strings = {"key create", "key get", "key list", "audit tail", "grant create"})
  void givenCommand_whenHelpIsShown_thenNoWordIsBroken(String name) {
    CommandLine command = QuorumkeepCli.line(each -> true);
    for (String word : name.split(" ", -1)) {
      command = requireNonNull(command.getSubcommands().get(word));
    }
    List<String> texts = new ArrayList<>();
    command.getCommandSpec().args().forEach(each -> texts.addAll(List.of(each.description())));
    texts.addAll(List.of(command.getCommandSpec().usageMessage().footer()));
    CliRun cli = new CliRun(home);

    assertThat(cli.run((name + " --help").split(" ", -1))).isZero();

    assertThat(cli.out().replaceAll("\\s+", " ")).contains(texts);
  }

  @Test
  void givenQuotedExample_whenHelpIsShown_thenItIsOnOneLine() {
    CliRun cli = new CliRun(home);

    assertThat(cli.run("key", "list", "--help")).isZero();

    assertThat(cli.out()).contains("'state = ACTIVE AND labels.team = \"pay\"'");
  }
}
