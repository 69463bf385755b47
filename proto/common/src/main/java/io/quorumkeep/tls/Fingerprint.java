// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import io.quorumkeep.common.Hashing;
import java.security.cert.X509Certificate;
import java.util.HexFormat;

/** Names a public key, or a rule in a token: the first half of its SHA-256. */
public final class Fingerprint {
  private Fingerprint() {}

  public static String of(byte[] bytes) {
    return HexFormat.of().formatHex(Hashing.sha256(bytes), 0, 16);
  }

  /** That of its key, which a renewal or a cross-signature does not change. */
  public static String of(X509Certificate certificate) {
    return of(certificate.getPublicKey().getEncoded());
  }
}
