// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code deploy/bin/verify} runs jobs, and when it says that they have passed. */
@Tag("tools")
class VerifyTest {
  private static final String WRITE_REPORT =
      "until [ \"$1\" = --reports-dir ]; do shift; done;"
          + " mkdir -p $2; touch $2/TEST-junit-jupiter.xml";

  @TempDir private Path home;
  private LauncherSandbox machine;

  @BeforeEach
  void setUp() throws IOException {
    machine = new LauncherSandbox(home);
    machine.build();
    machine.java("jvm/21", "21.0.1", "java", "javac");
    machine.program("mvn", "echo Java version: 21.0.1");
  }

  @Test
  void givenOnlyJdkAndMaven_whenTheFirstTierRuns_thenItPassesAndPrintsItsCost() throws Exception {
    LauncherSandbox.Run run = verify();

    assertThat(run.exitCode()).as(run.output()).isZero();
    assertThat(run.output()).containsPattern("verify: ok.* of CPU time and [0-9]+ JVM starts");
    assertThat(machine.calls()).anyMatch(call -> call.matches("mvn .* verify"));
  }

  @Test
  void givenFailingTest_whenTheFirstTierRuns_thenItFails() throws Exception {
    machine.program("mvn", "echo Java version: 21.0.1; exit 1");

    LauncherSandbox.Run run = verify();

    assertThat(run.exitCode()).isOne();
    assertThat(run.output()).contains("0 passed, 1 failed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nothing",
        "job lint siem",
        "ci --short",
        "unit --go",
        "faults -o",
        "one",
        "release x"
      })
  void givenWrongArguments_whenRun_thenNothingStarts(String arguments) throws Exception {
    machine.file("pom.xml", "");

    assertThat(verify(arguments).exitCode()).isOne();
    assertThat(machine.calls()).isEmpty();
  }

  @Test
  void givenFailedJob_whenTheReleaseResumes_thenOnlyItRunsAgainWithTheSameSeed() throws Exception {
    releaseOfTwoJobs("[ $1 = b ]");
    assertThat(verify("release").exitCode()).isOne();
    assertThat(verify("release", "--status").output())
        .containsPattern("NOT passed +step a")
        .contains("passed on 11111111  step b");

    machine.program("step", "");
    LauncherSandbox.Run resumed = verify("release");

    assertThat(resumed.exitCode()).as(resumed.output()).isZero();
    assertThat(steps()).hasSize(3).last().isEqualTo(steps().get(0));
    assertThat(steps()).allMatch(call -> call.contains("sweep=100 -Dquorumkeep.seed="));
    assertThat(verify("release", "--status").exitCode()).isZero();
  }

  @Test
  void givenChosenJob_whenItPasses_thenOnlyItCountsForTheRelease() throws Exception {
    releaseOfTwoJobs("");

    LauncherSandbox.Run misspelled = machine.run(Map.of(), "verify", "release", "step a", "step");
    LauncherSandbox.Run chosen = machine.run(Map.of(), "verify", "release", "step b");

    assertThat(misspelled.output()).contains("there is no job \"step\"");
    assertThat(chosen.exitCode()).as(chosen.output()).isZero();
    assertThat(chosen.output()).contains("NOT run: the other jobs");
    assertThat(steps()).singleElement().asString().contains("step b", "sweep=100");
    assertThat(verify("release --status").output())
        .contains("passed on 11111111  step b", "1 of 2 jobs");
  }

  @Test
  void givenNoFilesOfThisCommit_whenAJobWouldTestThem_thenItFails() throws Exception {
    releaseOfTwoJobs("");
    machine.file(
        "deploy/bin/parts.sh",
        """
        plan_release() { plan_jobs release build "tool release" "tool release-check"; }
        need_programs_of() { :; }
        deploy/bin/release() { :; }
        deploy/bin/release-check() { :; }
        """);

    assertThat(machine.run(Map.of(), "verify", "release", "tool release-check").output())
        .contains("must pass on this commit first", "0 passed, 1 failed");
    assertThat(verify("release").output()).contains("2 passed, 0 failed");
  }

  @Test
  void givenPassedRelease_whenTheCommitChanges_thenNoResultCounts() throws Exception {
    releaseOfTwoJobs("");
    verify("release");

    machine.program("git", "case $* in *rev-parse*) echo 22222222 ;; esac");
    LauncherSandbox.Run status = verify("release", "--status");
    verify("release");

    assertThat(status.exitCode()).isOne();
    assertThat(status.output()).contains("step a (last passed on 11111111)", "0 of 2 jobs");
    assertThat(steps()).hasSize(4);
  }

  @Test
  void givenEditDuringARelease_whenTheJobPasses_thenItDoesNotCount() throws Exception {
    releaseOfTwoJobs("echo ' M pom.xml' >~/edits");

    assertThat(verify("release").output()).contains("the checkout changed");
    assertThat(verify("release").output()).contains("commit or stash");
    assertThat(verify("release", "--status").output()).contains("0 of 2 jobs");
  }

  @Test
  void givenJobThatPassedBefore_whenItIsKilled_thenItHasFailed() throws Exception {
    assertThat(verify().exitCode()).isZero();
    machine.program("mvn", "echo Java version: 21.0.1; [ $1 = -v ] || kill -KILL 0");

    assertThat(verify().output()).contains("0 passed, 1 failed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"slow", "tools", "sweep"})
  void givenModuleWithATag_whenItsPartRuns_thenThoseTestsRun(String tag) throws Exception {
    builtModules(tag, WRITE_REPORT);

    LauncherSandbox.Run run = verify("unit");

    assertThat(run.exitCode()).as(run.output()).isZero();
    assertThat(run.output()).contains("NOT run: the published test vectors");
    assertThat(machine.calls())
        .anyMatch(call -> call.matches(".*basedir=\\S*/node .*--include-tag \\S*" + tag + ".*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {WRITE_REPORT + "; exit 1", WRITE_REPORT + "; exit 2", "exit 0"})
  void givenTestsThatFailOrEndEarly_whenTheyRun_thenTheJobFails(String java) throws Exception {
    builtModules("slow", java);

    assertThat(verify("job slow_tests node").output()).contains("0 passed, 1 failed");
  }

  @Test
  void givenGroupsOfScenarios_whenAReleaseIsPlanned_thenEachHasAJob() throws Exception {
    builtModules("slow", WRITE_REPORT);
    machine.program("git", "echo 11111111");
    List<String> groups =
        Pattern.compile("(?m)^ +([a-z |]+)\\) run_scenarios")
            .matcher(Files.readString(Path.of("bin/checks.sh")))
            .results()
            .flatMap(labels -> Stream.of(labels.group(1).split(" \\| ", -1)))
            .map(group -> "scenarios " + group + "\n")
            .toList();

    assertThat(groups).contains("scenarios other\n");
    assertThat(verify("release --status").output()).contains(groups);
  }

  @ParameterizedTest
  @ValueSource(strings = {"touch node/src/test/resources/a", "rm node/src/test/java/io/B.java"})
  void givenEditDuringTheFirstTier_whenAJobFollows_thenItBuildsAgain(String edit) throws Exception {
    machine.file("node/src/test/resources/a", "");
    machine.file("node/src/test/java/io/B.java", "");
    builtModules("slow", WRITE_REPORT);
    // The loop waits for the next tick of the file system's clock.
    String later = "until [ tick -nt target/build-began ]; do touch tick; done; " + edit;
    machine.program("mvn", "echo Java version: 21.0.1; case $* in *verify) " + later + ";; esac");

    verify();
    verify("job slow_tests node");

    assertThat(machine.calls()).anyMatch(call -> call.endsWith(" package"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-DskipTests", "-pl node", "first -o"})
  void givenArgumentsForMaven_whenTheFirstTierPasses_thenItIsNotCalledComplete(String arguments)
      throws Exception {
    assertThat(verify(arguments).output())
        .containsPattern("NOT run: .*" + arguments.replace("first", ""));
    assertThat(verify("-Dquorumkeep.seed=7").output()).doesNotContain("NOT run");
  }

  @Test
  void givenPassedRelease_whenAJobFailsLaterOnThatCommit_thenItsPassIsCancelled() throws Exception {
    releaseOfTwoJobs("");
    verify("release");

    machine.program("step", "[ $1 = b ]");
    verify("ci");

    assertThat(verify("release --status").output())
        .containsPattern("NOT passed +step a")
        .contains("1 of 2 jobs");
  }

  @ParameterizedTest
  @CsvSource({"ATest, false", "Deleted, true"})
  void givenCompiledClass_whenOneTestRuns_thenMavenBuildsOnlyIfItsSourceIsGone(
      String name, boolean builds) throws Exception {
    builtModules("slow", WRITE_REPORT);
    machine.file("deploy/node.flags", "");
    machine.file("node/target/test-classes/io/" + name + ".class", "");
    machine.file("node/src/test/java/io/BTest.java", "");
    machine.file("node/target/test.classpath", "");
    Files.setLastModifiedTime(
        home.resolve("project/node/src/test/java/io"),
        FileTime.from(Instant.now().plusSeconds(60)));

    assertThat(verify("one BTest").exitCode()).isZero();

    assertThat(machine.calls().stream().anyMatch(call -> call.endsWith(" package")))
        .isEqualTo(builds);
    assertThat(home.resolve("project/node/target/test-classes/io/Deleted.class")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"echo node/Changed.java, true", "exit 128, false"})
  void givenGit_whenStaticChecksRun_thenFilesAreLeftOutOnlyIfItKnowsTheRelease(
      String diff, boolean narrowed) throws Exception {
    builtModules("slow", WRITE_REPORT);
    machine.file(
        "docs/operations/upgrades.md", "| 0.3 | 15 | aaaaaaaa |\n| 0.4 | 16 | bbbbbbbb |\n");
    machine.program(
        "git", "case $* in diff*bbbbbbbb*) " + diff + ";; ls-files*) echo New.java;; esac");

    LauncherSandbox.Run run = verify("job static");

    assertThat(run.exitCode()).as(run.output()).isZero();
    assertThat(run.output().contains("NOT run")).isEqualTo(narrowed);
    assertThat(machine.calls())
        .anyMatch(call -> call.contains(narrowed ? "(Changed|New)" : "-DskipTests package"));
  }

  private void builtModules(String tag, String java) throws IOException {
    machine.file("pom.xml", "    <module>raft</module>\n    <module>node</module>\n");
    for (String module : List.of("raft", "node")) {
      machine.file(module + "/pom.xml", "");
      machine.file(module + "/src/test/java/io/ATest.java", "@Tag(\"" + tag + "\")");
      machine.file(module + "/target/test.classpath", "");
    }
    machine.file("integration-tests/target/built", "");
    machine.file(
        "deploy/bin/checks.sh",
        Files.readString(Path.of("bin/checks.sh")) + "need_programs_of() { :; }\n");
    Files.writeString(home.resolve("jvm/21/bin/java"), java, StandardOpenOption.APPEND);
  }

  private void releaseOfTwoJobs(String step) throws IOException {
    machine.program("step", step);
    machine.program("id", "echo 0");
    machine.program(
        "git", "touch ~/edits; case $* in *rev-parse*) echo 11111111 ;; *) cat ~/edits ;; esac");
    machine.file(
        "deploy/bin/parts.sh",
        """
        plan_release() { plan_jobs release build "step a" "step b"; }
        plan_part() { plan_release; }
        need_programs_of() { :; }
        check_step() { step "$1" "${maven_arguments[@]}"; echo "a failure must not get here"; }
        """);
  }

  private List<String> steps() throws IOException {
    return machine.calls().stream().filter(call -> call.startsWith("step ")).toList();
  }

  private LauncherSandbox.Run verify(String... arguments) throws Exception {
    String command = "verify " + String.join(" ", arguments);
    return machine.run(Map.of(), command.strip().split(" ", -1));
  }
}
