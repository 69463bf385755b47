// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.node.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** Runs commands on samples in this process, and asserts that they succeed. */
final class SampleCommands {
  private SampleCommands() {}

  /** Runs a client command that needs no cluster, or that is told where it is. */
  static void client(Path home, String... words) {
    InProcessCli run = InProcessCli.run(Map.of(), home, List.of(words));
    assertThat(run.exitCode()).as("%s: %s", List.of(words), run.printed()).isZero();
  }

  /** Runs a command of the server's side. Its standard output may have shares, so it is dropped. */
  static void server(String... words) {
    StringWriter errors = new StringWriter();
    int exitCode =
        new CommandLine(new Main())
            .setOut(new PrintWriter(Writer.nullWriter()))
            .setErr(new PrintWriter(errors, true))
            .execute(words);
    assertThat(exitCode).as("%s: %s", List.of(words), errors).isZero();
  }
}
