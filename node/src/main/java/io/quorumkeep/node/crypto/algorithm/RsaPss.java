// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.bc.PssEncoding;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;

/** RSASSA-PSS (RFC 8017), with MGF1 by the same digest and a salt of its length. */
record RsaPss(PssEncoding encoding) {
  byte[] sign(byte[] pkcs8, EntropySource entropy, byte[] hash) {
    RSAPrivateCrtKey key = RsaKeys.readPrivate(pkcs8);
    return RsaKeys.sign(key, encoding.encode(key.getModulus(), entropy, hash));
  }

  boolean verify(byte[] publicKeyDer, byte[] hash, byte[] signature) {
    return matches(publicKeyDer, hash, signature, /* anySalt= */ false);
  }

  boolean verifyAnySalt(byte[] publicKeyDer, byte[] hash, byte[] signature) {
    return matches(publicKeyDer, hash, signature, /* anySalt= */ true);
  }

  private boolean matches(byte[] publicKeyDer, byte[] hash, byte[] signature, boolean anySalt) {
    try {
      RSAPublicKey key = RsaKeys.readPublic(publicKeyDer);
      byte[] block = RsaKeys.recover(key, signature);
      return anySalt
          ? encoding.matchesWithAnySalt(key.getModulus(), hash, block)
          : encoding.matches(key.getModulus(), hash, block);
    } catch (InvalidCryptoInputException e) {
      return false;
    }
  }
}
