// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorumkeep.client.cli.InProcessCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Gives the same files to the command line and to {@code deploy/bin/check-evidence}. */
final class BothVerifiers {
  static final int GOOD = 0;
  static final int REFUSED = 7;

  private static final Path ROOT = Path.of(System.getProperty("basedir", "."), "..");
  private static final Path PYTHON = ROOT.resolve("deploy/target/evidence/venv/bin/python");
  private static final JsonMapper JSON = new JsonMapper();

  private final Path directory;
  private final List<Check> checks = new ArrayList<>();

  /** A kind of evidence, and the words before its file for each verifier. */
  enum Kind {
    CHECKPOINT("audit check-checkpoint", "checkpoint"),
    PROOF("audit check-proof", "proof"),
    TRAIL("audit verify --file", "records"),
    REPORT("report check", "report");

    private final String java;
    private final String python;

    Kind(String java, String python) {
      this.java = java;
      this.python = python;
    }
  }

  private record Check(String name, int exitCode, List<String> java, List<String> python) {}

  BothVerifiers(Path directory) {
    this.directory = directory;
  }

  /** Notes a file for {@link #assertVerdicts}. */
  void expect(int exitCode, String name, Kind kind, byte[] content, List<String> flags)
      throws IOException {
    Path file = Files.write(directory.resolve("evidence-" + checks.size()), content);
    checks.add(
        new Check(name, exitCode, words(kind.java, file, flags), words(kind.python, file, flags)));
  }

  void assertVerdicts() throws IOException, InterruptedException {
    Process script = startScript(List.of(), checks.stream().map(Check::python).toList());
    List<String> wrong = new ArrayList<>();
    try {
      for (Check check : checks) {
        compare("Java", check, InProcessCli.run(Map.of(), directory, check.java()), wrong);
      }
      InProcessCli[] runs = runsOf(script);
      for (int i = 0; i < checks.size(); i++) {
        compare("Python", checks.get(i), runs[i], wrong);
      }
    } finally {
      script.destroyForcibly();
    }
    System.out.println("both verifiers judged " + checks.size() + " files");
    assertThat(checks).isNotEmpty();
    assertThat(wrong).isEmpty();
  }

  /** Runs the script in a Python that has only its standard library. */
  InProcessCli withoutPackages(List<String> words) throws IOException, InterruptedException {
    Process script = startScript(List.of("-S"), List.of(words));
    try {
      return runsOf(script)[0];
    } finally {
      script.destroyForcibly();
    }
  }

  private static void compare(String verifier, Check check, InProcessCli run, List<String> wrong) {
    if (run.exitCode() != check.exitCode()) {
      wrong.add(
          check.name() + ": " + verifier + " exits with " + run.exitCode() + ": " + run.printed());
    }
  }

  private Process startScript(List<String> options, List<List<String>> runs) throws IOException {
    assertThat(PYTHON).as("\"deploy/bin/verify operations\" installs this Python").isExecutable();
    List<String> command = new ArrayList<>(List.of(PYTHON.toString(), "-I"));
    command.addAll(options);
    command.add(
        ROOT.resolve("integration-tests/src/test/resources/evidence/many_runs.py").toString());
    command.add(ROOT.resolve("deploy/bin/check-evidence").toString());
    return new ProcessBuilder(command)
        .redirectInput(
            Files.write(directory.resolve("runs"), JSON.writeValueAsBytes(runs)).toFile())
        .redirectOutput(directory.resolve("results").toFile())
        .redirectError(directory.resolve("errors").toFile())
        .start();
  }

  private InProcessCli[] runsOf(Process script) throws IOException, InterruptedException {
    assertThat(script.waitFor(2, TimeUnit.MINUTES)).as("the script ends").isTrue();
    assertThat(script.exitValue()).as(Files.readString(directory.resolve("errors"))).isZero();
    return JSON.readValue(directory.resolve("results").toFile(), InProcessCli[].class);
  }

  private static List<String> words(String command, Path file, List<String> flags) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.add(file.toString());
    words.addAll(flags);
    return words;
  }
}
