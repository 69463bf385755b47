// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import static io.quorumkeep.node.domain.key.KeyFixtures.ALICE;
import static io.quorumkeep.node.domain.key.KeyFixtures.NAME;
import static io.quorumkeep.node.domain.key.KeyFixtures.NOON;
import static io.quorumkeep.node.domain.key.KeyFixtures.keyThatIs;
import static io.quorumkeep.node.domain.key.KeyFixtures.material;
import static io.quorumkeep.node.domain.key.KeyFixtures.versionThatIs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.erasure.ErasureState;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.ValueSource;

/** When an escrow copy must be there, may be made, may go, and brings a version back. */
class EscrowRulesTest {
  private static final Digest COMMITMENT = digest(1);
  private static final Digest IMAGE = digest(2);
  private static final Archive ARCHIVE = new Archive(COMMITMENT, IMAGE, NOON);
  private static final EscrowCopy SEALED = new EscrowCopy(new byte[] {7}, IMAGE, COMMITMENT);

  @Test
  void givenMirroredKey_whenAVersionIsDeactivated_thenItNeedsAnImage() {
    Key key = mirrored(keyThatIs(KeyState.ACTIVE, 3));
    KeyCommand revoke = revoke(2, RevocationReason.SUPERSEDED);

    assertThat(reason(key, versionThatIs(KeyState.ACTIVE, 2), revoke))
        .isEqualTo(RejectionReason.ARCHIVE_IMAGE_REQUIRED);
    assertThat(reason(key, archived(versionThatIs(KeyState.ACTIVE, 2)), revoke)).isNull();
    assertThat(reason(keyThatIs(KeyState.ACTIVE, 3), versionThatIs(KeyState.ACTIVE, 2), revoke))
        .isNull();
    assertThat(reason(key, versionThatIs(KeyState.DEACTIVATED, 2), revoke))
        .isEqualTo(RejectionReason.KEY_STATE_FORBIDS);
  }

  @Test
  void givenMirroredKey_whenDeactivatedAsAWhole_thenEveryVersionNeedsAnImage() {
    Key key = mirrored(keyThatIs(KeyState.ACTIVE, 3));
    KeyCommand revoke = revoke(0, RevocationReason.SUPERSEDED);

    assertThat(reason(key, null, revoke)).isEqualTo(RejectionReason.ARCHIVE_IMAGE_REQUIRED);
    assertThat(reason(key.withCovered(2), null, revoke))
        .isEqualTo(RejectionReason.ARCHIVE_IMAGE_REQUIRED);
    assertThat(reason(key.withCovered(3), null, revoke)).isNull();
  }

  /** A compromise cannot wait. */
  @Test
  void givenMirroredKey_whenCompromised_thenItNeedsNoImage() {
    Key key = mirrored(keyThatIs(KeyState.ACTIVE, 3));

    assertThat(
            reason(
                key, versionThatIs(KeyState.ACTIVE, 2), revoke(2, RevocationReason.KEY_COMPROMISE)))
        .isNull();
    assertThat(reason(key, null, revoke(0, RevocationReason.CA_COMPROMISE))).isNull();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void givenMirroredKey_whenDestroyedAtOnceOrLater_thenOnlyWithImages(int number) {
    KeyVersion bare = number == 0 ? null : versionThatIs(KeyState.COMPROMISED, number);
    KeyVersion kept = bare == null ? null : archived(bare);
    Key lacking = mirrored(keyThatIs(KeyState.ACTIVE, 3)).withCovered(2);
    Key covered = lacking.withCovered(1);
    KeyCommand now = new KeyCommand.Destroy(NAME, number, "", "");
    KeyCommand later =
        new KeyCommand.ScheduleDestruction(NAME, number, Duration.ofDays(7), "leaked");

    for (KeyCommand command : List.of(now, later)) {
      assertThat(reason(lacking, bare, command)).isEqualTo(RejectionReason.ARCHIVE_IMAGE_REQUIRED);
      assertThat(reason(covered, kept, command)).isNull();
      assertThat(reason(keyThatIs(KeyState.ACTIVE), bare, command)).isNull();
    }
  }

  @Test
  void givenKeyThatIsNotWhollyDestroyed_whenAVersionIsRecovered_thenNotYet() {
    Key key = keyThatIs(KeyState.ACTIVE).destroyed(1);
    KeyVersion gone = archived(versionThatIs(KeyState.DESTROYED));

    assertThat(reason(key, gone, recover(COMMITMENT, material(9))))
        .isEqualTo(RejectionReason.KEY_STATE_FORBIDS);
    assertThat(reason(key, gone, new KeyCommand.DeleteImage(NAME, 1, "", "")))
        .isEqualTo(RejectionReason.KEY_STATE_FORBIDS);
    assertThat(reason(key.destroyed(0), gone, recover(COMMITMENT, material(9)))).isNull();
  }

  @ParameterizedTest
  @EnumSource(value = KeyState.class, names = "DESTROYED", mode = Mode.EXCLUDE)
  void givenVersionWithMaterial_whenArchived_thenItMayBe(KeyState state) {
    KeyVersion version = versionThatIs(state, 1);

    assertThat(reason(keyThatIs(KeyState.ACTIVE), version, archive(null)))
        .isEqualTo(RejectionReason.ARCHIVE_IMAGE_REQUIRED);
    assertThat(events(keyThatIs(KeyState.ACTIVE), version, archive(SEALED)))
        .containsExactly(new KeyEvent.Archived(NAME, NOON, 1, COMMITMENT, IMAGE));
  }

  @Test
  void givenNothingToArchive_whenArchived_thenTheReasonSaysWhat() {
    assertThat(reason(null, null, archive(SEALED))).isEqualTo(RejectionReason.KEY_NOT_FOUND);
    assertThat(reason(keyThatIs(KeyState.ACTIVE), null, archive(SEALED)))
        .isEqualTo(RejectionReason.KEY_VERSION_NOT_FOUND);
    assertThat(
            reason(keyThatIs(KeyState.ACTIVE), versionThatIs(KeyState.DESTROYED), archive(SEALED)))
        .isEqualTo(RejectionReason.KEY_STATE_FORBIDS);
  }

  @Test
  void givenDestroyedVersion_whenRecoveredWithWhatWasArchived_thenItIsWithProvenance() {
    KeyVersion version = archived(versionThatIs(KeyState.DESTROYED));

    assertThat(events(keyThatIs(KeyState.ACTIVE), version, recover(COMMITMENT, material(9))))
        .containsExactly(
            new KeyEvent.Recovered(
                NAME,
                NOON,
                1,
                material(9),
                new KeyEvent.Recovery(ALICE.uri(), "p-1", IMAGE, "old backups"),
                null));
  }

  /** Release 0.4 keeps the count after a recovery from escrow, and all replicas must agree. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void givenDestroyedVersion_whenRecovered_thenOnlyABackupLowersTheCount(boolean fromBackup) {
    KeyVersion gone = archived(versionThatIs(KeyState.DESTROYED));
    ErasureState before =
        ErasureState.start().counting(null, material(9)).counting(material(9), null);
    KeyEvent event =
        new KeyEvent.Recovered(
            NAME,
            NOON,
            1,
            material(9),
            new KeyEvent.Recovery(ALICE.uri(), "", IMAGE, ""),
            fromBackup ? new DestroyedVersion(NOON, 1, false, false, false) : null);

    ErasureState after =
        before.countingVersion(gone, KeyEvolution.evolveVersion(gone, event), event);

    assertThat(after.destroyed().total()).isEqualTo(fromBackup ? 0 : 1);
  }

  @Test
  void givenAnythingElse_whenRecovered_thenRefused() {
    Key key = keyThatIs(KeyState.ACTIVE);
    KeyVersion destroyed = archived(versionThatIs(KeyState.DESTROYED));

    assertThat(reason(null, null, recover(COMMITMENT, material(9))))
        .isEqualTo(RejectionReason.KEY_NOT_FOUND);
    assertThat(reason(key, null, recover(COMMITMENT, material(9))))
        .isEqualTo(RejectionReason.KEY_VERSION_NOT_FOUND);
    assertThat(reason(key, destroyed, recover(digest(3), material(9))))
        .isEqualTo(RejectionReason.RECOVERY_MISMATCH);
    assertThat(reason(key, destroyed, recover(COMMITMENT, null)))
        .isEqualTo(RejectionReason.RECOVERY_MISMATCH);
    assertThat(reason(key, versionThatIs(KeyState.DESTROYED), recover(COMMITMENT, material(9))))
        .isEqualTo(RejectionReason.IMAGE_NOT_FOUND);
    for (KeyState state : KeyState.values()) {
      if (state != KeyState.DESTROYED) {
        assertThat(reason(key, archived(versionThatIs(state)), recover(COMMITMENT, material(9))))
            .isEqualTo(RejectionReason.KEY_STATE_FORBIDS);
      }
    }
  }

  @Test
  void givenVersions_whenTheirImagesAreDeleted_thenOnlyThoseOfDestroyedOnesGo() {
    Key key = keyThatIs(KeyState.ACTIVE);
    KeyCommand delete = new KeyCommand.DeleteImage(NAME, 1, "", "law");

    assertThat(events(key, archived(versionThatIs(KeyState.DESTROYED)), delete))
        .containsExactly(new KeyEvent.ImageDeleted(NAME, NOON, 1, "law"));
    assertThat(reason(key, archived(versionThatIs(KeyState.DEACTIVATED)), delete))
        .isEqualTo(RejectionReason.KEY_STATE_FORBIDS);
    assertThat(reason(key, versionThatIs(KeyState.DESTROYED), delete))
        .isEqualTo(RejectionReason.IMAGE_NOT_FOUND);
    assertThat(reason(null, null, delete)).isEqualTo(RejectionReason.KEY_NOT_FOUND);
    assertThat(reason(key, null, delete)).isEqualTo(RejectionReason.KEY_VERSION_NOT_FOUND);
  }

  @Test
  void givenKey_whenItsVersionsAreArchivedAndDestroyed_thenTheyAreCountedOnce() {
    KeyEvent archived = new KeyEvent.Archived(NAME, NOON, 1, COMMITMENT, IMAGE);
    KeyEvent destroyed = new KeyEvent.Destroyed(NAME, NOON, 1, "");
    KeyVersion version = versionThatIs(KeyState.ACTIVE, 1);
    Key key = keyThatIs(KeyState.ACTIVE, 3);

    Key once = KeyEvolution.evolve(key, version, archived);
    KeyVersion withImage = KeyEvolution.evolveVersion(version, archived);
    assertThat(once.coveredVersions()).isEqualTo(1);
    assertThat(once.revision()).isEqualTo(key.revision() + 1);
    assertThat(withImage.archive()).isEqualTo(ARCHIVE);
    assertThat(KeyEvolution.evolve(once, withImage, archived).coveredVersions()).isEqualTo(1);
    assertThat(KeyEvolution.evolve(once, withImage, destroyed).coveredVersions()).isEqualTo(1);
    assertThat(KeyEvolution.evolve(key, version, destroyed).coveredVersions()).isEqualTo(1);
    assertThat(KeyEvolution.evolveVersion(withImage, destroyed).archive()).isEqualTo(ARCHIVE);
    assertThat(
            KeyEvolution.evolve(key, null, new KeyEvent.Destroyed(NAME, NOON, 0, ""))
                .coveredVersions())
        .isEqualTo(3);
  }

  @Test
  void givenDestroyedVersion_whenRecovered_thenItIsNotInUse() {
    KeyVersion compromised = archived(versionThatIs(KeyState.DESTROYED));
    KeyVersion clean = archived(versionThatIs(KeyState.DEACTIVATED)).destroyed();

    assertThat(KeyEvolution.evolveVersion(compromised, recovered()).state())
        .isEqualTo(KeyState.COMPROMISED);
    KeyVersion back = KeyEvolution.evolveVersion(clean, recovered());
    assertThat(back.state()).isEqualTo(KeyState.DEACTIVATED);
    assertThat(back.material()).isEqualTo(material(9));
    assertThat(back.archive()).isEqualTo(ARCHIVE);
  }

  @Test
  void givenDestroyedKey_whenAVersionIsRecovered_thenTheKeyIsBackAndNotInUse() {
    KeyVersion version = archived(versionThatIs(KeyState.DESTROYED));
    Key clean = keyThatIs(KeyState.DEACTIVATED).destroyed(0);

    assertThat(KeyEvolution.evolve(clean, version, recovered()).state())
        .isEqualTo(KeyState.DEACTIVATED);
    assertThat(KeyEvolution.evolve(keyThatIs(KeyState.DESTROYED), version, recovered()).state())
        .isEqualTo(KeyState.COMPROMISED);
    assertThat(KeyEvolution.evolve(keyThatIs(KeyState.ACTIVE), version, recovered()).state())
        .isEqualTo(KeyState.ACTIVE);
  }

  @Test
  void givenEventsThatCannotFollow_whenFolded_thenTheLogIsCorrupt() {
    KeyVersion destroyed = versionThatIs(KeyState.DESTROYED);
    KeyVersion active = archived(versionThatIs(KeyState.ACTIVE));
    KeyEvent archived = new KeyEvent.Archived(NAME, NOON, 1, COMMITMENT, IMAGE);
    KeyEvent deleted = new KeyEvent.ImageDeleted(NAME, NOON, 1, "");

    assertImpossible(destroyed, archived);
    assertImpossible(destroyed, recovered());
    assertImpossible(destroyed, deleted);
    assertImpossible(active, recovered());
    assertImpossible(active, deleted);
    for (KeyEvent event : List.of(archived, recovered(), deleted)) {
      assertImpossible(null, event);
      assertThatThrownBy(() -> KeyEvolution.evolve(null, event))
          .isInstanceOf(CorruptLogException.class);
    }
    assertThat(KeyEvolution.evolveVersion(archived(destroyed), deleted).archive()).isNull();
  }

  private static void assertImpossible(@Nullable KeyVersion before, KeyEvent event) {
    assertThatThrownBy(() -> KeyEvolution.evolveVersion(before, event))
        .isInstanceOf(CorruptLogException.class);
  }

  private static KeyEvent recovered() {
    return new KeyEvent.Recovered(
        NAME, NOON, 1, material(9), new KeyEvent.Recovery(ALICE.uri(), "", IMAGE, ""), null);
  }

  private static KeyCommand archive(@Nullable EscrowCopy image) {
    return new KeyCommand.Archive(NAME, 1, image);
  }

  private static KeyCommand recover(Digest commitment, @Nullable WrappedMaterial material) {
    return new KeyCommand.Recover(NAME, 1, commitment, material, "p-1", "old backups");
  }

  private static KeyCommand revoke(int version, RevocationReason reason) {
    return new KeyCommand.Revoke(NAME, version, reason, null);
  }

  private static @Nullable RejectionReason reason(
      @Nullable Key key, @Nullable KeyVersion version, KeyCommand command) {
    return KeyDecider.decide(key, version, command, NOON, ALICE)
            instanceof KeyDecision.Rejected rejected
        ? rejected.rejection().reason()
        : null;
  }

  private static List<KeyEvent> events(Key key, KeyVersion version, KeyCommand command) {
    return ((KeyDecision.Accepted) KeyDecider.decide(key, version, command, NOON, ALICE)).events();
  }

  private static KeyVersion archived(KeyVersion version) {
    return version.archived(ARCHIVE);
  }

  private static Key mirrored(Key key) {
    KeyAttributes was = key.attributes();
    return key.withAttributes(
        new KeyAttributes(
            was.usagePeriods(),
            was.labels(),
            was.owner(),
            was.description(),
            was.deletable(),
            was.exportable(),
            true,
            was.rotation(),
            was.budget()),
        key.schedule());
  }

  private static Digest digest(int value) {
    byte[] bytes = new byte[Digest.LENGTH];
    Arrays.fill(bytes, (byte) value);
    return new Digest(bytes);
  }
}
