// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import io.quorumkeep.client.cli.io.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * One run of the command line in this process.
 *
 * @param printed standard output and standard error, as a terminal would show them
 */
public record InProcessCli(int exitCode, String printed) {
  public static InProcessCli run(Map<String, String> environment, Path home, List<String> words) {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(screen, true, StandardCharsets.UTF_8);
    Terminal terminal =
        new Terminal(
            InputStream.nullInputStream(), out, out, false, false, environment, home, true);
    int exitCode = QuorumkeepCli.run(terminal, words.toArray(String[]::new));
    return new InProcessCli(exitCode, screen.toString(StandardCharsets.UTF_8));
  }
}
