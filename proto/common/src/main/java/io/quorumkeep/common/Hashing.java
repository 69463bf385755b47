// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.common;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** SHA-256 without the checked exception. */
public final class Hashing {
  private Hashing() {}

  /** Hashes the concatenation of the parts. */
  public static byte[] sha256(byte[]... parts) {
    MessageDigest digest = newSha256();
    for (byte[] part : parts) {
      digest.update(part);
    }
    return digest.digest();
  }

  /** Looks up the provider on every call, because the CLI installs a faster one for large files. */
  public static MessageDigest newSha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JVM does not support SHA-256", e);
    }
  }
}
