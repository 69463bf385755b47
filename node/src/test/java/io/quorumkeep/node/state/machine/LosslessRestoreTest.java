// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.domain.Restore;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.offsite.OffsiteMark;
import io.quorumkeep.node.domain.offsite.OffsitePolicy;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.offsite.RecoveryKeys;
import io.quorumkeep.node.domain.offsite.RestoreEvidence;
import io.quorumkeep.node.domain.offsite.UsedArchives;
import io.quorumkeep.node.domain.production.GapAcceptance;
import io.quorumkeep.v1.AcceptGapRequest;
import io.quorumkeep.v1.AcceptLossRequest;
import io.quorumkeep.v1.RevokeCertificateRequest;
import io.quorumkeep.v1.SealRequest;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a witness and the trails add to an archive that is beyond doubt. */
class LosslessRestoreTest extends RestoreFixture {
  @ParameterizedTest
  @CsvSource({
    "uses, true",
    "change, false",
    "seal, false",
    "revocation, false",
    "level 16, false",
    "later record, false",
    "no archive, false"
  })
  void givenWitnessThatIsAhead_whenOnlyUsesAreLost_thenThereAreNoPrecautions(
      String what, boolean isLossless) {
    raiseTo(what.equals("level 16") ? 16 : 17);
    afterBackup(requests.use(Requests.APP, Requests.KEY, 0));
    if (what.equals("change")) {
      afterBackup(requests.create(OTHER));
    } else if (what.equals("seal")) {
      afterBackup(request(SealRequest.newBuilder().setReason("test").build()));
    } else if (what.equals("revocation")) {
      afterBackup(
          request(
              RevokeCertificateRequest.newBuilder()
                  .setPrincipal(Requests.APP.uri())
                  .setFingerprint("a".repeat(32))
                  .build()));
    }
    ChainHead head = former.state().cluster().auditHead();
    LostAuditRecords lost = what.equals("no archive") ? nothing() : fromArchive();
    lost.witnessed(head);
    lost.witnessedEvents(
        head.sequence(), Objects.requireNonNull(former.state().tree()).stateDigest());
    lost.reached(head.sequence() + (what.equals("later record") ? 1 : 0));

    Restore restore = restore(lost, false).restore();

    assertThat(
            List.of(
                restore.held(),
                restore.skippedVersions() > 0,
                restored.state().ancestors().mayHaveLostNames()))
        .containsOnly(!isLossless);
  }

  @Test
  void givenTrailOfAnEarlierRestore_whenRead_thenTheRestoreIsNotLossless() {
    long first = restore(restoredEarlier, nothing(), false).restore().sequence();

    assertThat(fromArchive().evidence().isLossless()).isTrue();
    assertThat(read(restoredEarlier, first, fromArchive()).evidence().isLossless()).isFalse();
  }

  @Test
  void givenKnownRotation_whenItIsLost_thenVersionsAreSkipped() {
    LostAuditRecords lost = fromArchive();
    lost.requested(Requests.KEY, 2);

    assertThat(restore(lost, false).restore().skippedVersions()).isPositive();
  }

  @Test
  void givenShortenedAcceptance_whenItIsLost_thenTheGapIsOpen() {
    raiseTo(16);
    AcceptGapRequest.Builder gap = AcceptGapRequest.newBuilder().setGap("zones").setReason("test");
    gap.getDurationBuilder().setSeconds(86_400);
    beforeBackup(request(gap.build()));
    gap.getDurationBuilder().setSeconds(1);
    afterBackup(request(gap.build()));

    restore(trail(), false);

    assertThat(GapAcceptance.of(restored.state().keptRecords(0, 9).get(1)).expiresAt())
        .isEqualTo(now);
  }

  @Test
  void givenHold_whenAFormerClusterIsDeclaredDeleted_thenTheHoldStays() {
    raiseTo(17);
    String id = restore(nothing(), true).restore().formerClusterId();

    assertThat(refusal(request(AcceptLossRequest.newBuilder().setDeletedCluster(id).build())))
        .isNotNull();
    assertThat(restored.state().ancestors().isHeld()).isTrue();
  }

  @Test
  void givenSources_whenLostRecordsAreCounted_thenOnlyAKnownEndGivesANumber() {
    LostAuditRecords lost = fromArchive();
    assertThat(nothing().count()).isNull();
    assertThat(lost.count()).isZero();

    lost.mayContinue();
    assertThat(lost.count()).isNull();

    afterBackup(requests.suspend(Requests.KEY, 0), requests.create(OTHER));
    read(former, former.lastRecord().sequence(), lost);
    assertThat(lost.count()).isEqualTo(2);
    assertThat(lost.evidence().isLossless()).isFalse();
    assertThat(trail().replayed()).isEqualTo(2);
  }

  @Test
  void givenLostMaterial_whenReadOrOnlyRequested_thenItIsCounted() {
    afterBackup(requests.create(OTHER), requests.rotate(Requests.KEY, 2));
    LostAuditRecords requested = nothing();
    requested.requested(OTHER, 0);
    requested.requested(Requests.KEY, 0);

    assertThat(trail().versions()).isEqualTo(2);
    assertThat(requested.keys()).containsExactly(OTHER);
  }

  @Test
  void givenTrailOfARestoreFromALaterBackup_whenRead_thenItAndItsSuccessorsCount() {
    LostAuditRecords lost = fromArchive();
    long end = former.lastRecord().sequence();

    assertThat(fork(lost, "stranger", "unknown", end + 9)).isFalse();
    assertThat(lost.evidence().isLossless()).isTrue();
    assertThatThrownBy(() -> fork(lost, "forged", Requests.CLUSTER, end + 1))
        .hasMessageContaining("does not continue");
    assertThat(fork(lost, "second", Requests.CLUSTER, end + 4)).isTrue();
    assertThat(fork(lost, "third", "second", end + 9)).isTrue();
    assertThat(lost.count()).isEqualTo(3);
    assertThat(lost.forkRecords()).isEqualTo(2);
  }

  @Test
  void givenOnlyTheTrailOfAnUninformedRestore_whenRead_thenTheLossStaysUnknown() {
    long first = restore(restoredEarlier, nothing(), false).restore().sequence();

    assertThat(read(restoredEarlier, first, nothing()).count()).isNull();
  }

  private boolean fork(LostAuditRecords lost, String id, String parent, long sequence) {
    AuditRecord first =
        new AuditRecord(
            sequence,
            0,
            1,
            1,
            "n1",
            "",
            "",
            "RESTORE",
            "",
            0,
            former.lastRecord().requestId(),
            AuditDecision.ALLOWED,
            "",
            List.of(new AuditRecord.Detail("former_cluster_id", parent)));
    return lost.add(id, first, former.state().cluster().auditHead());
  }

  private LostAuditRecords fromArchive() {
    OffsiteState end =
        new OffsiteState(
            OffsitePolicy.parse("archives/a"),
            List.of(new OffsiteMark("archives/a", "id", 1, 1, now, List.of(1), "")),
            OffsiteState.NONE.backlog(),
            null,
            null,
            null,
            List.of(),
            RecoveryKeys.NONE,
            UsedArchives.NONE);
    LostAuditRecords lost = nothing();
    lost.restoredFrom(
        new RestoreEvidence.Source(
            true, true, false, true, "id", end, now, location -> true, false));
    return lost;
  }
}
