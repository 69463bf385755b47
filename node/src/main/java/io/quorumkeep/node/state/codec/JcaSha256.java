// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.domain.Sha256;
import java.security.MessageDigest;

/** SHA-256 by the JDK, which is several times faster than any other here. For one thread. */
public final class JcaSha256 implements Sha256 {
  private final MessageDigest digest = Hashing.newSha256();

  @Override
  public byte[] digest(byte[] first, byte[] second) {
    digest.update(first);
    return digest.digest(second);
  }
}
