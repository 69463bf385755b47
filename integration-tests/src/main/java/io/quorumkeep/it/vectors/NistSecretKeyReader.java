// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import io.quorumkeep.it.vectors.NistResponseFile.Block;

/** The fields of text files about secret keys. */
final class NistSecretKeyReader {
  private static final byte[] NONE = {};

  private NistSecretKeyReader() {}

  static boolean gcm(Block test) {
    return SecretKeyVectors.aead(
        "AES-GCM",
        NistVectorFiles.expected(test),
        test.bytes("key"),
        test.bytes("iv"),
        test.bytes("aad"),
        test.bytes("pt"),
        test.bytes("ct"),
        test.bytes("tag"));
  }

  static boolean chaCha(Block test) {
    boolean fromBoringSsl = test.has("nonce");
    return SecretKeyVectors.aead(
        "ChaCha20-Poly1305",
        NistVectorFiles.expected(test),
        test.bytes("key"),
        test.bytes(fromBoringSsl ? "nonce" : "iv"),
        test.bytes(fromBoringSsl ? "ad" : "aad"),
        test.bytes(fromBoringSsl ? "in" : "plaintext"),
        test.bytes(fromBoringSsl ? "ct" : "ciphertext"),
        test.bytes("tag"));
  }

  static boolean wrap(Block test) {
    return SecretKeyVectors.wrap(
        test.file().startsWith("KWP") ? "AES-KWP" : "AES-KW",
        NistVectorFiles.expected(test),
        test.bytes("k"),
        test.bytes("p"),
        test.bytes("c"));
  }

  static boolean botan(Block test) {
    return SecretKeyVectors.wrap(
        "AES-KWP",
        NistVectorFiles.expected(test),
        test.bytes("key"),
        test.bytes("input"),
        test.bytes("output"));
  }

  static boolean hmac(Block test) {
    byte[] code = test.bytes("md");
    String digest = test.file().replaceAll(".*sha(\\d+).*", "HMAC-SHA-$1");
    return SecretKeyVectors.mac(
        digest, test.bytes("key"), test.bytes("msg"), code, code.length * Byte.SIZE);
  }

  static boolean cmac(Block test) {
    byte[] code = test.bytes("output");
    return SecretKeyVectors.mac(
        "AES-CMAC", test.bytes("key"), test.bytes("message"), code, code.length * Byte.SIZE);
  }

  static boolean hkdf(Block test) {
    return SecretKeyVectors.derive(
        "HKDF-" + test.text("hash"),
        test.bytes("ikm"),
        test.bytes("salt"),
        test.bytes("info"),
        test.number("l"),
        test.bytes("okm"));
  }

  static boolean counterKdf(Block test) {
    UnsupportedVectorException.unless(
        test.text("prf").equals("HMAC_SHA256"), "no " + test.text("prf"));
    UnsupportedVectorException.unless(
        test.text("ctrlocation").equals("BEFORE_FIXED") && test.text("rlen").equals("32_BITS"),
        "a counter of another length or place");
    return SecretKeyVectors.derive(
        "KDF-CTR-HMAC-SHA-256",
        test.bytes("ki"),
        NONE,
        test.bytes("fixedinputdata"),
        test.number("l") / Byte.SIZE,
        test.bytes("ko"));
  }
}
