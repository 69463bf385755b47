// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import io.quorumkeep.node.domain.Origin;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Who may depend on whom. Each rule is also held against classes that break it, in the package
 * {@code violators}: so one that can no longer fail is noticed.
 */
@Tag("slow")
class ArchitectureTest {
  private static final String NODE = "io.quorumkeep.node";
  private static final String VIOLATORS = NODE + ".architecture.violators";

  private static final JavaClasses NODE_CLASSES = production().importPackages(NODE);
  private static final JavaClasses RAFT_CLASSES = production().importPackages("io.quorumkeep.raft");
  private static final JavaClasses VIOLATOR_CLASSES =
      new ClassFileImporter().importPackages(VIOLATORS);

  static Stream<ArchitectureRule> rules() {
    return new ArchitectureRules(NODE).all().stream();
  }

  static Stream<ArchitectureRule> rulesForViolators() {
    return new ArchitectureRules(VIOLATORS).all().stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void givenTheNode_whenChecked_thenItKeepsTheRule(ArchitectureRule rule) {
    rule.rule().check(NODE_CLASSES);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rulesForViolators")
  void givenCodeThatBreaksTheRule_whenChecked_thenItIsFound(ArchitectureRule rule) {
    String report = rule.rule().evaluate(VIOLATOR_CLASSES).getFailureReport().toString();

    assertThat(rule.violators()).isNotEmpty();
    for (String violator : rule.violators()) {
      assertThat(report).contains(VIOLATORS + "." + violator);
    }
  }

  @Test
  void givenRaft_whenChecked_thenRatisStaysInOnePackage() {
    noClasses()
        .that(not(resideInAPackage("io.quorumkeep.raft.ratis..")))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.ratis..")
        .check(RAFT_CLASSES);
  }

  @Test
  void givenRaft_whenChecked_thenItsPackagesHaveNoCycleAndTheElectionRulesArePure() {
    SlicesRuleDefinition.slices()
        .matching("io.quorumkeep.raft.(**)")
        .should()
        .beFreeOfCycles()
        .check(RAFT_CLASSES);
    noClasses()
        .that()
        .resideInAPackage("io.quorumkeep.raft.election")
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "java\\.(lang\\.(System|Thread)|(time|nio|net|util\\.concurrent)\\..*|.*Random)")
        .check(RAFT_CLASSES);
  }

  @Test
  void givenRaft_whenChecked_thenItKnowsNoKey() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(NODE + "..", "io.quorumkeep.v1..", "io.quorumkeep.log..")
        .check(RAFT_CLASSES);
  }

  /**
   * A rule holds for every API. One rule for the AWS API is in released logs, and must stay. For a
   * new one, let the adapter put a precondition into its request.
   */
  @Test
  void givenRulesOfTheLog_whenChecked_thenNoFurtherOneAsksWhichAdapterWasUsed() {
    assertThat(NODE_CLASSES.get(Origin.class).getMethod("front").getAccessesToSelf())
        .map(JavaAccess::getOrigin)
        .filteredOn(
            caller -> caller.getOwner().getPackageName().matches(".*\\.(state|domain)\\b.*"))
        .map(caller -> caller.getOwner().getSimpleName() + "." + caller.getName())
        .containsOnly("AuditRecordWriter.detailsOf", "ChangeDispatcher.isAwsEdit");
  }

  /**
   * An adapter that judged by its node's clock would have rules of its own. It gets log time with
   * each key that it reads. These classes only check a signature's age, or show the time.
   */
  @Test
  void givenProtocolAdapters_whenChecked_thenNoFurtherOneReadsTheClock() {
    assertThat(NODE_CLASSES)
        .filteredOn(type ->
            type.getPackageName()
                .matches(".*\\.transport\\.(kmip\\.operations|http\\.(aws|vault))"))
        .flatMap(JavaClass::getMethodCallsFromSelf)
        .filteredOn(call ->
            call.getName().matches("now|currentTimeMillis")
                && !call.getTargetOwner().getSimpleName().equals("ManagedObject"))
        .map(call -> call.getOriginOwner().getSimpleName())
        .containsOnly("AwsAdapter", "KmipExchange", "VaultAuthEndpoints", "VaultSysEndpoints");
  }

  /**
   * Whether a key may be used is for the log to say. These classes read its state to show it, or
   * for a precondition of their protocol, and {@code RefusalTracker} records what they refuse.
   */
  @Test
  void givenProtocolAdapters_whenChecked_thenNoFurtherClassReadsTheStateOfAKey() {
    assertThat(NODE_CLASSES)
        .filteredOn(type -> type.getPackageName().contains(".transport."))
        .flatMap(JavaClass::getMethodCallsFromSelf)
        .filteredOn(
            call -> call.getTargetOwner().getName().matches("io\\.quorumkeep\\.v1\\.Key(Version)?"))
        .filteredOn(
            call -> call.getName().matches(".*State(Value)?|.*(Destruction|Compromise)Time"))
        .map(call -> call.getOriginOwner().getSimpleName())
        .containsOnly(
            "KeyActions",
            "KmsCall",
            "TransitKeyDescription",
            "TransitKeyEndpoints",
            "ManagedObject",
            "DerivedAttributes");
  }

  /** Or the rules above would hold of nothing. */
  @Test
  void givenImports_whenCounted_thenTheyAreProductionCode() {
    assertThat(NODE_CLASSES.contain(NODE + ".domain.key.KeyDecider")).isTrue();
    assertThat(NODE_CLASSES.contain(NODE + ".state.codec.LogCodec")).isTrue();
    assertThat(NODE_CLASSES.contain(ArchitectureTest.class)).isFalse();
    assertThat(RAFT_CLASSES.contain("io.quorumkeep.raft.ReplicatedLog")).isTrue();
    assertThat(RAFT_CLASSES.stream().filter(type -> type.getSimpleName().endsWith("Test")))
        .isEmpty();
  }

  private static ClassFileImporter production() {
    return new ClassFileImporter()
        .withImportOption(new ImportOption.DoNotIncludeTests())
        .withImportOption(ArchitectureTest::isNoTestJar);
  }

  private static boolean isNoTestJar(Location location) {
    return !location.contains("-tests.jar");
  }
}
