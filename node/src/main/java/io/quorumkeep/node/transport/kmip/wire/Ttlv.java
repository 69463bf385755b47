// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One item of a message: a tag, a type, and a value or more items. It owns the bytes of its value,
 * which may be key material, until {@link #wipe}.
 *
 * <p>Methods that read it throw {@link KmipException} if it is not what they expect.
 */
public final class Ttlv {
  /** The tag, the type and the length. Values are padded to a multiple of this too. */
  public static final int HEADER_BYTES = 8;

  private static final byte[] NO_BYTES = {};

  private final int tag;
  private final Type type;
  private final byte[] value;
  private final List<Ttlv> items;
  private final int length;

  /** The types, in the order of their numbers from 1. */
  public enum Type {
    STRUCTURE,
    INTEGER,
    LONG_INTEGER,
    BIG_INTEGER,
    ENUMERATION,
    BOOLEAN,
    TEXT_STRING,
    BYTE_STRING,
    DATE_TIME,
    INTERVAL,
    DATE_TIME_EXTENDED;

    static final List<Type> ALL = List.of(values());

    boolean allows(long length) {
      return switch (this) {
        case INTEGER, ENUMERATION, INTERVAL -> length == Integer.BYTES;
        case LONG_INTEGER, BOOLEAN, DATE_TIME, DATE_TIME_EXTENDED -> length == Long.BYTES;
        case STRUCTURE, BIG_INTEGER -> length % HEADER_BYTES == 0;
        case TEXT_STRING, BYTE_STRING -> true;
      };
    }
  }

  private Ttlv(int tag, Type type, byte[] value, List<Ttlv> items) {
    this.tag = tag;
    this.type = type;
    this.value = value;
    this.items = items;
    int bytes = value.length;
    for (Ttlv item : items) {
      bytes += item.size();
    }
    this.length = bytes;
  }

  /** Takes over the bytes of a value of any type but a structure. */
  public static Ttlv of(int tag, Type type, byte[] value) {
    return new Ttlv(tag, type, value, List.of());
  }

  public static Ttlv structure(int tag, List<Ttlv> items) {
    return new Ttlv(tag, Type.STRUCTURE, NO_BYTES, List.copyOf(items));
  }

  public static Ttlv structure(Tag tag, List<Ttlv> items) {
    return structure(tag.number(), items);
  }

  /** Leaves out the items that are null. */
  public static Ttlv structure(Tag tag, @Nullable Ttlv... items) {
    List<Ttlv> present = new ArrayList<>(items.length);
    for (Ttlv item : items) {
      if (item != null) {
        present.add(item);
      }
    }
    return structure(tag, present);
  }

  /** A value of a type that is a number: all but structures, big integers and strings. */
  public static Ttlv number(Tag tag, Type type, long number) {
    ByteBuffer bytes =
        type.allows(Long.BYTES)
            ? ByteBuffer.allocate(Long.BYTES).putLong(number)
            : ByteBuffer.allocate(Integer.BYTES).putInt((int) number);
    return of(tag.number(), type, bytes.array());
  }

  public static Ttlv integer(Tag tag, int number) {
    return number(tag, Type.INTEGER, number);
  }

  public static Ttlv enumeration(Tag tag, int number) {
    return number(tag, Type.ENUMERATION, number);
  }

  public static Ttlv bool(Tag tag, boolean is) {
    return number(tag, Type.BOOLEAN, is ? 1 : 0);
  }

  public static Ttlv time(Tag tag, Instant time) {
    return number(tag, Type.DATE_TIME, time.getEpochSecond());
  }

  public static Ttlv text(Tag tag, String text) {
    return of(tag.number(), Type.TEXT_STRING, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Copies the bytes, so they may be on loan. */
  public static Ttlv bytes(Tag tag, ByteString bytes) {
    return of(tag.number(), Type.BYTE_STRING, bytes.toByteArray());
  }

  public int tag() {
    return tag;
  }

  public Type type() {
    return type;
  }

  public boolean is(Tag other) {
    return tag == other.number();
  }

  /** The same value under another tag. The two share their bytes. */
  public Ttlv as(Tag other) {
    return new Ttlv(other.number(), type, value, items);
  }

  public List<Ttlv> items() {
    expect(Type.STRUCTURE);
    return items;
  }

  public List<Ttlv> all(Tag wanted) {
    return items().stream().filter(item -> item.is(wanted)).toList();
  }

  /** The one item with a tag, or null. */
  public @Nullable Ttlv find(Tag wanted) {
    Ttlv found = null;
    for (Ttlv item : items()) {
      if (item.is(wanted) && found != null) {
        throw ResultReason.INVALID_FIELD.because(wanted.label() + " must not be repeated");
      }
      found = item.is(wanted) ? item : found;
    }
    return found;
  }

  public Ttlv require(Tag wanted) {
    Ttlv found = find(wanted);
    if (found == null) {
      throw ResultReason.MISSING_DATA.because(Tag.labelOf(tag) + " needs " + wanted.label());
    }
    return found;
  }

  /** Reads the item with a tag, if there is one. */
  public <T> T read(Tag wanted, Function<Ttlv, T> reader, T otherwise) {
    Ttlv found = find(wanted);
    return found == null ? otherwise : reader.apply(found);
  }

  /** Refuses items with other tags, so that no field is ignored. */
  public Ttlv only(List<Tag> known) {
    for (Ttlv item : items()) {
      if (known.stream().noneMatch(item::is)) {
        throw ResultReason.FEATURE_NOT_SUPPORTED.because(
            Tag.labelOf(item.tag) + " is not supported in " + Tag.labelOf(tag));
      }
    }
    return this;
  }

  /** The value of a type that is a number. One of four bytes keeps its sign. */
  public long asNumber(Type expected) {
    expect(expected);
    ByteBuffer in = ByteBuffer.wrap(value);
    return value.length == Long.BYTES ? in.getLong() : in.getInt();
  }

  public int asInteger() {
    return (int) asNumber(Type.INTEGER);
  }

  public int asEnumeration() {
    return (int) asNumber(Type.ENUMERATION);
  }

  public boolean asBoolean() {
    return asNumber(Type.BOOLEAN) != 0;
  }

  public Instant asTime() {
    long seconds = asNumber(Type.DATE_TIME);
    if (seconds < Instant.MIN.getEpochSecond() || seconds > Instant.MAX.getEpochSecond()) {
      throw ResultReason.INVALID_FIELD.because(Tag.labelOf(tag) + " is out of range");
    }
    return Instant.ofEpochSecond(seconds);
  }

  /** Not for secrets, because a string cannot be overwritten. */
  public String asText() {
    expect(Type.TEXT_STRING);
    ByteString bytes = UnsafeByteOperations.unsafeWrap(value);
    if (!bytes.isValidUtf8()) {
      throw ResultReason.INVALID_FIELD.because(Tag.labelOf(tag) + " is not UTF-8");
    }
    return bytes.toStringUtf8();
  }

  /** A copy. In a secret field of a request, the gateway overwrites it. */
  public ByteString asBytes() {
    expect(Type.BYTE_STRING);
    return ByteString.copyFrom(value);
  }

  private void expect(Type expected) {
    if (type != expected) {
      throw ResultReason.INVALID_FIELD.because(
          Tag.labelOf(tag) + " must have the type " + expected + ", not " + type);
    }
  }

  /** Of the value, without padding. */
  public int length() {
    return length;
  }

  /** Of the whole encoding. */
  public int size() {
    return HEADER_BYTES + length + padding(length);
  }

  static int padding(long length) {
    return (int) (-length & (HEADER_BYTES - 1));
  }

  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(size());
    writeTo(out);
    return out.array();
  }

  public void writeTo(ByteBuffer out) {
    out.putInt(tag << Byte.SIZE | (Type.ALL.indexOf(type) + 1)).putInt(length).put(value);
    items.forEach(item -> item.writeTo(out));
    for (int i = padding(length); i > 0; i--) {
      out.put((byte) 0);
    }
  }

  /** Overwrites all values. */
  public void wipe() {
    Arrays.fill(value, (byte) 0);
    items.forEach(Ttlv::wipe);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Ttlv that
        && tag == that.tag
        && type == that.type
        && Arrays.equals(value, that.value)
        && items.equals(that.items);
  }

  @Override
  public int hashCode() {
    return Objects.hash(tag, type, length);
  }

  /** Without any value. */
  @Override
  public String toString() {
    return Tag.labelOf(tag)
        + (type == Type.STRUCTURE ? items.toString() : "(" + length + " bytes)");
  }
}
