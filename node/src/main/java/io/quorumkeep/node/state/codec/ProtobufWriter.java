// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes protobuf's wire format. Unlike {@link CodedOutputStream} it need not know how long a
 * message is before its content, and it can take back what was written.
 */
final class ProtobufWriter {
  private static final int LONGEST_VARINT = 10;

  private byte[] bytes = new byte[256];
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

  /** Writes a field that holds at least one byte. */
  void bytes(int fieldNumber, byte[] content) {
    tag(fieldNumber);
    varint(content.length);
    bytes(content);
  }

  void bytes(ByteString more) {
    reserve(more.size());
    more.copyTo(bytes, size);
    size += more.size();
  }

  /** Writes a field unless it is zero, as do the other methods for fields that are not optional. */
  void int64(int fieldNumber, long value) {
    if (value != 0) {
      varintField(fieldNumber, value);
    }
  }

  void bool(int fieldNumber, boolean value) {
    int64(fieldNumber, value ? 1 : 0);
  }

  void time(int fieldNumber, Instant time) {
    int64(fieldNumber, FieldCodec.millis(time));
  }

  void optionalTime(int fieldNumber, @Nullable Instant time) {
    if (time != null) {
      varintField(fieldNumber, FieldCodec.millis(time));
    }
  }

  void optionalPeriod(int fieldNumber, @Nullable Duration period) {
    if (period != null) {
      varintField(fieldNumber, period.toMillis());
    }
  }

  void string(int fieldNumber, String text) {
    if (!text.isEmpty()) {
      bytes(fieldNumber, text.getBytes(StandardCharsets.UTF_8));
    }
  }

  private void varintField(int fieldNumber, long value) {
    varint(fieldNumber << 3 | WireFormat.WIRETYPE_VARINT);
    varint(value);
  }

  /** Writes a field that holds an encoded message. */
  void message(int fieldNumber, ByteString message) {
    tag(fieldNumber);
    varint(message.size());
    bytes(message);
  }

  /**
   * Begins a field that holds a message, whose content is written next.
   *
   * @return what {@link #end} is to be given after that
   */
  int begin(int fieldNumber) {
    tag(fieldNumber);
    return beginLength();
  }

  private void tag(int fieldNumber) {
    varint(fieldNumber << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED);
  }

  /** As {@link #begin}, after the tag. Leaves one byte for the length, which is mostly enough. */
  int beginLength() {
    reserve(1);
    return ++size;
  }

  /** Puts the length of all that was written since {@code start} before it. */
  void end(int start) {
    int length = size - start;
    int shift = CodedOutputStream.computeUInt32SizeNoTag(length) - 1;
    if (shift == 0) {
      bytes[start - 1] = (byte) length;
      return;
    }
    reserve(shift);
    System.arraycopy(bytes, start, bytes, start + shift, length);
    size = start - 1;
    varint(length);
    size += length;
  }

  /** As {@link #end}, but takes an empty field back. Its number must be at most 15. */
  void endUnlessEmpty(int start) {
    if (size == start) {
      size -= 2;
    } else {
      end(start);
    }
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
