// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.crypto.AesGcm;
import io.quorumkeep.node.crypto.SealedBox;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.UnwrapException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class XWingBoxTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final byte[] DATA = {1, 2, 3};

  /** The first test vector of draft-connolly-cfrg-xwing-kem. */
  private static final byte[] SEED =
      HEX.parseHex("7f9c2ba4e88f827d616045507605853ed73b8093f6efbc88eb1a6eacfa66ef26");

  private static final byte[] ENCAPSULATION_SEED =
      HEX.parseHex(
          "3cb1eea988004b93103cfb0aeefd2a686e01fa4a58e8a3639ca8a1e3f9ae57e2"
              + "35b8cc873c23dc62b8d260169afa2f75ab916a58d974918835d25e6a435085b2");
  private static final byte[] SHARED_SECRET =
      HEX.parseHex("d2df0522128f09dd8e2c92b1e905c793d8f57a54c3da25861f10bf4ca613e384");

  private final SealedBox box = new XWingBox();

  @Test
  void givenTheVectorOfTheDraft_whenSealed_thenKeyEncapsulationAndSecretAreItsOwn()
      throws Exception {
    byte[] publicKey = box.publicKey(SEED);
    byte[] sealed;
    try (SecretBytes secret = SecretBytes.takeOwnership(new byte[32])) {
      sealed = new XWingBox(new KnownNumbers(ENCAPSULATION_SEED)).seal(publicKey, secret, DATA);
    }
    byte[] encapsulation = Arrays.copyOf(sealed, 1120);

    assertThat(sha256(publicKey))
        .isEqualTo("2e816deebcd76c5c80d0cd2d174478871658e8e2ff42bc9d4a6e486372e856bb");
    assertThat(sha256(encapsulation))
        .isEqualTo("17cd532d657e44c897ca6583e548a5424fc70bf54f99515a4d2bcf99e3469f33");
    assertThat(XWingBox.agree(SEED, encapsulation)).isEqualTo(SHARED_SECRET);
    byte[] bound = Arrays.copyOf(encapsulation, encapsulation.length + DATA.length);
    System.arraycopy(DATA, 0, bound, encapsulation.length, DATA.length);
    assertThat(AesGcm.open(SHARED_SECRET, new byte[12], bound, sealed, 1120))
        .isEqualTo(new byte[32]);
  }

  @Test
  void givenSealed_whenOpenedWithAnotherSeedOrForOtherDataOrChanged_thenRefused() {
    byte[] seed = new SystemEntropy().bytes(SealedBox.SEED_BYTES);
    byte[] sealed;
    try (SecretBytes secret = SecretBytes.takeOwnership(new byte[] {7})) {
      sealed = box.seal(box.publicKey(seed), secret, DATA);
    }

    try (SecretBytes opened = box.open(seed, sealed, DATA)) {
      assertThat(opened.<byte[]>lend(byte[]::clone)).containsExactly(7);
    }
    assertThatThrownBy(() -> box.open(SEED, sealed, DATA)).isInstanceOf(UnwrapException.class);
    assertThatThrownBy(() -> box.open(seed, sealed, new byte[0]))
        .isInstanceOf(UnwrapException.class);
    assertThatThrownBy(() -> box.open(seed, new byte[1000], DATA))
        .isInstanceOf(UnwrapException.class);
    for (int at = 0; at < sealed.length; at += 37) {
      byte[] changed = sealed.clone();
      changed[at] ^= 1;
      assertThatThrownBy(() -> box.open(seed, changed, DATA)).isInstanceOf(UnwrapException.class);
    }
  }

  private static String sha256(byte[] bytes) throws Exception {
    return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }

  /** Gives out numbers that a vector names. */
  private static final class KnownNumbers extends SecureRandom {
    private static final long serialVersionUID = 1L;
    private final byte[] numbers;
    private int at;

    KnownNumbers(byte[] numbers) {
      this.numbers = numbers;
    }

    @Override
    public void nextBytes(byte[] target) {
      System.arraycopy(numbers, at, target, 0, target.length);
      at += target.length;
    }
  }
}
