// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import java.security.MessageDigest;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * RSASSA-PKCS1-v1_5 (RFC 8017, section 8.2), for partners who know nothing newer. A signature is
 * verified by encoding the digest again, so there is only one block that passes.
 *
 * @param prefix what stands before the digest: a DigestInfo without it
 */
record RsaPkcs1(byte[] prefix) {
  static final RsaPkcs1 SHA_224 = ofHex("302d300d06096086480165030402040500041c");
  static final RsaPkcs1 SHA_256 = ofHex("3031300d060960864801650304020105000420");
  static final RsaPkcs1 SHA_384 = ofHex("3041300d060960864801650304020205000430");
  static final RsaPkcs1 SHA_512 = ofHex("3051300d060960864801650304020305000440");

  private static RsaPkcs1 ofHex(String prefix) {
    return new RsaPkcs1(HexFormat.of().parseHex(prefix));
  }

  byte[] sign(byte[] pkcs8, EntropySource unused, byte[] hash) {
    RSAPrivateCrtKey key = RsaKeys.readPrivate(pkcs8);
    return RsaKeys.sign(key, encode(RsaKeys.bytes(key.getModulus().bitLength()), hash));
  }

  boolean verify(byte[] publicKeyDer, byte[] hash, byte[] signature) {
    try {
      RSAPublicKey key = RsaKeys.readPublic(publicKeyDer);
      byte[] block = RsaKeys.recover(key, signature);
      return MessageDigest.isEqual(encode(block.length, hash), block);
    } catch (InvalidCryptoInputException e) {
      return false;
    }
  }

  /** {@code 00 01 ff … ff 00}, prefix, digest. */
  private byte[] encode(int length, byte[] hash) {
    byte[] block = new byte[length];
    int prefixAt = length - hash.length - prefix.length;
    block[1] = 1;
    Arrays.fill(block, 2, prefixAt - 1, (byte) 0xff);
    System.arraycopy(prefix, 0, block, prefixAt, prefix.length);
    System.arraycopy(hash, 0, block, length - hash.length, hash.length);
    return block;
  }
}
