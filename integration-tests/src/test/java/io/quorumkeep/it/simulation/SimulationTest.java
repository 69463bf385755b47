// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors;
import io.quorumkeep.it.compatibility.SchemaSurface;
import io.quorumkeep.node.api.operations.MethodSchema;
import io.quorumkeep.node.domain.audit.RestoreHandling;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.v1.KeyTraits;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Execution(ExecutionMode.CONCURRENT)
class SimulationTest {
  /** {@code deploy/bin/verify long} goes on with the next ones. */
  private static final long SEEDS = Long.getLong("simulation.seeds", 200);

  private static final int SEEDS_TO_FIND_A_BUG = 1_000;
  private static final List<String> LIFE =
      List.of(
          "ACTIVATE_KEY",
          "ACTIVATE_KEY by itself",
          "APPROVE_PROPOSAL",
          "APPROVE_PROPOSAL ALREADY_APPROVED",
          "APPROVE_PROPOSAL SELF_APPROVAL",
          "ARCHIVE_KEY",
          "ARCHIVE_KEY by itself",
          "ATTEST_ERASURE",
          "CANCEL_DESTRUCTION",
          "CHANGE_ROLES",
          "CREATE_KEY",
          "CREATE_KEY ALGORITHM_FORBIDDEN",
          "CREATE_KEY STRENGTH_TOO_LOW",
          "DESTROY_KEY",
          "DESTROY_KEY APPROVALS_MISSING",
          "DESTROY_KEY APPROVAL_REQUIRED",
          "DESTROY_KEY CURRENT_VERSION",
          "DESTROY_KEY PROPOSAL_CLOSED",
          "DESTROY_KEY PROPOSAL_EXPIRED",
          "DESTROY_KEY PROPOSAL_MISMATCH",
          "DESTROY_KEY by itself",
          "ENCRYPT",
          "EXPORT_ARCHIVE",
          "FENCE_REPLICA",
          "FINALIZE_DESTRUCTION",
          "FINALIZE_DESTRUCTION ERASURE_RUNNING",
          "FINALIZE_DESTRUCTION by itself",
          "ISSUE_CREDENTIAL",
          "LOG_IN",
          "RETRIEVE_KEY LOGIN_ENDED",
          "REVOKE_CREDENTIAL",
          "REACTIVATE_KEY",
          "REACTIVATE_KEY OUTSIDE_CRYPTOPERIOD",
          "RECOVER_KEY",
          "RECOVER_KEY APPROVALS_MISSING",
          "RECOVER_KEY APPROVAL_REQUIRED",
          "RECOVER_KEY RECOVERY_MISMATCH",
          "RETRIEVE_KEY",
          "RETRIEVE_KEY DESTRUCTION_SCHEDULED",
          "RETRIEVE_KEY KEY_NOT_EXPORTABLE",
          "RETRIEVE_KEY OUTSIDE_CRYPTOPERIOD",
          "RETRIEVE_KEY USAGE_BUDGET_EXHAUSTED",
          "REVOKE_KEY by itself",
          "ROTATE_KEY by itself",
          "RETRIEVE_KEY SEALED",
          "SEAL",
          "LIFT_SEAL",
          "SCHEDULE_DESTRUCTION",
          "SET_NAMESPACE_POLICY",
          "SET_NAMESPACE_POLICY APPROVAL_REQUIRED",
          "UPDATE_KEY",
          "CHANGE_ALIASES INVALID_ARGUMENT",
          "DECRYPT INPUT_REFUSED",
          "DECRYPT KEY_STATE_FORBIDS",
          "SET_ATTRIBUTES NAME_TAKEN",
          "RAISE_FEATURE_LEVEL FEATURE_LEVEL_NOT_SUPPORTED",
          "lease confirmed",
          "no lease confirmed",
          PredictionChecker.COMPARED,
          "WARN_OF_EXPIRY by itself",
          "unmet associated_data",
          "unmet expire_time",
          "unmet hours",
          "unmet networks",
          "unmet uses_per_day");

  /** Methods that change the state or use a key, and that no run sends, each with its reason. */
  private static final Map<String, String> NOT_SIMULATED =
      Map.of(
          "StreamRetrieveKeys",
          "the gRPC transport turns each message into a RetrieveKey; see StreamTest",
          "Unseal",
          "a simulated node has no root key that shares could open; see UnsealIT",
          "AcceptLoss",
          "only a restored cluster takes it, and no run starts one; see AfterRestoreTest",
          "AcceptGap",
          "it changes nothing but its audit record; see production-check.txt");

  private static final int DISASTER_SEEDS = 30;
  private static final int SEEDS_TWICE = 20;
  private static final int LEAST_OPERATIONS = 300;
  private static final int LEAST_FAULTS = 5;

  @BeforeAll
  static void silence() {
    SimulationMain.silence();
  }

  @Test
  void givenManySeeds_whenEverythingGoesWrong_thenEveryPromiseHolds() {
    List<String> violations = new ArrayList<>();
    Map<Fault, Integer> faults = new EnumMap<>(Fault.class);
    Set<String> recorded = new TreeSet<>();
    for (Simulation.Result result : runAll(SEEDS)) {
      long seed = result.seed();
      recorded.addAll(result.recorded().keySet());
      for (String violation : result.violations()) {
        violations.add("seed " + seed + ": " + violation);
      }
      result.faults().forEach((fault, count) -> faults.merge(fault, count, Integer::sum));
      assertThat(result.operations()).as("seed %s", seed).isGreaterThanOrEqualTo(LEAST_OPERATIONS);
      assertThat(result.faults().values().stream().mapToInt(Integer::intValue).sum())
          .as("seed %s", seed)
          .isGreaterThanOrEqualTo(LEAST_FAULTS);
    }

    assertThat(violations).isEmpty();
    assertThat(faults).as("every kind of fault strikes").containsOnlyKeys(Fault.values());
    assertThat(recorded).as("what the life of a key is made of").containsAll(LIFE);
    assertThat(recorded).contains(SimProcess.BATCH_IN_SHORTAGE);
    assertReachesEveryKindOfKey(recorded);
    assertReachesEveryMethod(recorded);
  }

  private static void assertReachesEveryKindOfKey(Set<String> recorded) {
    assertThat(recorded)
        .containsAll(KeyKindGenerator.FAST.stream().map(each -> "algorithm " + each).toList())
        .containsAll(
            KeyTraits.getDescriptor().getFields().stream()
                .map(each -> "trait " + each.getName())
                .toList());
  }

  /** Each must have succeeded at least once. Those of the off-site policy are in disaster runs. */
  private static void assertReachesEveryMethod(Set<String> recorded) {
    Set<String> reached = new TreeSet<>(recorded);
    LongStream.rangeClosed(1, DISASTER_SEEDS)
        .parallel()
        .mapToObj(seed -> DisasterSimulation.run(seed, DisasterBug.NONE, null))
        .toList()
        .forEach(result -> reached.addAll(result.recorded().keySet()));

    assertThat(SchemaSurface.publicMethods())
        .filteredOn(SimulationTest::changesStateOrUsesKey)
        .filteredOn(
            method -> !reached.contains(SimulationTrace.SERVED + method.getInputType().getName()))
        .map(Descriptors.MethodDescriptor::getName)
        .as(
            "methods that the simulation never sends: generate them in SimWorkload and"
                + " judge them in ReferenceModel, or give a reason in NOT_SIMULATED")
        .containsExactlyInAnyOrderElementsOf(NOT_SIMULATED.keySet());
  }

  private static boolean changesStateOrUsesKey(Descriptors.MethodDescriptor method) {
    MethodSchema schema = new MethodSchema(method);
    return schema.isRemembered()
        || schema.afterRestore() != RestoreHandling.NOTHING
        || KeyUseKind.of(schema.permissions().get(0)) != null;
  }

  /** Seeds are independent, so they run beside each other; the results are in their order. */
  private static List<Simulation.Result> runAll(long seeds) {
    return LongStream.rangeClosed(1, seeds)
        .parallel()
        .mapToObj(seed -> Simulation.run(seed, null))
        .toList();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @Tag("slow")
  void givenBugInTheWiring_whenSimulated_thenFound(SeededBug bug) throws IOException {
    long known = Long.parseLong(findingSeeds().getProperty(bug.name(), "1"));

    OptionalLong finding =
        LongStream.concat(LongStream.of(known), LongStream.rangeClosed(1, SEEDS_TO_FIND_A_BUG))
            .filter(seed -> !Simulation.run(seed, bug, null).violations().isEmpty())
            .findFirst();

    assertThat(finding).as("%s within %s seeds", bug, SEEDS_TO_FIND_A_BUG).isPresent();
    if (finding.getAsLong() != known) {
      System.out.println(
          "to save the search, put this into finding-seeds.properties: "
              + bug
              + "="
              + finding.getAsLong());
    }
  }

  private static Properties findingSeeds() throws IOException {
    Properties seeds = new Properties();
    try (Reader file =
        Files.newBufferedReader(Path.of("src/test/resources/finding-seeds.properties"))) {
      seeds.load(file);
    }
    return seeds;
  }

  @Test
  @Tag("slow")
  void givenTrailIsWithheld_whenRestored_thenEachKindOfHarmIsFound() {
    Set<String> missing =
        new TreeSet<>(
            List.of(
                "PERMISSION_DENIED",
                "KEY_STATE_FORBIDS",
                "DESTRUCTION_SCHEDULED",
                "credential",
                "key name"));
    for (long seed = 1; !missing.isEmpty() && seed <= SEEDS_TO_FIND_A_BUG; seed++) {
      for (String found :
          Simulation.run(seed, SeededBug.RESTORE_WITHOUT_TRAIL, null).violations()) {
        assertThat(found).startsWith("R17: ");
        missing.removeIf(found::contains);
      }
    }

    assertThat(missing).isEmpty();
  }

  @Test
  void givenSeed_whenRunAgainHereAndElsewhere_thenEveryStepIsTheSame(@TempDir Path directory)
      throws IOException, InterruptedException {
    List<String> here = new ArrayList<>();
    List<String> again = new ArrayList<>();
    for (long seed = 1; seed <= SEEDS_TWICE; seed++) {
      here.add(traceDigest(seed));
    }
    again.addAll(
        LongStream.rangeClosed(1, SEEDS_TWICE)
            .parallel()
            .mapToObj(SimulationTest::traceDigest)
            .toList());
    Path elsewhere = directory.resolve("trace");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                SimulationMain.class.getName(),
                "--seed",
                "7",
                "--trace")
            .redirectOutput(elsewhere.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
    List<String> lines = Files.readAllLines(elsewhere);

    assertThat(again).isEqualTo(here);
    assertThat(here).doesNotHaveDuplicates();
    assertThat(lines.subList(0, lines.size() - 1)).isEqualTo(trace(7));
    assertThat(lines.get(lines.size() - 1)).startsWith("seeds 1, ");
  }

  private static List<String> trace(long seed) {
    List<String> lines = new ArrayList<>();
    var unused = Simulation.run(seed, lines::add);
    return lines;
  }

  private static String traceDigest(long seed) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      trace(seed).forEach(line -> digest.update(line.getBytes(StandardCharsets.UTF_8)));
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
