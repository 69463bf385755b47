// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.text.Base64Form;
import io.quorumkeep.text.PemBlock;
import io.quorumkeep.text.SavedText;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * Ciphertexts, signatures and public keys, which people also keep as text: as PEM, in base64 or in
 * hexadecimal digits, with line breaks anywhere. None of them is text by itself, so nothing has two
 * meanings.
 */
public final class BinaryInputDecoder {
  /** Of the text. The shortest ciphertext has more. */
  private static final int LEAST_CHARACTERS = 40;

  /** Ed25519, RSA, ML-DSA and SLH-DSA. Those of ECDSA say how long they are. */
  private static final Set<Integer> SIGNATURE_LENGTHS =
      Set.of(64, 256, 384, 512, 2_420, 3_309, 4_627, 7_856, 16_224, 29_792);

  private BinaryInputDecoder() {}

  public static byte[] of(byte[] saved) {
    String text = SavedText.of(saved);
    if (text.contains("-----BEGIN ")) {
      return ofPem(saved);
    }
    String characters = text.replaceAll("\\s", "");
    if (characters.length() < LEAST_CHARACTERS || !characters.matches("[A-Za-z0-9+/_=-]+")) {
      return saved;
    }
    try {
      return characters.matches("([0-9A-Fa-f]{2})+")
          ? HexFormat.of().parseHex(characters)
          : ofBase64(characters);
    } catch (IllegalArgumentException e) {
      return saved;
    }
  }

  /** In either alphabet, with line breaks anywhere. */
  public static byte[] ofBase64(String text) {
    byte[] bytes =
        Base64Form.EITHER.decode(text.replaceAll("\\s", "").getBytes(StandardCharsets.UTF_8));
    if (bytes == null) {
      throw new IllegalArgumentException("not " + Base64Form.EITHER.rule());
    }
    return bytes;
  }

  private static byte[] ofPem(byte[] saved) {
    List<PemBlock> blocks = PemBlock.in(saved);
    PemBlock first =
        blocks.stream()
            .filter(block -> !block.type().endsWith("PRIVATE KEY"))
            .findFirst()
            .orElseThrow(() ->
                new UsageException("the file contains only a private key, which is not sent"));
    if (!first.type().equals("CERTIFICATE")) {
      return first.content();
    }
    try {
      return CertificateFactory.getInstance("X.509")
          .generateCertificate(new ByteArrayInputStream(first.content()))
          .getPublicKey()
          .getEncoded();
    } catch (CertificateException e) {
      throw new UsageException("the file contains a certificate that cannot be read", e);
    }
  }

  /** The same for a signature, to which an editor or a shell may have added the end of a line. */
  static byte[] ofSignature(byte[] file) {
    byte[] saved = of(file);
    int end = saved.length;
    while (end > 0 && (saved[end - 1] == '\n' || saved[end - 1] == '\r')) {
      end--;
      if (SIGNATURE_LENGTHS.contains(end) || isSequence(saved, end)) {
        return SIGNATURE_LENGTHS.contains(saved.length) ? saved : Arrays.copyOf(saved, end);
      }
    }
    return saved;
  }

  /** Whether the first bytes are all of one sequence in DER that is shorter than 256 bytes. */
  private static boolean isSequence(byte[] bytes, int length) {
    if (length < 8 || bytes[0] != 0x30) {
      return false;
    }
    int first = bytes[1] & 0xff;
    return first == 0x81 ? (bytes[2] & 0xff) + 3 == length : first < 0x80 && first + 2 == length;
  }

  /** Whether a text, in whatever form, stands for these hexadecimal digits. */
  public static boolean isHex(String text, String digits) {
    byte[] given = of(text.getBytes(StandardCharsets.UTF_8));
    return Arrays.equals(given, HexFormat.of().parseHex(digits));
  }
}
