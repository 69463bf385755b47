// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The uses of a key as the {@link ReferenceModel} sees them, named as their audit records are. */
enum KeyUseModel {
  RETRIEVE_KEY(true, ""),
  RETRIEVE_KEY_VERSION(false, ""),
  ENCRYPT(true, "ENCRYPT"),
  DECRYPT(false, "DECRYPT"),
  RE_ENCRYPT(false, "DECRYPT"),
  GENERATE_DATA_KEY(true, "ENCRYPT"),
  WRAP_KEY(true, "WRAP_KEY"),
  UNWRAP_KEY(false, "UNWRAP_KEY"),
  SIGN(true, "SIGN"),
  VERIFY(false, "VERIFY"),
  GENERATE_MAC(true, "MAC_GENERATE"),
  VERIFY_MAC(false, "MAC_VERIFY"),
  DERIVE_KEY(true, "DERIVE_KEY"),
  AGREE_KEY(false, "KEY_AGREEMENT"),
  ENCAPSULATE(true, "KEY_AGREEMENT"),
  DECAPSULATE(false, "KEY_AGREEMENT"),
  GET_PUBLIC_KEY(false, ""),
  IMPORT_MATERIAL(false, "DECRYPT"),
  EXPORT_KEY(false, "");

  private static final Map<String, KeyUseModel> BY_NAME =
      Stream.of(values()).collect(Collectors.toUnmodifiableMap(Enum::name, use -> use));

  private final boolean protects;
  private final String usage;

  KeyUseModel(boolean protects, String usage) {
    this.protects = protects;
    this.usage = usage;
  }

  /** Null if this operation is no use of a key. */
  static @Nullable KeyUseModel of(String operation) {
    return BY_NAME.get(operation);
  }

  boolean protects() {
    return protects;
  }

  /** What the key must be for; empty if any key will do. */
  String usage() {
    return usage;
  }

  boolean isRetrieval() {
    return this == RETRIEVE_KEY || this == RETRIEVE_KEY_VERSION;
  }

  boolean releasesMaterial() {
    return isRetrieval() || this == EXPORT_KEY;
  }
}
