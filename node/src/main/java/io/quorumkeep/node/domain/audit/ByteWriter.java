// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.audit;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Appends integers and strings with their lengths to a growing array. */
final class ByteWriter {
  private static final int MAX_VARINT_BYTES = 10;

  private byte[] bytes;
  private int length;

  ByteWriter(int capacity) {
    bytes = new byte[capacity];
  }

  void u8(int value) {
    room(1);
    bytes[length++] = (byte) value;
  }

  void u32(int value) {
    room(4);
    put32(value);
  }

  void u64(long value) {
    room(8);
    put32((int) (value >>> 32));
    put32((int) value);
  }

  /** Seven bits in each byte, the lowest first; a byte with the highest bit set has a successor. */
  void varint(long value) {
    room(MAX_VARINT_BYTES);
    long left = value;
    while ((left & ~0x7f) != 0) {
      bytes[length++] = (byte) (left | 0x80);
      left >>>= 7;
    }
    bytes[length++] = (byte) left;
  }

  /** A string whose length is a varint. */
  void shortStr(String value) {
    byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
    varint(encoded.length);
    put(encoded);
  }

  /** A string whose length is a u32. */
  void str(String value) {
    byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
    u32(encoded.length);
    put(encoded);
  }

  byte[] toBytes() {
    return Arrays.copyOf(bytes, length);
  }

  private void put(byte[] encoded) {
    room(encoded.length);
    System.arraycopy(encoded, 0, bytes, length, encoded.length);
    length += encoded.length;
  }

  private void put32(int value) {
    bytes[length] = (byte) (value >>> 24);
    bytes[length + 1] = (byte) (value >>> 16);
    bytes[length + 2] = (byte) (value >>> 8);
    bytes[length + 3] = (byte) value;
    length += 4;
  }

  private void room(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + more));
    }
  }
}
