// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.NamespacePolicy;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyWideningTest {
  @ParameterizedTest
  @CsvSource({
    "128, '', RSA_2048, 112, ''",
    "128, AES_256, ED25519, 128, AES_256 ED25519",
    "128, '', SECRET, 128, ''",
    "256, AES_256, SECRET, 256, AES_256 SECRET",
    "128, AES_256 RSA_2048, RSA_2048, 112, AES_256 RSA_2048",
    "256, AES_128 AES_256 RSA_4096_PKCS1, RSA_2048, 112, AES_256 RSA_2048 RSA_4096_PKCS1"
  })
  void givenPolicy_whenAllowingAType_thenLittleChanges(
      int floor, String list, String type, int newFloor, String newList) {
    assertThat(PolicyWidening.allowing(policy(floor, list), Set.copyOf(types(type)), () -> 14))
        .isEqualTo(policy(newFloor, newList));
  }

  @Test
  void givenHighMinimumAndNoList_whenAllowingAWeakType_thenAListKeepsOthersOut() {
    NamespacePolicy wider =
        PolicyWidening.allowing(policy(256, ""), Set.copyOf(types("ED25519")), () -> 14);

    assertThat(PolicyWidening.allowedBy(wider))
        .containsAll(PolicyWidening.allowedBy(policy(256, "")))
        .containsAll(types("ED25519"))
        .doesNotContainAnyElementsOf(types("AES_128 EC_P256 RSA_3072"));
  }

  @Test
  void givenOlderCluster_whenAListIsMade_thenItHasNoLaterTypeAndKeepsPkcs1Signing() {
    NamespacePolicy wider =
        PolicyWidening.allowing(policy(128, ""), Set.copyOf(types("RSA_3072_PKCS1")), () -> 13);

    assertThat(wider.getAlgorithmsList())
        .containsAll(types("AES_128 RSA_2048_PKCS1 RSA_3072_PKCS1 RSA_4096_PKCS1"))
        .doesNotContainAnyElementsOf(types("EC_SECP256K1 HMAC_SHA224 RSA_2048"));
  }

  private static NamespacePolicy policy(int floor, String list) {
    return NamespacePolicy.newBuilder()
        .setMinimumStrengthBits(floor)
        .addAllAlgorithms(types(list))
        .build();
  }

  private static List<KeyAlgorithm> types(String names) {
    return Stream.of(names.split(" ", -1))
        .filter(name -> !name.isEmpty())
        .map(name -> KeyAlgorithm.valueOf("KEY_ALGORITHM_" + name))
        .toList();
  }
}
