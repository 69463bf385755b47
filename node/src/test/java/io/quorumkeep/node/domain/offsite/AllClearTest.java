// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each all-clear holds for complete evidence, and ends if any one condition is false. */
class AllClearTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "nothing, NONE, NONE",
    "no mark, SOME, SOME",
    "pending change, NONE, SOME",
    "no policy, NONE, NONE",
    "no policy and pending change, SOME, SOME",
    "older versions, SOME, NONE",
    "waived version, SOME, NONE",
    "second required copy, SOME, SOME",
    "local disk, UNKNOWN, UNKNOWN",
    "old mark, UNKNOWN, UNKNOWN",
    "unconfirmed epoch, UNKNOWN, UNKNOWN",
    "unchecked base, UNKNOWN, UNKNOWN"
  })
  void givenOneFlaw_whenTheSiteIsJudged_thenTheVerdictShowsIt(
      String flaw, SiteLoss.Kind keys, SiteLoss.Kind changes) {
    int epoch = flaw.equals("unconfirmed epoch") ? 2 : 1;
    SiteLoss loss = new SiteLoss(state(flaw), epoch, flaw.equals("waived version") ? 1 : 0, NOW);

    assertThat(loss.keys().kind()).isEqualTo(keys);
    assertThat(loss.changes().kind()).isEqualTo(changes);
    assertThat(state(flaw).dependsOnLocalDisk()).isEqualTo(flaw.equals("local disk"));
  }

  @Test
  void givenWaitingVersions_whenAWaiverCoveredSome_thenThoseAreCounted() {
    KeyName key = new KeyName("pay", "card");
    WaitingVersions waiting =
        WaitingVersions.of(
            List.of(
                new WaitingVersion(key, 2, 11, 1, NOW),
                new WaitingVersion(key, 3, 12, 2, NOW.plusSeconds(1))));

    assertThat(waiting.waived(state("waiver"))).isOne();
    assertThat(waiting.waived(state("nothing"))).isZero();
  }

  @Test
  void givenArchive_whenNoConfiguredKeyOpensIt_thenItConfirmsNothing() {
    OffsiteState after = state("nothing").withRecoveryKeys(with(RecoveryKeys.NONE, "2", "new"));

    assertThat(after.confirmedSequence()).isZero();
    assertThat(after.confirmedAt()).isNull();
    assertThat(after.changedIndex()).isEqualTo(10);
  }

  @Test
  void givenFullListOfWaitingVersions_whenMaterialIsAdded_thenOnlyAPolicyRefusesIt() {
    KeyName key = new KeyName("pay", "card");
    WaitingVersions full =
        WaitingVersions.of(
            IntStream.rangeClosed(1, WaitingVersions.MAX)
                .mapToObj(i -> new WaitingVersion(key, i, i, i - 1, NOW))
                .toList());
    List<KeyEvent> events =
        List.of(
            new KeyEvent.Rotated(
                key, NOW, 2, UsagePeriods.WITHOUT_END, null, new WrappedMaterial(1, new byte[2])));

    assertThat(new OffsiteRule(state("nothing"), full, NOW).refusal(events)).isNotNull();
    assertThat(new OffsiteRule(state("nothing"), full, NOW).refusal(List.of())).isNull();
    assertThat(new OffsiteRule(state("no policy"), full, NOW).refusal(events)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "second required copy", "stated original"})
  void givenCompleteEvidence_whenARestoreIsJudged_thenItIsLossless(String variant) {
    assertThat(evidence(variant).isLossless()).isTrue();
    assertThat(evidence(variant).checked().contains("where the archiver wrote"))
        .isNotEqualTo(evidence(variant).assumed().contains("no copy"))
        .isNotEqualTo(variant.equals("stated original"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "single backup",
        "not stated",
        "not fenced",
        "earlier restore",
        "missing end",
        "other archive",
        "no mark",
        "no mark and no id",
        "no policy",
        "alternative copy",
        "waiver",
        "other location",
        "unread changes",
        "later version",
        "fork"
      })
  void givenOneFlaw_whenARestoreIsJudged_thenItIsNotLossless(String flaw) {
    assertThat(evidence(flaw).isLossless()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, stolen, true", "2, old, false"})
  void givenAnotherCertificate_whenReported_thenOnlyThePublicKeyCounts(
      String name, String key, boolean isOther) {
    OffsiteState before = state("nothing").configured(with(RecoveryKeys.NONE, "1", "old"), 20, NOW);

    OffsiteState after = before.configured(with(before.recoveryKeys(), name, key), 30, NOW);

    assertThat(before.confirmedSequence()).isEqualTo(10);
    assertThat(after.recoveryKeys().needsNewEpoch()).isEqualTo(isOther);
    assertThat(after.confirmedSequence()).isEqualTo(isOther ? 0 : 10);
    assertThat(after.inherited(1).recoveryKeys().wasReusedSince("1", NOW)).isEqualTo(isOther);
    assertThat(after.recoveryKeys().wasReusedSince("1", NOW.plusMillis(1))).isFalse();
    assertThat(after.configured(after.recoveryKeys(), 40, NOW)).isEqualTo(after);
    assertThat(
            after
                .configured(with(after.recoveryKeys(), name, "third"), 40, NOW)
                .mark("archives/a")
                .archive()
                .minBaseIndex())
        .isEqualTo(40);
  }

  private static RecoveryKeys with(RecoveryKeys keys, String name, String key) {
    return keys.with(
        new RecoveryKeys.OfMember(
            "n1", List.of(name), List.of(new RecoveryKeys.Certificate(name, key))));
  }

  private static RestoreEvidence evidence(String flaw) {
    String id = flaw.equals("other archive") ? "other" : "id";
    RestoreEvidence.Source source =
        new RestoreEvidence.Source(
            !flaw.equals("not stated"),
            !flaw.equals("not fenced"),
            flaw.equals("earlier restore"),
            !flaw.equals("missing end"),
            flaw.endsWith("no id") ? "" : id,
            state(flaw),
            NOW,
            location -> !flaw.equals("other location") && !flaw.equals("stated original"),
            flaw.equals("stated original"));
    return new RestoreEvidence(
        flaw.equals("single backup") ? null : source,
        flaw.equals("unread changes"),
        flaw.equals("later version"),
        flaw.equals("fork"));
  }

  private static OffsiteState state(String flaw) {
    String policy =
        switch (flaw) {
          case "alternative copy" -> "archives/a,archives/b:1";
          case "second required copy" -> "archives/a,archives/b:2";
          default -> flaw.startsWith("no policy") ? "none" : "archives/a";
        };
    OffsiteMark mark =
        new OffsiteMark(
                "archives/a",
                "id",
                10,
                10,
                NOW.minusSeconds(flaw.equals("old mark") ? 61 : 60),
                List.of(1),
                "")
            .with(
                new ArchiveReport(
                    "s3://b/live",
                    flaw.equals("local disk"),
                    1,
                    List.of("1"),
                    0,
                    !flaw.equals("unchecked base"),
                    0,
                    0));
    return new OffsiteState(
        OffsitePolicy.parse(policy),
        flaw.startsWith("no mark") ? List.of() : List.of(mark),
        new OffsiteBacklog(
            flaw.endsWith("pending change") ? 11 : 10,
            10,
            null,
            flaw.equals("older versions") ? 11 : 10),
        NOW.plusSeconds(flaw.equals("waiver") ? 1 : 0),
        null,
        null,
        List.of(),
        RecoveryKeys.NONE,
        UsedArchives.NONE);
  }
}
