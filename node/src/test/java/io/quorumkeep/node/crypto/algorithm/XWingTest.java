// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.crypto.SecretBytes;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The first vector of draft-connolly-cfrg-xwing-kem: Project Wycheproof has none for X-Wing. */
class XWingTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final String PKCS8 = "3034020100300d060b2b0601040183e62d81c87a0420";
  private static final String SEED =
      "7f9c2ba4e88f827d616045507605853ed73b8093f6efbc88eb1a6eacfa66ef26";
  private static final String RANDOM =
      "3cb1eea988004b93103cfb0aeefd2a686e01fa4a58e8a3639ca8a1e3f9ae57e2"
          + "35b8cc873c23dc62b8d260169afa2f75ab916a58d974918835d25e6a435085b2";
  private static final String SECRET =
      "d2df0522128f09dd8e2c92b1e905c793d8f57a54c3da25861f10bf4ca613e384";

  @Test
  void givenSeedOfTheDraft_whenEncapsulated_thenTheSecretIsTheOneOfTheDraft() {
    SecretBytes key = SecretBytes.takeOwnership(HEX.parseHex(PKCS8 + SEED));
    ByteBuffer random = ByteBuffer.wrap(HEX.parseHex(RANDOM));
    KemScheme xWing = SchemeRegistry.encapsulation("X_WING");
    byte[] publicKey = Objects.requireNonNull(KeyKindRegistry.of("X_WING").publicKey(key));

    EncapsulatedSecret made = xWing.encapsulate(publicKey, random::get);

    assertThat(made.secret().<String>lend(HEX::formatHex)).isEqualTo(SECRET);
    assertThat(xWing.decapsulate(key, made.ciphertext()).<String>lend(HEX::formatHex))
        .isEqualTo(SECRET);
  }
}
