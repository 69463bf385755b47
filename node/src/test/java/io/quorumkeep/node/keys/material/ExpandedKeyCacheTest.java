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
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyAttributes;
import io.quorumkeep.node.domain.key.KeySchedule;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.UsagePeriods;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExpandedKeyCacheTest {
  private static final String CLUSTER = "0b1f8c2e-5a3d-4e6f-9a7b-1c2d3e4f5a6b";

  private final SystemEntropy entropy = new SystemEntropy();
  private final EpochSecrets secrets = new EpochSecrets();
  private KeyMaterialService materials;
  private int opened;

  @BeforeEach
  void open() {
    secrets.add(1, SecretBytes.takeOwnership(entropy.bytes(EpochSecrets.SECRET_BYTES)));
    ErasureState state =
        new ErasureState(
            1,
            new TreeMap<>(Map.of(1, secrets.fingerprint(1, CLUSTER))),
            EpochCounts.NONE,
            EpochCounts.NONE,
            null,
            0,
            null,
            0);
    materials =
        new KeyMaterialService(
            new KeyMaterialWrapper(secrets, entropy),
            secrets,
            () -> CLUSTER,
            () -> state,
            label -> true);
  }

  @AfterEach
  void close() {
    secrets.close();
  }

  /** The use of a new key pair. */
  private KeyUseResult.Allowed use(KeyAlgorithm algorithm, String id) {
    KeyUsages usages = KeyUsages.DATA_ENCRYPTION;
    KeyName name = new KeyName("pay", id);
    Key key =
        new Key(
            name,
            algorithm,
            usages,
            KeyState.ACTIVE,
            1,
            Instant.EPOCH,
            "admin",
            KeyAttributes.of(UsagePeriods.WITHOUT_END, List.of()),
            KeySchedule.NOTHING,
            null,
            1);
    return new KeyUseResult.Allowed(
        1,
        key,
        new KeyVersion(
            1,
            KeyState.ACTIVE,
            Instant.EPOCH,
            null,
            null,
            materials.generate(name, 1, algorithm, usages)));
  }

  private SecretBytes material(KeyUseResult.Allowed use) {
    opened++;
    return Objects.requireNonNull(materials.openOrNull(use));
  }

  private byte[] privateKey(ExpandedKeyCache keys, KeyUseResult.Allowed use) {
    try (SecretBytes key = Objects.requireNonNull(keys.privateKey(use, () -> material(use)))) {
      return key.lend(byte[]::clone);
    }
  }

  @Test
  void givenKeyPairThatWasUsed_whenUsedAgain_thenItsMaterialStaysClosed() {
    ExpandedKeyCache keys = new ExpandedKeyCache(materials);
    KeyUseResult.Allowed use = use(KeyAlgorithm.ML_DSA_65, "receipts");

    byte[] first = privateKey(keys, use);
    byte[] publicKey = keys.publicKey(use, () -> material(use));

    assertThat(opened).isEqualTo(2);
    assertThat(privateKey(keys, use)).isEqualTo(first);
    assertThat(keys.publicKey(use, () -> material(use))).isEqualTo(publicKey);
    assertThat(opened).isEqualTo(2);
  }

  @Test
  void givenSameNameWithOtherMaterial_whenUsed_thenNothingOfTheOldOneIsLeft() {
    ExpandedKeyCache keys = new ExpandedKeyCache(materials);
    KeyUseResult.Allowed old = use(KeyAlgorithm.ML_DSA_44, "receipts");
    KeyUseResult.Allowed next = use(KeyAlgorithm.ML_DSA_44, "receipts");
    byte[] first = privateKey(keys, old);

    assertThat(privateKey(keys, next)).isNotEqualTo(first);
    assertThat(opened).isEqualTo(2);
  }

  @Test
  void givenForgottenSecret_whenUsedAgain_thenWhatIsRememberedDoesNotOpen() {
    ExpandedKeyCache keys = new ExpandedKeyCache(materials);
    KeyUseResult.Allowed use = use(KeyAlgorithm.ML_DSA_44, "receipts");
    var unused = privateKey(keys, use);

    secrets.remove(1);

    assertThatThrownBy(() -> privateKey(keys, use)).isInstanceOf(NullPointerException.class);
    assertThat(opened).isEqualTo(2);
  }

  @Test
  void givenMoreKeysThanHaveRoom_whenUsed_thenTheOldestAreForgotten() {
    ExpandedKeyCache keys = new ExpandedKeyCache(materials, 2, 1 << 20);
    List<KeyUseResult.Allowed> uses =
        List.of(
            use(KeyAlgorithm.EC_P256, "a"),
            use(KeyAlgorithm.EC_P256, "b"),
            use(KeyAlgorithm.EC_P256, "c"));
    uses.forEach(use -> keys.publicKey(use, () -> material(use)));

    uses.forEach(use -> keys.publicKey(use, () -> material(use)));

    assertThat(opened).isEqualTo(6);
  }

  @Test
  void givenKeysWithoutLongForm_whenAsked_thenNothingIsRemembered() {
    ExpandedKeyCache keys = new ExpandedKeyCache(materials);
    KeyUseResult.Allowed use = use(KeyAlgorithm.ED25519, "receipts");

    assertThat(keys.privateKey(use, () -> material(use))).isNull();
  }
}
