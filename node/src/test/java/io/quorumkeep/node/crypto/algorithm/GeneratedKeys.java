// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One key of each kind for all tests in a JVM, because RSA and SLH-DSA keys take seconds. */
public final class GeneratedKeys {
  private static final Map<String, SecretBytes> KEYS = new ConcurrentHashMap<>();

  private GeneratedKeys() {}

  /** Returns a copy, which the caller may close. */
  public static SecretBytes of(KeyKind kind) {
    SecretBytes key =
        KEYS.computeIfAbsent(kind.label(), label -> kind.generate(new SystemEntropy()));
    return SecretBytes.takeOwnership(key.<byte[]>lend(byte[]::clone));
  }
}
