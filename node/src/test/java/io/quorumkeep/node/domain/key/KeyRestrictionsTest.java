// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import static io.quorumkeep.node.domain.key.KeyFixtures.ALICE;
import static io.quorumkeep.node.domain.key.KeyFixtures.ATTRIBUTES;
import static io.quorumkeep.node.domain.key.KeyFixtures.CREATED;
import static io.quorumkeep.node.domain.key.KeyFixtures.NAME;
import static io.quorumkeep.node.domain.key.KeyFixtures.NOON;
import static io.quorumkeep.node.domain.key.KeyFixtures.material;
import static io.quorumkeep.node.domain.key.KeyFixtures.versionThatIs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorumkeep.node.domain.Permission;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Usages, traits, version limits and budgets, each at its boundary. */
class KeyRestrictionsTest {
  private static final KeyUsages CIPHER = KeyUsages.DATA_ENCRYPTION;
  private static final KeyAttributes ROTATING =
      KeyEdit.builder().rotation(new RotationPolicy(null, 5, 100)).build().appliedTo(ATTRIBUTES);

  @Test
  void givenUsagesAndTraits_whenEachUseIsTried_thenOnlyTheirOwnAreAllowed() {
    KeyUsages signing = new KeyUsages(KeyUsages.SIGN);

    assertThat(allowedUses(signing))
        .containsExactly(
            KeyUseKind.RETRIEVE,
            KeyUseKind.RETRIEVE_VERSION,
            KeyUseKind.SIGN,
            KeyUseKind.GET_PUBLIC_KEY,
            KeyUseKind.EXPORT_KEY);
    assertThat(allowedUses(signing.with(KeyTrait.MAC_SECRET)))
        .filteredOn(use -> !allowedUses(signing).contains(use))
        .containsExactly(KeyUseKind.GENERATE_MAC, KeyUseKind.VERIFY_MAC);
    assertThat(allowedUses(CIPHER.with(KeyTrait.IMPORT_ONLY)))
        .containsExactly(KeyUseKind.GET_PUBLIC_KEY, KeyUseKind.IMPORT_MATERIAL);
    assertThat(allowedUses(CIPHER.with(KeyTrait.EXTERNAL))).isEmpty();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new KeyUsages(KeyUsages.SIGN | KeyUsages.DECRYPT));
  }

  @Test
  void givenUsages_whenBoundToWrappedMaterial_thenTheStoredMaskNeverChanges() {
    assertThat(CIPHER.with(KeyTrait.DERIVED).boundMask()).isEqualTo(0x0200_004c);
  }

  @ParameterizedTest
  @CsvSource({"ENCRYPT, 2, false", "ENCRYPT, 3, true", "DECRYPT, 1, false", "DECRYPT, 2, true"})
  void givenMinimumVersions_whenAnOlderOneIsUsed_thenRefused(
      KeyUseKind use, int version, boolean allowed) {
    KeyAttributes limited =
        KeyEdit.builder()
            .versionLimits(new VersionLimits(true, 3, 2))
            .build()
            .appliedTo(ATTRIBUTES);

    assertThat(isAllowed(key(CIPHER, limited), version, use)).isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({"4, 40, true", "5, 40, false", "4, 41, false"})
  void givenPartlyUsedBudget_whenMoreIsAsked_thenOnlyTheRestIsGiven(
      long operations, long bytes, boolean allowed) {
    assertThat(
            new UsageBudget(10, 100).check(new Usage(1, 6, 60, NOON, 1), operations, bytes) == null)
        .isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({"3, 4, 99, 0", "3, 5, 0, 1", "3, 1, 100, 1", "2, 5, 100, 0"})
  void givenRotationByUse_whenTheCurrentVersionReachesIt_thenARotationIsTriggered(
      int version, long operations, long bytes, int events) {
    assertThat(
            KeyDecider.afterUse(
                key(CIPHER, ROTATING), version, new Usage(1, operations, bytes, NOON, 1), NOON))
        .hasSize(events);
  }

  @Test
  void givenExternalKey_whenItWouldGetGeneratedMaterial_thenRefused() {
    KeyUsages external = CIPHER.with(KeyTrait.EXTERNAL);
    KeyCommand create =
        new KeyCommand.Create(
            NAME, KeyAlgorithm.AES_256, external, false, null, ROTATING, material(1));

    assertThat(
            KeyDecider.decide(
                key(external, ATTRIBUTES),
                null,
                new KeyCommand.Rotate(NAME, 4, material(4)),
                NOON,
                ALICE))
        .isInstanceOf(KeyDecision.Rejected.class);
    assertThat(KeyDecider.decide(null, null, create, NOON, ALICE))
        .isInstanceOf(KeyDecision.Rejected.class);
  }

  @Test
  void givenCommandThatAlsoActivatesOrRegisters_whenAuthorized_thenItNeedsThatPermissionToo() {
    KeyCommand activate =
        new KeyCommand.Update(
            NAME, KeyEdit.builder().activation(new KeyEdit.Activation(NOON)).build(), 0, "");
    KeyCommand register =
        new KeyCommand.Create(
            NAME,
            KeyAlgorithm.AES_256,
            CIPHER,
            false,
            null,
            ATTRIBUTES,
            material(1),
            1,
            new NewVersion(List.of(), List.of(), /* registered= */ true));

    assertThat(activate.furtherPermissions()).containsExactly(Permission.ACTIVATE_KEY);
    assertThat(register.furtherPermissions()).containsExactly(Permission.REGISTER_MATERIAL);
  }

  @Test
  void givenRestoredKey_whenItRotatesOnSchedule_thenItSkipsTheVersionsThatMayBeLost() {
    Key due = key(CIPHER, ATTRIBUTES).withSchedule(new KeySchedule(null, NOON, null));

    assertThat(IntStream.rangeClosed(1, 9).boxed())
        .filteredOn(next ->
            ScheduledActionDecider.decide(
                    due,
                    null,
                    new ScheduledActionDecider.Due(
                        ScheduledActionKind.ROTATE, 0, next, material(next)),
                    NOON,
                    2)
                instanceof KeyDecision.Accepted)
        .containsExactly(6);
  }

  @Test
  void givenKeyThatBecameUndeletable_whenItsDestructionIsDue_thenItIsCanceled() {
    KeyAttributes kept = KeyEdit.builder().deletable(false).build().appliedTo(ATTRIBUTES);
    Key due = key(CIPHER, kept).withSchedule(new KeySchedule(null, null, NOON));

    assertThat(
            ScheduledActionDecider.decide(
                due,
                null,
                new ScheduledActionDecider.Due(ScheduledActionKind.DESTROY, 0, 0, null),
                NOON))
        .isEqualTo(
            KeyDecider.accepted(
                new KeyEvent.DestructionCancelled(NAME, NOON, 0, "the key is not deletable")));
  }

  @Test
  void givenHeaderlessCiphertext_whenRead_thenOnlyAnImportedVersionTakesVaultsFormat() {
    KeyVersion generated = versionThatIs(KeyState.ACTIVE);
    KeyVersion imported = generated.withImported(true);
    Key key = key(CIPHER, ATTRIBUTES);

    assertThat(KeyUseVariant.HEADERLESS.readsVaultFormat(key, imported)).isTrue();
    assertThat(KeyUseVariant.HEADERLESS.readsVaultFormat(key, generated)).isFalse();
    assertThat(KeyUseVariant.PLAIN.readsVaultFormat(key, imported)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"SUSPENDED", "DEACTIVATED"})
  void givenVersionPastItsCryptoperiod_whenReactivated_thenRefused(KeyState state) {
    Instant end = KeyFixtures.PERIODS.startingAt(CREATED).deactivation();

    assertThat(
            KeyDecider.decide(
                key(CIPHER, ATTRIBUTES),
                versionThatIs(state),
                new KeyCommand.Reactivate(NAME, 1),
                end,
                ALICE))
        .isInstanceOf(KeyDecision.Rejected.class);
  }

  @Test
  void givenEdit_whenItSetsOrKeepsTheRotationPeriod_thenARotationIsPlanned() {
    RotationPolicy daily = new RotationPolicy(Duration.ofDays(1), 0, 0);
    KeyCommand edit = new KeyCommand.Update(NAME, KeyEdit.builder().rotation(daily).build(), 0, "");
    Key key = key(CIPHER, ATTRIBUTES);

    for (Instant now : List.of(NOON, NOON.plusSeconds(60))) {
      KeyDecision decision = KeyDecider.decide(key, null, edit, now, ALICE);
      key = KeyEvolution.evolve(key, ((KeyDecision.Accepted) decision).events().get(0));

      assertThat(key.schedule().rotation()).isEqualTo(NOON.plus(Duration.ofDays(1)));
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "STORAGE")
  void givenPurposeOfAKey_whenNoCryptoperiodIsNamed_thenItStillEnds(KeyUsages.Purpose purpose) {
    assertThat(purpose.defaultPeriods().recipientUsage()).isNotNull();
  }

  private static List<KeyUseKind> allowedUses(KeyUsages usages) {
    return Stream.of(KeyUseKind.values())
        .filter(use -> isAllowed(key(usages, ATTRIBUTES), 3, use))
        .toList();
  }

  private static boolean isAllowed(Key key, int version, KeyUseKind use) {
    return KeyUseRules.check(
            key, versionThatIs(KeyState.ACTIVE, version), use, /* mayUseCompromised= */ false, NOON)
        == null;
  }

  private static Key key(KeyUsages usages, KeyAttributes attributes) {
    return new Key(
        NAME,
        KeyAlgorithm.AES_256,
        usages,
        KeyState.ACTIVE,
        3,
        CREATED,
        ALICE.uri(),
        attributes,
        KeySchedule.NOTHING,
        null,
        7);
  }
}
