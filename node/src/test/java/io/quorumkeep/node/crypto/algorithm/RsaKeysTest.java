// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.node.crypto.SecretBytes;
import java.lang.ref.WeakReference;
import java.security.interfaces.RSAPrivateCrtKey;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Isolated("pauses this JVM to collect garbage")
class RsaKeysTest {
  @Test
  void givenPrivateKey_whenItHasSigned_thenNothingRefersToIt() {
    WeakReference<RSAPrivateCrtKey> key = sign();

    await()
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> {
          System.gc();
          assertThat(key.refersTo(null)).as("the key is collected").isTrue();
        });
  }

  private static WeakReference<RSAPrivateCrtKey> sign() {
    try (SecretBytes material = GeneratedKeys.of(KeyKindRegistry.of("RSA_2048"))) {
      RSAPrivateCrtKey key = material.lend(RsaKeys::readPrivate);
      assertThat(RsaKeys.sign(key, new byte[] {2})).hasSize(256);
      return new WeakReference<>(key);
    }
  }
}
