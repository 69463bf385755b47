// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import io.quorumkeep.client.cli.io.Terminal;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.tls.TestPki;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs commands as a user would, and keeps what the user would see. */
public final class CliRun {
  private final Path home;
  private final Map<String, String> environment = new HashMap<>();
  private boolean terminal;
  private byte[] input = {};
  private boolean isUtf8 = true;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  public CliRun(Path home) {
    this.home = home;
  }

  /** With an environment that leads to {@code cluster}. */
  public static CliRun of(FakeCluster cluster, Path home) {
    return new CliRun(home)
        .with("QUORUMKEEP_NODES", cluster.addresses())
        .with("QUORUMKEEP_CA", cluster.authority().toString())
        .with("QUORUMKEEP_CERT", cluster.callerCertificate().toString())
        .with("QUORUMKEEP_KEY", TestPki.keyOf(cluster.callerCertificate()).toString())
        .with("QUORUMKEEP_TIMEOUT", "60s");
  }

  public CliRun with(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  public CliRun without(String variable) {
    environment.remove(variable);
    return this;
  }

  /** At a terminal, where somebody types {@code text}. */
  public CliRun atTerminal(String text) {
    terminal = true;
    input = text.getBytes(StandardCharsets.UTF_8);
    return this;
  }

  /** Where Java took the arguments for something else than UTF-8. */
  CliRun inAnotherCharset() {
    isUtf8 = false;
    return this;
  }

  /** With this on standard input, which is no terminal. */
  public CliRun reading(byte[] content) {
    terminal = false;
    input = content;
    return this;
  }

  /**
   * Runs a command as a separate process, for what only the system can do.
   *
   * @param script of bash, in which {@code "$@"} is the command
   * @return all that it printed, and its exit code in the last line
   */
  public String runInShell(String script, String... args) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("bash", "-c", script + "; echo $?", "bash"));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Xmx256m", "-cp"));
    command.add(System.getProperty("java.class.path"));
    command.add(QuorumkeepCli.class.getName());
    command.addAll(List.of(args));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
    Process process = builder.directory(home.toFile()).start();
    process.getOutputStream().close();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return printed;
  }

  public int run(String... args) {
    out.reset();
    err.reset();
    return QuorumkeepCli.run(
        new Terminal(
            new ByteArrayInputStream(input),
            new PrintStream(out, false, StandardCharsets.UTF_8),
            new PrintStream(err, false, StandardCharsets.UTF_8),
            terminal,
            terminal,
            Map.copyOf(environment),
            home,
            isUtf8),
        args);
  }

  public byte[] rawOut() {
    return out.toByteArray();
  }

  public String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  public String err() {
    return err.toString(StandardCharsets.UTF_8);
  }
}
