// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.text;

import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** The dialects of base64. None takes trailing bits that are not zero, since they would be lost. */
public enum Base64Form {
  /** As AWS reads it. */
  STANDARD("in the standard alphabet, with padding"),
  /** As Vault reads it: line breaks are skipped. */
  STANDARD_LINES("in the standard alphabet, with padding"),
  /** As Vault reads a JWS signature: line breaks are skipped. */
  URL_LINES("in the URL alphabet, without padding"),
  /** As the JSON of proto3 has it: padding is optional. */
  EITHER("in either the standard or the URL alphabet");

  private final String rule;

  Base64Form(String rule) {
    this.rule = rule;
  }

  /** What a text must be, for error messages. */
  public String rule() {
    return "base64 " + rule + ", and its unused bits must be zero";
  }

  /** Null if the text is not of this form. Leaves no other copy of the text or the bytes. */
  public byte @Nullable [] decode(byte[] text) {
    boolean skipsBreaks = this == STANDARD_LINES || this == URL_LINES;
    boolean isUrl = this == URL_LINES;
    byte[] kept = new byte[text.length];
    int length = 0;
    int padding = 0;
    for (byte each : text) {
      if (!skipsBreaks || (each != '\r' && each != '\n')) {
        kept[length++] = each;
        padding += each == '=' ? 1 : 0;
        isUrl |= this == EITHER && (each == '-' || each == '_');
      }
    }
    byte[] letters = Arrays.copyOf(kept, length);
    Arrays.fill(kept, (byte) 0);
    byte[] bytes = new byte[(int) ((length - padding) * 3L / 4)];
    boolean isPaddedRight = this == EITHER || (isUrl ? padding == 0 : length % 4 == 0);
    boolean isGood = isPaddedRight && decodeExactly(letters, isUrl, bytes);
    Arrays.fill(letters, (byte) 0);
    if (!isGood) {
      Arrays.fill(bytes, (byte) 0);
    }
    return isGood ? bytes : null;
  }

  /** Whether the letters decode, and the bytes encode to the same letters again. */
  private static boolean decodeExactly(byte[] letters, boolean isUrl, byte[] bytes) {
    try {
      (isUrl ? Base64.getUrlDecoder() : Base64.getDecoder()).decode(letters, bytes);
    } catch (IllegalArgumentException e) {
      return false;
    }
    byte[] again =
        (isUrl ? Base64.getUrlEncoder() : Base64.getEncoder()).withoutPadding().encode(bytes);
    boolean isSame = Arrays.equals(again, 0, again.length, letters, 0, again.length);
    Arrays.fill(again, (byte) 0);
    return isSame;
  }
}
