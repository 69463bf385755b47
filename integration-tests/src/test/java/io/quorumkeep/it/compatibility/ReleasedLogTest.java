// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every build generates its sample log, and not only a release. So the commit that adds a command
 * or an event must also add it to the generator, long before its feature level is released.
 */
class ReleasedLogTest {
  /** Fields of shared messages that no command and no event ever sets. */
  private static final Set<String> NEVER_LOGGED =
      Set.of(
          // Only the row of the off-site state has these. A listener's report does not.
          "quorumkeep.log.v1.OffsiteMark.archive_id",
          "quorumkeep.log.v1.OffsiteMark.confirmed_at_ms",
          "quorumkeep.log.v1.OffsiteMark.principal",
          "quorumkeep.log.v1.OffsiteMark.archive",
          "quorumkeep.log.v1.ArchiveReport.location",
          "quorumkeep.log.v1.ArchiveReport.local_disk",
          "quorumkeep.log.v1.ArchiveReport.base_index",
          "quorumkeep.log.v1.ArchiveReport.recovery_keys",
          "quorumkeep.log.v1.ArchiveReport.min_base_index",
          "quorumkeep.log.v1.ArchiveReport.base_checked",
          "quorumkeep.log.v1.ArchiveReport.highest_sequence",
          "quorumkeep.log.v1.ArchiveReport.sweep_index",
          // An event has a proposal or a credential as it was created. Only their rows get these
          // later.
          "quorumkeep.log.v1.Proposal.approvals",
          "quorumkeep.log.v1.Proposal.closing",
          "quorumkeep.log.v1.Approval.principal",
          "quorumkeep.log.v1.Approval.at_ms",
          "quorumkeep.log.v1.Approval.account",
          "quorumkeep.log.v1.ProposalClosing.consumed",
          "quorumkeep.log.v1.ProposalClosing.principal",
          "quorumkeep.log.v1.ProposalClosing.at_ms",
          "quorumkeep.log.v1.Credential.previous",
          // UpdateKey carries a key, but cannot change this field.
          "quorumkeep.v1.Key.import_target");

  private static LogScript.Result generated;

  /** {@code deploy/bin/released add} asks to keep the sample. */
  @BeforeAll
  static void generate() throws IOException {
    generated = LogScript.run();
    String commit = System.getProperty("quorumkeep.released", "");
    if (!commit.isEmpty()) {
      generated.log().write(ReleasedState.of(commit).file(SampleLog.FILE));
    }
  }

  @Test
  void givenScript_whenRun_thenEachLineHasTheOutcomeThatItStates() {
    assertThat(generated.surprises()).isEmpty();
  }

  @Test
  void givenSchema_whenTheSampleIsGenerated_thenItHasEveryCommandEventAndKindOfRow() {
    Set<String> missing = StoredSchema.all();
    missing.removeAll(generated.stored());

    assertThat(missing)
        .as("what occurs in no sample: add a line that stores it to %s", LogScript.FILE)
        .containsExactlyInAnyOrderElementsOf(NEVER_LOGGED);
  }

  static Stream<Path> samples() {
    return ReleasedState.all().stream()
        .map(state -> state.file(SampleLog.FILE))
        .filter(Files::exists);
  }

  @ParameterizedTest
  @MethodSource("samples")
  void givenLogOfRelease_whenReplayed_thenEachEntryLeadsToTheSameState(Path sample)
      throws IOException {
    SampleLog.read(sample).assertIsReplayed();
  }
}
