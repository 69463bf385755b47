// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.file;

import io.quorumkeep.client.Signature;
import io.quorumkeep.text.Base64Form;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a signature file says. It is text, so that people can read it, and verify it without this
 * library: the signature is one of all lines before it.
 *
 * @param keyVersion the full name of the version that signed
 * @param algorithm the kind of key
 * @param digest SHA-256 of the file, in hexadecimal digits
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record FileSignature(String keyVersion, String algorithm, String digest, byte[] signature) {
  /** What editors and mail do to a text does no harm: all that counts is signed, or is checked. */
  private static final Pattern TEXT =
      Pattern.compile(
          """
          \\s*quorumkeep file signature 1\\s+\
          key:\\s+(\\S{1,300})\\s+\
          algorithm:\\s+(\\w{1,40})\\s+\
          sha256:\\s+([0-9a-f]{64})\\s+\
          signature:\\s+([A-Za-z0-9+/=\\s]+)\
          """);

  /** The lines that are signed. */
  static String signedText(String keyVersion, String algorithm, String digest) {
    return String.format(
        Locale.ROOT,
        """
        quorumkeep file signature 1
        key: %s
        algorithm: %s
        sha256: %s
        """,
        keyVersion,
        algorithm,
        digest);
  }

  static FileSignature parse(String text) throws DamagedFileException {
    Matcher matcher = TEXT.matcher(text.replace("\uFEFF", ""));
    if (!matcher.matches()) {
      throw new DamagedFileException("this is not a Quorumkeep file signature");
    }
    String letters = matcher.group(4).replaceAll("\\s", "");
    byte[] signature = Base64Form.EITHER.decode(letters.getBytes(StandardCharsets.US_ASCII));
    if (signature == null) {
      throw new DamagedFileException("the signature file was changed or truncated");
    }
    return new FileSignature(matcher.group(1), matcher.group(2), matcher.group(3), signature);
  }

  /** The message, and the signature of it. */
  byte[] signedBytes() {
    return signedText(keyVersion, algorithm, digest).getBytes(StandardCharsets.UTF_8);
  }

  Signature toSignature() {
    return new Signature(keyVersion, signature);
  }

  @Override
  public String toString() {
    return signedText(keyVersion, algorithm, digest)
        + "signature: "
        + Base64.getEncoder().encodeToString(signature)
        + "\n";
  }
}
