// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.material;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.KeyMaterialWrapper;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.erasure.EpochCounts;
import io.quorumkeep.node.domain.erasure.EpochOffer;
import io.quorumkeep.node.domain.erasure.ErasurePhase;
import io.quorumkeep.node.domain.erasure.ErasureRun;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyMaterialServiceTest {
  private static final String CLUSTER = "0b1f8c2e-5a3d-4e6f-9a7b-1c2d3e4f5a6b";
  private static final String ANOTHER = "0123456789abcdef".repeat(4);
  private static final Instant TIME = Instant.parse("2026-03-01T12:00:00Z");
  private static final KeyName NAME = new KeyName("pay", "card");

  private final SystemEntropy entropy = new SystemEntropy();
  private final EpochSecrets secrets = new EpochSecrets();

  @AfterEach
  void close() {
    secrets.close();
  }

  @Test
  void givenSecretThatTheClusterTook_whenWrapped_thenInTheNewEpoch() {
    add(2);
    KeyMaterialService materials = materials(turnedTo(secrets.fingerprint(2, CLUSTER)));

    assertThat(materials.isSealed()).isFalse();
    assertThat(generate(materials).epoch()).isEqualTo(2);
  }

  @Test
  void givenSecretOfItsOwnThatNobodyTook_whenTheEpochTurned_thenNothingIsWrappedUnderIt() {
    add(2);
    KeyMaterialService materials = materials(turnedTo(ANOTHER));

    assertThat(materials.isSealed()).isTrue();
    assertThatThrownBy(() -> generate(materials))
        .isInstanceOfSatisfying(
            RequestFailedException.class,
            e -> assertThat(e.failure()).isEqualTo(RequestFailure.SEALED));
    assertThat(materials.unopened(versionIn(2))).isEqualTo(RequestFailure.OUTCOME_UNKNOWN);
  }

  @Test
  void givenSecretOfAnAbandonedFormation_whenTheClusterBeganWithAnother_thenSealed() {
    add(1);
    KeyMaterialService materials = materials(state(1, ANOTHER, null));

    assertThat(materials.isSealed()).isTrue();
    assertThatThrownBy(() -> generate(materials))
        .isInstanceOfSatisfying(
            RequestFailedException.class,
            e -> assertThat(e.failure()).isEqualTo(RequestFailure.SEALED));
    assertThat(materials.unopened(versionIn(1))).isEqualTo(RequestFailure.OUTCOME_UNKNOWN);
  }

  @Test
  void givenErasureThatHasNotTurned_whenWrapped_thenInTheOldEpoch() {
    add(1);
    add(2);
    ErasureRun run =
        new ErasureRun(
            ErasurePhase.DISTRIBUTING,
            2,
            TIME,
            "admin",
            "",
            List.of("n1"),
            new EpochOffer(ANOTHER, "n1"),
            List.of(),
            null,
            0,
            0,
            List.of(),
            List.of());
    KeyMaterialService materials = materials(state(1, secrets.fingerprint(1, CLUSTER), run));

    assertThat(materials.isSealed()).isFalse();
    assertThat(generate(materials).epoch()).isEqualTo(1);
  }

  private void add(int epoch) {
    secrets.add(epoch, SecretBytes.takeOwnership(entropy.bytes(EpochSecrets.SECRET_BYTES)));
  }

  private KeyMaterialService materials(ErasureState state) {
    return new KeyMaterialService(
        new KeyMaterialWrapper(secrets, entropy),
        secrets,
        () -> CLUSTER,
        () -> state,
        label -> true);
  }

  private static WrappedMaterial generate(KeyMaterialService materials) {
    return materials.generate(NAME, 1, KeyAlgorithm.AES_256, KeyUsages.DATA_ENCRYPTION);
  }

  private static KeyVersion versionIn(int epoch) {
    return new KeyVersion(
        1, KeyState.PRE_ACTIVE, TIME, null, null, new WrappedMaterial(epoch, new byte[] {1}));
  }

  private static ErasureState turnedTo(String fingerprint) {
    return state(
        2,
        fingerprint,
        new ErasureRun(
            ErasurePhase.REWRAPPING,
            2,
            TIME,
            "admin",
            "",
            List.of("n1"),
            new EpochOffer(fingerprint, "n1"),
            List.of("n1"),
            TIME,
            0,
            0,
            List.of(),
            List.of()));
  }

  private static ErasureState state(int epoch, String fingerprint, @Nullable ErasureRun run) {
    return new ErasureState(
        epoch,
        new TreeMap<>(Map.of(epoch, fingerprint)),
        EpochCounts.NONE,
        EpochCounts.NONE,
        run,
        0,
        null,
        0);
  }
}
