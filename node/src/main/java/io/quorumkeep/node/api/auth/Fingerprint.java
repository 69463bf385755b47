// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.auth;

import io.quorumkeep.node.crypto.LoginSecrets;
import java.util.HexFormat;

/** Names a public key or a rule in a token: the first half of its SHA-256. */
public final class Fingerprint {
  private Fingerprint() {}

  public static String of(byte[] bytes) {
    return HexFormat.of().formatHex(LoginSecrets.digest(bytes), 0, 16);
  }
}
