// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SHA384Digest;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.junit.jupiter.api.Test;

/** Released builds derived keys with Bouncy Castle. */
class HkdfTest {
  private final Random random = new Random(1);

  @Test
  void givenInputsAtTheBlockBorders_whenDerived_thenBouncyCastleAgrees() {
    Map.of(
            Hkdf.SHA_256, new SHA256Digest(),
            Hkdf.SHA_384, new SHA384Digest(),
            Hkdf.SHA_512, new SHA512Digest())
        .forEach((hkdf, digest) -> {
          int block = hkdf.blockBytes();
          for (int length : new int[] {1, block, block + 1, hkdf.maxBytes()}) {
            for (int size : new int[] {0, 1, 64, 129}) {
              assertSame(hkdf, digest, size, length);
            }
          }
        });
  }

  private void assertSame(Hkdf hkdf, Digest digest, int size, int length) {
    byte[] key = bytes(32);
    byte[] salt = bytes(size);
    byte[] info = bytes(size);
    byte[] expected = new byte[length];
    HKDFBytesGenerator reference = new HKDFBytesGenerator(digest);
    reference.init(new HKDFParameters(key, salt, info));
    reference.generateBytes(expected, 0, length);

    assertThat(hkdf.derive(key, salt, info, length)).isEqualTo(expected);
  }

  private byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }
}
