// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.v1.KeyUsage;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What AWS calls the purposes of keys. */
@SuppressWarnings("ImmutableEnumChecker") // the lists cannot be changed
enum AwsKeyUsage {
  ENCRYPT_DECRYPT("EncryptionAlgorithms", KeyUsage.KEY_USAGE_ENCRYPT, KeyUsage.KEY_USAGE_DECRYPT),
  SIGN_VERIFY("SigningAlgorithms", KeyUsage.KEY_USAGE_SIGN, KeyUsage.KEY_USAGE_VERIFY),
  GENERATE_VERIFY_MAC(
      "MacAlgorithms", KeyUsage.KEY_USAGE_MAC_GENERATE, KeyUsage.KEY_USAGE_MAC_VERIFY),
  KEY_AGREEMENT("KeyAgreementAlgorithms", KeyUsage.KEY_USAGE_KEY_AGREEMENT);

  private final String algorithmsField;
  private final List<KeyUsage> usages;

  AwsKeyUsage(String algorithmsField, KeyUsage... usages) {
    this.algorithmsField = algorithmsField;
    this.usages = List.of(usages);
  }

  /** Null for a purpose that AWS does not know. */
  static @Nullable AwsKeyUsage of(List<KeyUsage> usages) {
    return Stream.of(values())
        .filter(each -> each.usages.containsAll(usages))
        .findFirst()
        .orElse(null);
  }

  /** The field in which a response lists the algorithms for this purpose. */
  String algorithmsField() {
    return algorithmsField;
  }

  List<KeyUsage> usages() {
    return usages;
  }
}
