// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import java.util.Arrays;

/**
 * Writes protobuf's wire format. Unlike {@link CodedOutputStream} it need not know how long a
 * message is before its content, and it can take back what was written.
 */
final class ProtobufWriter {
  private static final int LONGEST_VARINT = 10;

  private byte[] bytes = new byte[128];
  private int size;

  int size() {
    return size;
  }

  /** Takes back all that was written since the size was this. */
  void backTo(int earlierSize) {
    size = earlierSize;
  }

  byte[] toByteArray() {
    return Arrays.copyOf(bytes, size);
  }

  /** Returns the bytes without a copy, so nothing may be written after this. */
  ByteString toByteString() {
    return UnsafeByteOperations.unsafeWrap(bytes, 0, size);
  }

  void varint(long value) {
    reserve(LONGEST_VARINT);
    long rest = value;
    while ((rest & ~0x7F) != 0) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
  }

  void fixed64(long value) {
    reserve(Long.BYTES);
    for (int i = 0; i < Long.SIZE; i += Byte.SIZE) {
      bytes[size++] = (byte) (value >>> i);
    }
  }

  void bytes(byte[] more) {
    reserve(more.length);
    System.arraycopy(more, 0, bytes, size, more.length);
    size += more.length;
  }

  void bytes(ByteString more) {
    reserve(more.size());
    more.copyTo(bytes, size);
    size += more.size();
  }

  /** Writes a field that holds an encoded message. */
  void message(int fieldNumber, ByteString message) {
    begin(fieldNumber);
    varint(message.size());
    bytes(message);
  }

  /**
   * Begins a field that holds a message, whose content is written next.
   *
   * @return what {@link #end} is to be given after that
   */
  int begin(int fieldNumber) {
    varint(fieldNumber << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED);
    return size;
  }

  /** Puts the length of all that was written since {@code start} before it. */
  void end(int start) {
    int length = size - start;
    int shift = CodedOutputStream.computeUInt32SizeNoTag(length);
    reserve(shift);
    System.arraycopy(bytes, start, bytes, start + shift, length);
    size = start;
    varint(length);
    size += length;
  }

  /** Whether nothing but zeros was written since {@code start}. */
  boolean isZeroSince(int start) {
    for (int i = start; i < size; i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return true;
  }

  private void reserve(int more) {
    if (bytes.length - size < more) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
    }
  }
}
