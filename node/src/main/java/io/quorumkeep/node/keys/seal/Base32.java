// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import java.util.Arrays;

/**
 * Bytes as text that people copy by hand: base32 (RFC 4648) without padding, in groups of six. The
 * alphabet has no 0, 1 and 8, so these are read as the letters that they look like.
 */
final class Base32 {
  private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  private static final int BITS = 5;
  private static final int GROUP = 6;

  private Base32() {}

  /** The caller wipes the result. */
  static byte[] encode(byte[] bytes) {
    int digits = (bytes.length * Byte.SIZE + BITS - 1) / BITS;
    byte[] text = new byte[digits + (digits - 1) / GROUP];
    int at = 0;
    for (int digit = 0; digit < digits; digit++) {
      if (digit > 0 && digit % GROUP == 0) {
        text[at++] = '-';
      }
      text[at++] = (byte) ALPHABET.charAt(digit(bytes, digit * BITS));
    }
    return text;
  }

  /**
   * Ignores the case, spaces and whatever else separates groups. The caller wipes the result.
   *
   * @throws IllegalArgumentException if there is a character that cannot be a digit
   */
  static byte[] decode(byte[] text) {
    byte[] bytes = new byte[text.length * BITS / Byte.SIZE + 1];
    int bits = 0;
    for (byte character : text) {
      if (character == '-' || Character.isWhitespace(character)) {
        continue;
      }
      int value = ALPHABET.indexOf(letter(character));
      if (value < 0) {
        Arrays.fill(bytes, (byte) 0);
        throw new IllegalArgumentException("invalid base32 character");
      }
      for (int bit = BITS - 1; bit >= 0; bit--, bits++) {
        bytes[bits / Byte.SIZE] |= (byte) ((value >> bit & 1) << (7 - bits % Byte.SIZE));
      }
    }
    byte[] whole = Arrays.copyOf(bytes, bits / Byte.SIZE);
    Arrays.fill(bytes, (byte) 0);
    return whole;
  }

  private static char letter(byte character) {
    return switch (character) {
      case '0' -> 'O';
      case '1' -> 'I';
      case '8' -> 'B';
      default -> Character.toUpperCase((char) character);
    };
  }

  private static int digit(byte[] bytes, int from) {
    int value = 0;
    for (int bit = from; bit < from + BITS; bit++) {
      int set = bit / Byte.SIZE < bytes.length ? bytes[bit / Byte.SIZE] >> (7 - bit % 8) & 1 : 0;
      value = value << 1 | set;
    }
    return value;
  }
}
