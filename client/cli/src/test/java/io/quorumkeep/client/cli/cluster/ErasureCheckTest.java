// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import io.quorumkeep.v1.ArchiveImage;
import io.quorumkeep.v1.ErasureCertificate;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyEvent;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.OffsiteStatus;
import io.quorumkeep.v1.Restore;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The key was created at time 10, and destroyed at time 20. */
class ErasureCheckTest {
  private final Key.Builder key =
      Key.newBuilder().setCreateTime(at(10)).setState(KeyState.KEY_STATE_DESTROYED);
  private final List<KeyEvent> history = new ArrayList<>(List.of(event("DESTROYED", 20)));
  private final List<ArchiveImage> copies = new ArrayList<>();
  private final List<ErasureCertificate> certificates = new ArrayList<>();
  private final List<Restore> restores = new ArrayList<>();
  private final OffsiteStatus.Builder offsite = OffsiteStatus.newBuilder();

  @Test
  void givenCertificate_whenAnArchiveIsNotKnownToLackItsEpoch_thenThatArchiveIsNamed() {
    certificates.add(turnedAt(21).setEpoch(2).build());
    offsite.addCopiesBuilder().setName("archives/sound").setArchiveId("a").addEpochs(3);
    offsite.addCopiesBuilder().setName("archives/damaged").setArchiveId("b");
    offsite.addCopiesBuilder().setName("archives/old").addEpochs(2).addEpochs(3);
    offsite.addCopiesBuilder().setName("archives/only-in-the-policy");
    offsite.addCopiesBuilder().setName("listeners/n4").addEpochs(2);

    assertThat(places())
        .map(place -> place.substring(0, place.indexOf(',')))
        .containsExactly("archives/damaged", "archives/old");
  }

  @Test
  void givenErasureThatDidNotTurnAfterTheLastDeletion_whenChecked_thenOldFilesAreNamed() {
    certificates.add(turnedAt(20).build());
    assertThat(places()).singleElement().asString().contains("erasure finalize");

    certificates.add(turnedAt(21).build());
    history.add(event("UPDATED", 25));
    assertThat(places()).isEmpty();

    history.add(event("IMAGE_DELETED", 30));
    assertThat(places()).singleElement().asString().contains("erasure finalize");
  }

  @Test
  void givenRecoveredKeyWithAnEscrowCopy_whenChecked_thenBothAreNamed() {
    certificates.add(turnedAt(21).build());
    key.setState(KeyState.KEY_STATE_DEACTIVATED);
    copies.add(ArchiveImage.newBuilder().setName("pay/card/1").build());

    assertThat(String.join("\n", places())).contains("not destroyed", "copy of pay/card/1");
  }

  @Test
  void givenSkippedListener_whenALaterErasureReachesIt_thenOnlyTheForgottenArchiveIsLeft() {
    certificates.add(turnedAt(5).addForgottenArchives("archives/older").build());
    certificates.add(
        turnedAt(21).addSkippedListeners("n4").addForgottenArchives("archives/main").build());
    assertThat(String.join("\n", places())).contains("n4", "archives/main").doesNotContain("older");

    certificates.add(turnedAt(22).build());
    assertThat(places()).singleElement().asString().contains("archives/main");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void givenMoreForgottenArchivesThanAreListed_whenChecked_thenTheAuditRecordsAreNamed(
      boolean beforeErasure) {
    ErasureCertificate.Builder certificate = turnedAt(21).setEpoch(2);
    if (beforeErasure) {
      certificate.addForgottenArchives("archives/(others)");
    } else {
      offsite.addForgottenCopiesBuilder().setName("archives/(others)").setArchiveId("(others)");
    }
    certificates.add(certificate.build());

    assertThat(places()).singleElement().asString().contains("FORGET_BACKUP_ARCHIVE");
  }

  @Test
  void givenRestores_whenChecked_thenTheClustersThatHadTheKeyAreNamed() {
    certificates.add(turnedAt(21).build());
    restores.add(Restore.newBuilder().setFormerClusterId("first").setRestoreTime(at(5)).build());
    restores.add(Restore.newBuilder().setFormerClusterId("second").setRestoreTime(at(15)).build());

    assertThat(places()).singleElement().asString().contains("former cluster second: delete");
  }

  @Test
  void givenClone_whenChecked_thenNobodyIsToldToDeleteItsSource() {
    certificates.add(turnedAt(21).build());
    restores.add(Restore.newBuilder().setRestoreTime(at(15)).addCloneSources("source").build());

    assertThat(places()).singleElement().asString().contains("clone").doesNotContain("delete");
  }

  @ParameterizedTest
  @CsvSource({"20, 0, 1", "21, 0, 0", "20, 7, 0"})
  void givenFormerCluster_whenItHadErasedTheKeyOrIsDeleted_thenItIsNotNamed(
      long state, long deletedIn, int named) {
    certificates.add(turnedAt(21).build());
    restores.add(
        Restore.newBuilder()
            .setRestoreTime(at(30))
            .setStateTime(at(state))
            .setDeletedIn(deletedIn)
            .build());

    assertThat(places()).hasSize(named);
  }

  private List<String> places() {
    GetClusterStatusResponse cluster =
        GetClusterStatusResponse.newBuilder().addAllRestores(restores).setOffsite(offsite).build();
    return new ErasureCheck(key.build(), history, copies, certificates, cluster).places();
  }

  private ErasureCertificate.Builder turnedAt(long time) {
    return ErasureCertificate.newBuilder()
        .setNumber(certificates.size() + 1L)
        .setTurnTime(at(time))
        .setCompleteTime(at(time));
  }

  private static KeyEvent event(String type, long time) {
    return KeyEvent.newBuilder().setType(type).setTime(at(time)).build();
  }

  private static Timestamp at(long seconds) {
    return Timestamp.newBuilder().setSeconds(seconds).build();
  }
}
