// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryKeysTest {
  private final RecoveryKeys start = RecoveryKeys.NONE.with(of("n1", "old")).with(of("n2", "old"));

  @Test
  void givenRollingRestart_whenTheLastNodeLosesTheOldKey_thenOnlyThatNeedsANewEpoch() {
    RecoveryKeys half = start.with(of("n1", "new"));
    RecoveryKeys done = half.with(of("n2", "new"));

    assertThat(half.needsNewEpoch()).isFalse();
    assertThat(half.inNewEpoch().with(of("n2", "new")).removed()).containsExactly("old");
    assertThat(half.ofAllMembers()).isEmpty();
    assertThat(done.removed()).containsExactly("old");
    assertThat(done.needsNewEpoch()).isTrue();
    assertThat(done.inNewEpoch().needsNewEpoch()).isFalse();
  }

  @Test
  void givenTheOnlyNodeWithAKey_whenItLeaves_thenTheKeyIsRemoved() {
    assertThat(start.with(of("n3", "other")).without("n3").removed()).containsExactly("other");
  }

  @Test
  void givenNoKeyLeft_whenANewOneComes_thenTheEpochChanges() {
    RecoveryKeys none = start.with(of("n1")).with(of("n2"));

    assertThat(none.needsNewEpoch()).isFalse();
    assertThat(new ArchiveReport("", false, 1, List.of("old"), 0, true, 0, 0).problem(none))
        .isPresent();
    assertThat(none.with(of("n1", "new")).needsNewEpoch()).isTrue();
  }

  @Test
  void givenArchiverThatNamesNoKeys_whenAKeyIsRemoved_thenItsArchiveStopsCounting() {
    RecoveryKeys replaced = start.with(of("n1", "new")).with(of("n2", "new"));

    assertThat(ArchiveReport.NONE.problem(start)).isEmpty();
    assertThat(ArchiveReport.NONE.problem(replaced)).isPresent();
  }

  @Test
  void givenReports_whenCompared_thenEveryDifferenceIsNew() {
    assertThat(List.of(of("n1", "old"), of("n3"))).allMatch(start::knows);
    assertThat(List.of(of("n1", "new"), of("n1"), of("n3", "old"))).noneMatch(start::knows);
    assertThat(start.ofAllMembers()).containsExactly("old");
  }

  @Test
  void givenKeyKnownOnlyByName_whenAnotherOneWithACertificateReplacesIt_thenItIsRemoved() {
    var next =
        new RecoveryKeys.OfMember(
            "n1", List.of("new"), List.of(new RecoveryKeys.Certificate("new", "f")));

    assertThat(start.without("n2").with(next).removed()).containsExactly("old");
  }

  private static RecoveryKeys.OfMember of(String node, String... keys) {
    return new RecoveryKeys.OfMember(node, List.of(keys));
  }
}
