// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import io.quorumkeep.it.vectors.NistResponseFile.Block;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.algorithm.KeyKind;
import io.quorumkeep.node.crypto.algorithm.KeyKindRegistry;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Map;

/** The fields of text files about key pairs. */
final class NistKeyPairReader {
  private static final int MIN_RSA_BITS = 2048;
  private static final byte DER_INTEGER = 2;
  private static final byte DER_SEQUENCE = 0x30;
  private static final int LONG_DER_LENGTH = 0x80;

  /** NIST SP 800-56A once named curves by letters. */
  private static final Map<String, String> LETTERS =
      Map.of("EA", "P-192", "EB", "P-224", "EC", "P-256", "ED", "P-384", "EE", "P-521");

  private NistKeyPairReader() {}

  /** The section is such as {@code P-256,SHA-256}. */
  static boolean ecdsa(Block test) {
    String[] section = test.section().split(",", -1);
    String label = SchemeLookup.curve(section[0]);
    return KeyPairVectors.verify(
        label.replace("EC_", "ECDSA-") + "-" + section[1],
        KeyEncoder.ecPublic(label, test.bytes("qx"), test.bytes("qy")),
        test.bytes("msg"),
        signature(test.bytes("r"), test.bytes("s")));
  }

  /** A public key is good if it can be agreed with. */
  static boolean ecPublicKey(Block test) {
    String label = SchemeLookup.curve(test.section());
    byte[] publicKey = KeyEncoder.ecPublic(label, test.bytes("qx"), test.bytes("qy"));
    SecretBytes own = KeyKindRegistry.of(label).generate(new SystemEntropy());
    SchemeRegistry.agreement(label).agree(own, publicKey).close();
    return true;
  }

  /** The public key is computed from the private one. */
  static boolean ecKeyPair(Block test) {
    String label = SchemeLookup.curve(test.section());
    SecretBytes key = KeyEncoder.ecPrivate(label, test.bytes("d"));
    KeyKind kind = KeyKindRegistry.of(label);
    kind.check(key);
    return Arrays.equals(
        kind.publicKey(key), KeyEncoder.ecPublic(label, test.bytes("qx"), test.bytes("qy")));
  }

  /** The section is such as {@code EC - SHA256}. A secret that differs is refused. */
  static boolean ecdh(Block test) {
    String letters = test.section().split(" ", -1)[0];
    String label = SchemeLookup.curve(LETTERS.getOrDefault(letters, letters));
    SecretBytes own =
        KeyEncoder.ecPair(label, test.bytes("dsiut"), test.bytes("qsiutx"), test.bytes("qsiuty"));
    KeyKindRegistry.of(label).check(own);
    return VectorResults.accepted(
        KeyPairVectors.agree(
            label.replace("EC_", "ECDH-"),
            own,
            KeyEncoder.ecPublic(label, test.bytes("qscavsx"), test.bytes("qscavsy")),
            test.bytes("z")));
  }

  static boolean x25519(Block test) {
    return KeyPairVectors.agree(
        "X25519",
        KeyEncoder.x25519Private(test.bytes("input_scalar")),
        KeyEncoder.x25519Public(test.bytes("input_u")),
        test.bytes("output_u"));
  }

  static boolean pkcs1(Block test) {
    return rsa("RSA-PKCS1-", test);
  }

  /** Files that name no salt have none. */
  static boolean pss(Block test) {
    int saltBits = test.bytes("saltval").length * Byte.SIZE;
    UnsupportedVectorException.unless(
        test.text("shaalg").equals("SHA" + saltBits), "a salt of " + saltBits + " bits");
    return rsa("RSA-PSS-", test);
  }

  private static boolean rsa(String scheme, Block test) {
    int bits = new BigInteger(1, test.bytes("n")).bitLength();
    UnsupportedVectorException.unless(bits >= MIN_RSA_BITS, "RSA with " + bits + " bits");
    return KeyPairVectors.verify(
        scheme + test.text("shaalg").replace("SHA", "SHA-"),
        KeyEncoder.rsaPublic(test.bytes("n"), test.bytes("e")),
        test.bytes("msg"),
        test.bytes("s"));
  }

  private static byte[] signature(byte[] r, byte[] s) {
    byte[] numbers = KeyEncoder.join(der(DER_INTEGER, positive(r)), der(DER_INTEGER, positive(s)));
    return der(DER_SEQUENCE, numbers);
  }

  private static byte[] positive(byte[] number) {
    return new BigInteger(1, number).toByteArray();
  }

  private static byte[] der(byte tag, byte[] content) {
    byte length = (byte) content.length;
    byte[] head =
        content.length < LONG_DER_LENGTH
            ? new byte[] {tag, length}
            : new byte[] {tag, (byte) (LONG_DER_LENGTH + 1), length};
    return KeyEncoder.join(head, content);
  }
}
