// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import com.google.protobuf.WireFormat;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads protobuf fields with numbers up to 15, in the order in which they are asked for. A field
 * that is not next counts as absent. Malformed or leftover bytes cause an unchecked exception.
 */
final class OrderedReader {
  private static final char REPLACEMENT_CHARACTER = 0xFFFD;

  private final byte[] bytes;
  private int position;
  private int limit;

  OrderedReader(byte[] bytes) {
    this.bytes = bytes;
    this.limit = bytes.length;
  }

  long int64(int field) {
    return skipTag(field, WireFormat.WIRETYPE_VARINT) ? varint() : 0;
  }

  int int32(int field) {
    return (int) int64(field);
  }

  boolean bool(int field) {
    return int64(field) != 0;
  }

  Instant time(int field) {
    return FieldCodec.time(int64(field));
  }

  @Nullable Instant optionalTime(int field) {
    return skipTag(field, WireFormat.WIRETYPE_VARINT) ? FieldCodec.time(varint()) : null;
  }

  @Nullable Duration optionalPeriod(int field) {
    return skipTag(field, WireFormat.WIRETYPE_VARINT) ? Duration.ofMillis(varint()) : null;
  }

  byte[] bytes(int field) {
    int length = length(field);
    position += length;
    return Arrays.copyOfRange(bytes, position - length, position);
  }

  String string(int field) {
    int length = length(field);
    if (length == 0) {
      return "";
    }
    String text = new String(bytes, position, length, StandardCharsets.UTF_8);
    if (text.indexOf(REPLACEMENT_CHARACTER) >= 0) {
      throw new IllegalArgumentException("the string may not be UTF-8");
    }
    position += length;
    return text;
  }

  boolean hasMessage(int field) {
    return isNext(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
  }

  /** Enters a nested message, which is empty if absent. Pass the result to {@link #leave}. */
  int enter(int field) {
    int outer = limit;
    int length = length(field);
    limit = position + length;
    return outer;
  }

  /** Leaves a nested message, and returns {@code value}, which was read from it. */
  <T> T leave(int outer, T value) {
    if (position != limit) {
      throw new IllegalArgumentException("a field is unknown or out of order");
    }
    limit = outer;
    return value;
  }

  /** As {@link #leave}, for the outermost message. */
  <T> T end(T value) {
    return leave(limit, value);
  }

  private boolean isNext(int field, int wireType) {
    return position < limit && bytes[position] == (field << 3 | wireType);
  }

  private boolean skipTag(int field, int wireType) {
    boolean isNext = isNext(field, wireType);
    if (isNext) {
      position++;
    }
    return isNext;
  }

  private int length(int field) {
    long length = skipTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED) ? varint() : 0;
    return (int) Objects.checkIndex(length, limit - position + 1L);
  }

  private long varint() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE && position < limit; shift += 7) {
      byte next = bytes[position++];
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new IllegalArgumentException("a varint does not end");
  }
}
