// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.InvalidMaterialException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.testing.Seeds;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Changes bytes of what comes from outside, and cuts it off. Whatever a library makes of that, a
 * caller sees one exception without a cause.
 */
@Tag("sweep")
class MalformedInputTest {
  private static final int ROUNDS = Seeds.count(200);
  private static final byte[] MESSAGE = {1, 2, 3};
  private static final EntropySource ENTROPY = new SystemEntropy();

  private final long seed = Seeds.first();
  private final Random random = new Random(seed);

  static Stream<Scheme> quickSchemes() {
    return SchemeRegistry.all().stream().filter(scheme -> !scheme.name().startsWith("SLH"));
  }

  static Stream<KeyKind> quickPairs() {
    return KeyKindRegistry.all().stream()
        .filter(kind -> kind instanceof KeyPairKind && !kind.label().startsWith("SLH"));
  }

  @ParameterizedTest
  @MethodSource("quickSchemes")
  void givenChangedInput_whenUsed_thenItIsRefusedInOneWay(Scheme scheme) {
    KeyKind kind = KeyKindRegistry.of(scheme.keyLabels().iterator().next());
    SecretBytes key =
        kind instanceof RsaKeyKind ? RsaSelfTestKey.material() : GeneratedKeys.of(kind);
    byte[] publicKey = kind.publicKey(key);
    if (scheme instanceof EncryptionScheme encryption) {
      byte[] nonce = ENTROPY.bytes(EncryptionScheme.NONCE_BYTES);
      byte[] body = encryption.encrypt(key, nonce, ENTROPY, MESSAGE, MESSAGE);
      change(body, changed -> encryption.decrypt(key, MESSAGE, changed), /* mustRefuse= */ true);
    }
    if (scheme instanceof PublicKeyEncryption encryption && publicKey != null) {
      change(publicKey, der -> encryption.encryptFor(der, ENTROPY, MESSAGE, MESSAGE), false);
    }
    if (scheme instanceof KeyWrapScheme wrapping) {
      byte[] wrapped = wrapping.wrap(key, key);
      change(wrapped, changed -> wrapping.unwrap(key, changed), /* mustRefuse= */ true);
    }
    if (scheme instanceof KeyAgreementScheme agreement && publicKey != null) {
      change(publicKey, der -> agreement.agree(key, der), false);
    }
    if (scheme instanceof KemScheme encapsulation && publicKey != null) {
      byte[] ciphertext = encapsulation.encapsulate(publicKey, ENTROPY).ciphertext();
      change(publicKey, der -> encapsulation.encapsulate(der, ENTROPY), false);
      change(ciphertext, changed -> encapsulation.decapsulate(key, changed), false);
    }
    if (scheme instanceof SignatureScheme signing && publicKey != null) {
      byte[] signature = signing.sign(key, ENTROPY, MESSAGE);
      change(signature, changed -> verified(signing, publicKey, changed), /* mustRefuse= */ true);
      change(publicKey, der -> signing.verify(der, MESSAGE, signature), false);
    }
  }

  @ParameterizedTest
  @MethodSource("quickPairs")
  void givenChangedMaterial_whenChecked_thenItIsRefusedInOneWay(KeyKind kind) {
    byte[] material = GeneratedKeys.of(kind).lend(byte[]::clone);

    change(material, changed -> kind.check(SecretBytes.takeOwnership(changed)), false);
  }

  private static void verified(SignatureScheme signing, byte[] publicKey, byte[] signature) {
    if (!signing.verify(publicKey, MESSAGE, signature)) {
      throw new InvalidCryptoInputException();
    }
  }

  private void change(byte[] input, Consumer<byte[]> use, boolean mustRefuse) {
    for (int round = 0; round < ROUNDS; round++) {
      byte[] changed = changed(input);
      try {
        use.accept(changed);
        assertThat(mustRefuse).as("accepted in round %d, seed %d", round, seed).isFalse();
      } catch (InvalidCryptoInputException | InvalidMaterialException e) {
        assertThat(e).hasNoCause();
      } catch (RuntimeException e) {
        fail("round " + round + " of seed " + seed, e);
      }
    }
  }

  /**
   * A changed bit, most often near the start, where structures are described; or another length.
   */
  private byte[] changed(byte[] input) {
    int choice = random.nextInt(10);
    if (choice == 0) {
      return Arrays.copyOf(input, random.nextInt(input.length));
    }
    if (choice == 1) {
      return Arrays.copyOf(input, input.length + 1 + random.nextInt(20));
    }
    byte[] changed = input.clone();
    int reach = choice < 6 ? Math.min(40, input.length) : input.length;
    changed[random.nextInt(reach)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
    return changed;
  }
}
