// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;

/**
 * Appends JSON to a growing array, in the forms of RFC 8785: integers in plain decimal, strings
 * with the shortest escapes and otherwise as they are.
 */
final class JsonBytes {
  private static final int USUAL_SIZE = 4_096;
  private static final int LONGEST_NUMBER = 20;
  private static final int LONGEST_ESCAPE = 6;
  private static final int UUID_SIZE = 36;
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private static final long EACH_BYTE = 0x0101_0101_0101_0101L;
  private static final VarHandle FOUR_BYTES =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle EIGHT_BYTES =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private byte[] bytes = new byte[USUAL_SIZE];
  private int length;

  void clear() {
    length = 0;
  }

  byte[] toBytes() {
    return Arrays.copyOf(bytes, length);
  }

  int length() {
    return length;
  }

  byte[] bytesFrom(int start) {
    return Arrays.copyOfRange(bytes, start, length);
  }

  /** Appends JSON that was written earlier. */
  JsonBytes raw(byte[] json) {
    room(json.length);
    System.arraycopy(json, 0, bytes, length, json.length);
    length += json.length;
    return this;
  }

  /** Appends ASCII as it is. */
  JsonBytes raw(String ascii) {
    int size = ascii.length();
    room(size);
    copyLatin(ascii, size);
    return this;
  }

  /** Appends a string with its quotes. */
  JsonBytes string(String text) {
    return quote().escaped(text).quote();
  }

  JsonBytes quote() {
    room(1);
    bytes[length++] = '"';
    return this;
  }

  /** Appends what stands between the quotes of a string. */
  JsonBytes escaped(String text) {
    int size = text.length();
    room(size);
    byte[] into = bytes;
    int start = length;
    for (int i = 0; i < size; i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '"' || c == '\\' || c > '~') {
        return escapedSlowly(text);
      }
      into[start + i] = (byte) c;
    }
    length = start + size;
    return this;
  }

  JsonBytes number(long value) {
    if (value < 0) {
      return raw(Long.toString(value));
    }
    int digits = 1;
    for (long rest = value / 10; rest != 0; rest /= 10) {
      digits++;
    }
    room(LONGEST_NUMBER);
    long rest = value;
    for (int i = length + digits - 1; i >= length; i--) {
      bytes[i] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    length += digits;
    return this;
  }

  /** Appends a digest whose length is a multiple of four. */
  JsonBytes hex(byte[] digest) {
    room(digest.length * 2);
    for (int i = 0; i < digest.length; i += Integer.BYTES) {
      EIGHT_BYTES.set(bytes, length + 2 * i, hexDigits((int) FOUR_BYTES.get(digest, i)));
    }
    length += 2 * digest.length;
    return this;
  }

  /** Appends a UUID in its usual form. */
  JsonBytes uuid(UUID id) {
    long high = id.getMostSignificantBits();
    long low = id.getLeastSignificantBits();
    room(UUID_SIZE);
    long middle = hexDigits((int) high);
    long next = hexDigits((int) (low >>> 32));
    EIGHT_BYTES.set(bytes, length, hexDigits((int) (high >>> 32)));
    group(length + 8, (int) (middle >>> 32));
    group(length + 13, (int) middle);
    group(length + 18, (int) (next >>> 32));
    group(length + 23, (int) next);
    EIGHT_BYTES.set(bytes, length + 28, hexDigits((int) low));
    length += UUID_SIZE;
    return this;
  }

  private void group(int at, int fourDigits) {
    bytes[at] = '-';
    FOUR_BYTES.set(bytes, at + 1, fourDigits);
  }

  /** The eight ASCII digits of a number, the first in the highest byte. */
  private static long hexDigits(int value) {
    long nibbles = Integer.toUnsignedLong(value);
    nibbles = (nibbles | (nibbles << 16)) & 0x0000_ffff_0000_ffffL;
    nibbles = (nibbles | (nibbles << 8)) & 0x00ff_00ff_00ff_00ffL;
    nibbles = (nibbles | (nibbles << 4)) & (0xf * EACH_BYTE);
    long isLetter = ((nibbles + 6 * EACH_BYTE) >>> 4) & EACH_BYTE;
    return nibbles + '0' * EACH_BYTE + ('a' - '0' - 10) * isLetter;
  }

  private JsonBytes escapedSlowly(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    room(utf8.length * LONGEST_ESCAPE);
    for (byte b : utf8) {
      switch (b) {
        case '"', '\\' -> pair(b);
        case '\b' -> pair((byte) 'b');
        case '\t' -> pair((byte) 't');
        case '\n' -> pair((byte) 'n');
        case '\f' -> pair((byte) 'f');
        case '\r' -> pair((byte) 'r');
        default -> {
          if (b >= 0 && b < ' ') {
            raw("\\u00");
            bytes[length++] = HEX[b >> 4];
            bytes[length++] = HEX[b & 0xf];
          } else {
            bytes[length++] = b;
          }
        }
      }
    }
    return this;
  }

  private void pair(byte second) {
    bytes[length++] = '\\';
    bytes[length++] = second;
  }

  // The one method of String that copies without an array in between; right for ASCII only.
  @SuppressWarnings("deprecation")
  private void copyLatin(String ascii, int size) {
    ascii.getBytes(0, size, bytes, length);
    length += size;
  }

  private void room(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + more));
    }
  }
}
