// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.quorumkeep.node.domain.CorruptLogException;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes values of one type as the content of a protobuf field. */
record FieldCodec(Writer writer, Reader reader) {
  private static final FieldCodec INT =
      new FieldCodec((value, out) -> out.varint((Integer) value), CodedInputStream::readInt32);
  private static final FieldCodec LONG =
      new FieldCodec((value, out) -> out.varint((Long) value), CodedInputStream::readInt64);
  private static final FieldCodec FIXED =
      new FieldCodec((value, out) -> out.fixed64((Long) value), CodedInputStream::readFixed64);
  private static final FieldCodec BOOLEAN =
      new FieldCodec(
          (value, out) -> out.varint((Boolean) value ? 1 : 0), CodedInputStream::readBool);
  private static final FieldCodec BYTES =
      new FieldCodec(
          (value, out) -> writeBytes((byte[]) value, out), CodedInputStream::readByteArray);
  private static final FieldCodec STRING =
      new FieldCodec(
          (value, out) -> writeBytes(((String) value).getBytes(StandardCharsets.UTF_8), out),
          CodedInputStream::readStringRequireUtf8);
  private static final FieldCodec PERIOD =
      new FieldCodec(
          (value, out) -> out.varint(((Duration) value).toMillis()),
          in -> Duration.ofMillis(in.readInt64()));
  private static final FieldCodec TIME =
      new FieldCodec(
          (value, out) -> out.varint(millis((Instant) value)), in -> time(in.readInt64()));

  @FunctionalInterface
  interface Writer {
    void write(Object value, ProtobufWriter out);
  }

  @FunctionalInterface
  interface Reader {
    Object read(CodedInputStream in) throws IOException;
  }

  /**
   * Finds the form of a type in a field.
   *
   * @throws IllegalArgumentException if the field cannot hold such values
   */
  static FieldCodec of(Type generic, FieldDescriptor field) {
    Class<?> type = (Class<?>) generic;
    if (field.getType() == FieldDescriptor.Type.MESSAGE) {
      return MessageCodec.of(type, field.getMessageType()).inside();
    }
    if (type.isRecord()) {
      RecordReflection record = RecordReflection.of(type);
      return of(record.onlyComponent().getType(), field)
          .as(value -> record.apart(value)[0], record::make);
    }
    if (type.isEnum()) {
      return ofEnum(type, field.getType() == FieldDescriptor.Type.STRING);
    }
    return switch (field.getType() + " " + type.getSimpleName()) {
      case "INT32 int", "INT32 Integer" -> INT;
      case "INT64 long", "INT64 Long" -> LONG;
      case "INT64 Instant" -> TIME;
      case "INT64 Duration" -> PERIOD;
      case "FIXED64 long" -> FIXED;
      case "BOOL boolean" -> BOOLEAN;
      case "BYTES byte[]" -> BYTES;
      case "STRING String" -> STRING;
      default -> throw new IllegalArgumentException(field.getFullName() + " holds no " + type);
    };
  }

  private static FieldCodec ofEnum(Class<?> type, boolean byName) {
    Map<Object, Object> numbers = new LinkedHashMap<>();
    Map<Object, Object> constants = new LinkedHashMap<>();
    for (Object constant : type.getEnumConstants()) {
      try {
        Object number = type.getMethod(byName ? "name" : "number").invoke(constant);
        numbers.put(constant, number);
        constants.put(number, constant);
      } catch (ReflectiveOperationException e) {
        throw new IllegalArgumentException(type + " has no permanent numbers", e);
      }
    }
    return (byName ? STRING : INT)
        .as(
            numbers::get,
            number -> {
              Object constant = constants.get(number);
              if (constant == null) {
                throw new CorruptLogException("unknown " + type.getSimpleName() + " " + number);
              }
              return constant;
            });
  }

  /** The form of other values, which are written as what {@code write} makes of them. */
  private FieldCodec as(Function<Object, Object> write, Function<Object, Object> read) {
    return new FieldCodec(
        (value, out) -> writer.write(write.apply(value), out), in -> read.apply(reader.read(in)));
  }

  /** Returns what zeros are read as: what a value is without a field. Null if they cannot be. */
  @Nullable Object zero() {
    try {
      return reader.read(CodedInputStream.newInstance(new byte[Long.BYTES]));
    } catch (IOException | CorruptLogException e) {
      return null;
    }
  }

  private static void writeBytes(byte[] bytes, ProtobufWriter out) {
    out.varint(bytes.length);
    out.bytes(bytes);
  }

  static long millis(Instant time) {
    return time.equals(Instant.MAX) ? Long.MAX_VALUE : time.toEpochMilli();
  }

  static Instant time(long milliseconds) {
    return milliseconds == Long.MAX_VALUE ? Instant.MAX : Instant.ofEpochMilli(milliseconds);
  }
}
