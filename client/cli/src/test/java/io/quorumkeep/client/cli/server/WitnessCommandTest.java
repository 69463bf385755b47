// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.cli.CliRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class WitnessCommandTest {
  @TempDir Path home;

  @Test
  @Tag("tools")
  void givenWitnessAsAProcess_whenASecondStarts_thenOnlyItsKeyCanBeHad() throws Exception {
    Files.createFile(home.resolve("trust"));
    // The first line of the witness is its key, and the second says that it listens.
    String script =
        """
        coproc W { exec "$@" 2>&1; }
        trap "kill $W_PID" EXIT
        read -r key <&"${W[0]}"; read -r where <&"${W[0]}"
        echo "$where"
        [ "$("$@" --print-key)" = "$key" ] && echo "the same key"
        "$@"\
        """;

    String printed =
        new CliRun(home)
            .runInShell(
                script, "witness", "--directory=w", "--trust=trust", "--listen=127.0.0.1:0");

    assertThat(printed)
        .contains("listens on http://127.0.0.1:", "the same key", "another witness is using")
        .endsWith("\n1\n");
  }

  @Test
  void givenWrongFlags_whenStarted_thenItSaysWhatToDo() throws IOException {
    String trust = "--trust=" + Files.createFile(home.resolve("trust"));
    CliRun cli = new CliRun(home);
    Map.of(
            "--listen=7447", "such as 127.0.0.1:7447",
            "--listen=127.0.0.1:70000", "such as 127.0.0.1:7447",
            "--tls-cert=a.pem", "both --tls-cert and --tls-key",
            "--lock-for=30d", "both --bucket and --lock-for",
            "--name=two words", "without spaces")
        .forEach((flag, advice) -> {
          assertThat(cli.run("witness", "--directory=" + home, trust, flag)).isEqualTo(1);
          assertThat(cli.err()).contains(advice);
        });
    assertThat(cli.run("witness", "--directory=" + home, trust + "-typo")).isEqualTo(1);
    assertThat(cli.err()).contains("trust-typo: no such file");
  }
}
