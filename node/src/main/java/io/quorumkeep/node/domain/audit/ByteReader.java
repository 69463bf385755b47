// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.audit;

import io.quorumkeep.node.domain.CorruptLogException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads what {@link ByteWriter} wrote, and nothing else. */
final class ByteReader {
  private static final char REPLACEMENT = '\ufffd';

  private final byte[] bytes;
  private int position;

  ByteReader(byte[] bytes) {
    this(bytes, 0);
  }

  ByteReader(byte[] bytes, int from) {
    this.bytes = bytes;
    this.position = from;
  }

  int remaining() {
    return bytes.length - position;
  }

  int u8() {
    need(1);
    return bytes[position++] & 0xff;
  }

  int u32() {
    need(4);
    int value = 0;
    for (int i = 0; i < 4; i++) {
      value = value << 8 | (bytes[position++] & 0xff);
    }
    return value;
  }

  long u64() {
    long high = u32();
    return high << 32 | (u32() & 0xffffffffL);
  }

  long varint() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      int next = u8();
      value |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw new CorruptLogException("audit record has an unterminated varint");
  }

  /** A varint that an int can hold, and not negative. */
  int smallVarint() {
    long value = varint();
    if (value < 0 || value > Integer.MAX_VALUE) {
      throw new CorruptLogException("audit record has a number that is too large");
    }
    return (int) value;
  }

  String shortStr() {
    return text(smallVarint());
  }

  String str() {
    return text(u32());
  }

  private String text(int size) {
    need(size);
    String value = new String(bytes, position, size, StandardCharsets.UTF_8);
    if (value.indexOf(REPLACEMENT) >= 0 && !isEncodedHere(value, size)) {
      throw new CorruptLogException("audit record has text that is not UTF-8");
    }
    position += size;
    return value;
  }

  /** Whether a replacement character stands there, or something that has no other reading. */
  private boolean isEncodedHere(String value, int size) {
    byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
    return Arrays.equals(encoded, 0, encoded.length, bytes, position, position + size);
  }

  /** Checks that nothing is left. */
  void end() {
    if (position != bytes.length) {
      throw new CorruptLogException("audit record has trailing bytes");
    }
  }

  private void need(int size) {
    if (size < 0 || size > bytes.length - position) {
      throw new CorruptLogException("audit record is truncated");
    }
  }
}
