// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.text;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A block of a PEM file (RFC 7468). What stands before, between and after the blocks does not
 * count.
 *
 * @param type as {@code CERTIFICATE}
 * @param encrypted whether its header says so, as OpenSSL's older form of private keys has it
 * @param content which the caller wipes if it is secret
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PemBlock(String type, boolean encrypted, byte[] content) {
  private static final String BEGIN = "-----BEGIN ";
  private static final String DASHES = "-----";
  private static final int COLUMNS = 64;

  /** A SubjectPublicKeyInfo as PEM. */
  public static String ofPublicKey(byte[] der) {
    return encode("PUBLIC KEY", der);
  }

  /** The text of a block. Not for secrets, because a string cannot be wiped. */
  public static String encode(String type, byte[] content) {
    String lines = Base64.getMimeEncoder(COLUMNS, new byte[] {'\n'}).encodeToString(content);
    return BEGIN + type + DASHES + "\n" + lines + "\n-----END " + type + DASHES + "\n";
  }

  /**
   * All blocks of a file.
   *
   * @throws IllegalArgumentException if a block was cut off or changed; the message goes on after
   *     the name of the file
   */
  public static List<PemBlock> in(byte[] file) {
    String text = SavedText.of(file).replace("\r", "");
    if (text.contains(BEGIN) && text.contains("\\n")) {
      // A value of JSON or of an environment file that was copied as it is.
      text = text.replace("\\r", "").replace("\\n", "\n");
    }
    List<PemBlock> blocks = new ArrayList<>();
    int at = text.indexOf(BEGIN);
    while (at >= 0) {
      int typeEnd = text.indexOf(DASHES, at + BEGIN.length());
      String type = typeEnd < 0 ? "" : text.substring(at + BEGIN.length(), typeEnd).strip();
      int end = text.indexOf("-----END " + type + DASHES, at);
      if (typeEnd < 0 || end < typeEnd) {
        throw new IllegalArgumentException("is truncated in its block \"BEGIN " + type + "\"");
      }
      blocks.add(block(type, text.substring(typeEnd + DASHES.length(), end)));
      at = text.indexOf(BEGIN, end);
    }
    return blocks;
  }

  /** Headers, if there are any, end with an empty line. */
  private static PemBlock block(String type, String body) {
    int headers = body.indexOf(':') < 0 ? 0 : body.indexOf("\n\n") + 1;
    try {
      return new PemBlock(
          type,
          type.startsWith("ENCRYPTED ") || body.substring(0, headers).contains("ENCRYPTED"),
          Base64.getMimeDecoder().decode(body.substring(headers)));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("has a damaged block \"BEGIN " + type + "\"", e);
    }
  }

  /** Says what it is, and nothing of the content. */
  @Override
  public String toString() {
    return type;
  }
}
