// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.KeyKindRegistry;
import io.quorumkeep.node.crypto.algorithm.Scheme;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;

/** Finds schemes by the names that vector files use. */
final class SchemeLookup {
  private static final Map<String, String> OTHER_NAMES = Map.of("AESWRAP", "AESKW");
  private static final Map<String, String> CURVES =
      Map.of(
          "secp256r1",
          "EC_P256",
          "P-256",
          "EC_P256",
          "secp384r1",
          "EC_P384",
          "P-384",
          "EC_P384",
          "secp521r1",
          "EC_P521",
          "P-521",
          "EC_P521",
          "secp256k1",
          "EC_SECP256K1");

  private SchemeLookup() {}

  /** The scheme with a name, of which only letters and digits count. */
  static <T extends Scheme> T scheme(Class<T> use, String name) {
    String plain = plain(name);
    String wanted = OTHER_NAMES.getOrDefault(plain, plain);
    return SchemeRegistry.all().stream()
        .filter(scheme -> use.isInstance(scheme) && plain(scheme.name()).equals(wanted))
        .map(use::cast)
        .findFirst()
        .orElseThrow(() -> new UnsupportedVectorException("no " + name));
  }

  /** The label of the keys of a curve. */
  static String curve(String name) {
    String label = CURVES.get(name);
    UnsupportedVectorException.unless(label != null, "no curve " + name);
    return String.valueOf(label);
  }

  /** An AES key; cases with a length that AES does not have are refused like bad material. */
  static SecretBytes aes(byte[] key) {
    SecretBytes secret = secret(key);
    if (KeyKindRegistry.find("AES_" + key.length * Byte.SIZE) == null) {
      KeyKindRegistry.of("AES_256").check(secret);
    }
    return secret;
  }

  static SecretBytes secret(byte[] bytes) {
    return SecretBytes.takeOwnership(bytes.clone());
  }

  static boolean holds(SecretBytes secret, byte[] expected) {
    return secret.lend(bytes -> Arrays.equals(bytes, expected));
  }

  /** Gives these bytes, as often as somebody asks, and zeros after them. */
  static EntropySource fixed(byte[] bytes) {
    return target -> {
      Arrays.fill(target, (byte) 0);
      System.arraycopy(bytes, 0, target, 0, Math.min(bytes.length, target.length));
    };
  }

  static byte[] hex(String text) {
    return HexFormat.of().parseHex(text);
  }

  private static String plain(String name) {
    return name.replaceAll("[^A-Za-z0-9]", "").toUpperCase(Locale.ROOT);
  }
}
