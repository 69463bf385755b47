// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.audit.RestoreHandling;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays the cases of {@code restrictions.txt}, which describes their format. A restriction must
 * hold at once, after a restart, and after a restore from a backup that was taken before it.
 */
class RestrictionsTest extends RestoreFixture {
  private static final Path CASES = Path.of("src/test/resources/restrictions.txt");

  /** Replayed methods that a case cannot express, each with the test that checks its effect. */
  private static final Map<String, Class<?>> CHECKED_ELSEWHERE =
      Map.of(
          "Unseal", RestoreEntryTest.class,
          "DeleteImage", RestoredLimitsTest.class,
          "EndCustody", RestoredLimitsTest.class,
          "SetOffsitePolicy", OffsiteInLogTest.class);

  /** What happens between a change and its check. */
  enum Interruption {
    NONE,
    RESTART,
    RESTORE,
    /** The former cluster's trail is gone, and only that of an earlier restore is left. */
    SECOND_RESTORE
  }

  private final ScriptedCommands commands = new ScriptedCommands();
  private List<StateMachineFixture> replicas = List.of(former, restored, restoredEarlier);

  static List<Object[]> cases() throws IOException {
    List<Object[]> cases = new ArrayList<>();
    TextRequests.cases(CASES)
        .forEach((name, lines) -> {
          Interruption last =
              lines.contains("backup") ? Interruption.SECOND_RESTORE : Interruption.RESTART;
          EnumSet.range(Interruption.NONE, last)
              .forEach(each -> cases.add(new Object[] {name, each, lines}));
        });
    return cases;
  }

  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("cases")
  @Tag("slow")
  void givenRestriction_whenChecked_thenItHolds(
      String name, Interruption interruption, List<String> lines) {
    raiseTo(OperationRegistry.all().highestLevel());
    beforeBackup(
        requests.grant(
            "approver",
            ScriptedCommands.APPROVER,
            ResourcePattern.EVERYTHING,
            Permission.APPROVE_PROPOSAL));
    assertThat(lines).as(name).containsOnlyOnce("check");

    for (String line : lines) {
      String[] words = line.split(" ", 2);
      switch (words[0]) {
        case "backup" -> replicas = List.of(former);
        case "check" -> interrupt(interruption);
        case "wait" -> advance(Duration.parse(words[1]));
        case "approve" -> approve(words[1]);
        case "record" -> assertLastRecordHas(words[1]);
        case "same-key" -> assertKeyIsAsInTheFormerCluster();
        default -> send(line);
      }
    }
    assertThatCode(() -> EventReplay.check(former.store)).doesNotThrowAnyException();
  }

  @Test
  void givenMethodThatARestoreReplays_whenTheCasesAreRead_thenOneChecksItsEffect()
      throws IOException {
    List<String> lost =
        TextRequests.cases(CASES).values().stream()
            .filter(lines -> lines.contains("backup"))
            .flatMap(lines ->
                lines.subList(lines.indexOf("backup") + 1, lines.indexOf("check")).stream())
            .map(line -> line.split(" ", 3)[1])
            .toList();

    assertThat(TextRequests.METHODS.keySet())
        .filteredOn(method -> TextRequests.schema(method).afterRestore() == RestoreHandling.REPLAY)
        .filteredOn(method -> !lost.contains(method))
        .as("methods that no case of %s sends between its backup and its check", CASES)
        .containsExactlyInAnyOrderElementsOf(CHECKED_ELSEWHERE.keySet());
  }

  private void interrupt(Interruption interruption) {
    switch (interruption) {
      case NONE -> {}
      case RESTART -> former.reopen();
      case RESTORE -> {
        assertThat(restore(trail(), false).restore().held()).isFalse();
        replicas = List.of(restored);
      }
      case SECOND_RESTORE -> {
        long forkedAt = restore(restoredEarlier, trail(), false).restore().sequence();
        assertThat(restore(read(restoredEarlier, forkedAt, nothing()), false).restore().held())
            .isTrue();
        replicas = List.of(restored);
        send("admin AcceptLoss");
      }
    }
  }

  private void advance(Duration by) {
    now = now.plus(by);
    replicas.forEach(replica -> replica.setClock(now));
  }

  private void approve(String action) {
    send("admin CreateProposal proposal_id: 'p' action {" + action + "}");
    send("approver ApproveProposal name: 'proposals/p'");
  }

  private void send(String line) {
    String[] sides = line.split(" => ", 2);
    Command command = commands.parse(sides[0], key(replicas.get(0)).currentVersion() + 1);
    for (StateMachineFixture replica : replicas) {
      CommandOutcome outcome = replica.one(command);
      Rejection rejection = outcome.rejection();

      assertThat(rejection == null ? "ALLOWED" : rejection.reason().name())
          .as("%s: %s", line, rejection)
          .isEqualTo(sides.length == 1 ? "ALLOWED" : sides[1]);
      assertThat(replica.lastRecord().requestId())
          .as("the record of %s", line)
          .isEqualTo(command.requestId());
      commands.learnLogin(outcome);
    }
  }

  private void assertLastRecordHas(String details) {
    assertThat(replicas.get(0).lastRecord().details())
        .map(detail -> detail.name() + "=" + detail.value())
        .contains(details.split(" ", -1));
  }

  private void assertKeyIsAsInTheFormerCluster() {
    assertThat(key(replicas.get(0)).attributes()).isEqualTo(key(former).attributes());
    assertThat(key(replicas.get(0)).state()).isEqualTo(key(former).state());
  }
}
