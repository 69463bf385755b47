// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.quorumkeep.node.domain.CorruptLogException;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes values of one type as protobuf messages. The rules are in {@code log.proto}.
 */
final class MessageCodec {
  private final Descriptor message;
  private final Function<Object, Object[]> apart;
  private final Function<Object[], Object> make;
  private final List<Part> parts = new ArrayList<>();
  private final @Nullable Field[] fields;
  private FieldCodec.@Nullable Writer byHand;

  /**
   * A part of a value: of a record, a component.
   *
   * @param fieldOf finds the field that holds it; in a {@code oneof} that depends on what it is
   * @param zero what it is without a field; null if it may be null, or if there must be a field
   * @param several makes an empty list, set or map, if it is one of these
   */
  private record Part(
      Function<Object, Field> fieldOf,
      boolean isNullable,
      @Nullable Object zero,
      @Nullable Supplier<Object> several) {}

  /**
   * A field.
   *
   * @param part the position of the part that it holds
   * @param hasPresence whether it is written even if it holds nothing but zeros
   */
  private record Field(
      int tag, int part, FieldCodec form, boolean isRepeated, boolean hasPresence) {}

  private MessageCodec(
      Descriptor message, Function<Object, Object[]> apart, Function<Object[], Object> make) {
    this.message = message;
    this.apart = apart;
    this.make = make;
    this.fields =
        new Field
            [1 + message.getFields().stream().mapToInt(FieldDescriptor::getNumber).max().orElse(0)];
  }

  /**
   * Finds the form of a record, or of an interface that records implement.
   *
   * @throws IllegalArgumentException if the message does not fit
   */
  static MessageCodec of(Class<?> type, Descriptor message) {
    MessageCodec form;
    if (type.isRecord()) {
      RecordReflection record = RecordReflection.of(type);
      form = new MessageCodec(message, record::apart, record::make);
      record.components().forEach(form::add);
      form.byHand = KeyRowWriter.of(type);
    } else {
      form = new MessageCodec(message, value -> new Object[] {value}, contents -> contents[0]);
      form.addOneOf(type, false);
    }
    for (FieldDescriptor field : message.getFields()) {
      if (form.fields[field.getNumber()] == null) {
        throw new IllegalArgumentException(type + " has nothing for " + field.getFullName());
      }
    }
    return form;
  }

  /** The form of the pairs of a map: the first field is the key, the second the value. */
  private static MessageCodec ofPairs(Type[] of, Descriptor message) {
    MessageCodec form =
        new MessageCodec(
            message,
            value -> {
              Map.Entry<?, ?> pair = (Map.Entry<?, ?>) value;
              return new Object[] {pair.getKey(), pair.getValue()};
            },
            contents -> Map.entry(contents[0], contents[1]));
    form.add(message.getFields().get(0), of[0], false);
    form.add(message.getFields().get(1), of[1], false);
    return form;
  }

  private void add(RecordComponent component) {
    Type type = component.getGenericType();
    boolean isNullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    if (type instanceof Class<?> simple && simple.isInterface()) {
      addOneOf(simple, isNullable);
      return;
    }
    boolean isTime = type == Instant.class || type == Duration.class;
    FieldDescriptor field = field(component.getName() + (isTime ? "Ms" : ""));
    if (field.toProto().getProto3Optional() != isNullable) {
      throw new IllegalArgumentException(
          field.getFullName() + " must be optional if and only if " + component + " is nullable");
    }
    add(field, type, isNullable);
  }

  private void add(FieldDescriptor field, Type type, boolean isNullable) {
    if (!(type instanceof ParameterizedType several)) {
      FieldCodec form = FieldCodec.of(type, field);
      Field only = put(field, form);
      parts.add(new Part(content -> only, isNullable, isNullable ? null : form.zero(), null));
      return;
    }
    Type[] of = several.getActualTypeArguments();
    if (several.getRawType() == SortedMap.class) {
      Field pairs = put(field, ofPairs(of, field.getMessageType()).inside());
      parts.add(new Part(content -> pairs, false, null, TreeMap::new));
    } else {
      Field each = put(field, FieldCodec.of(of[0], field));
      boolean isSet = several.getRawType() == SortedSet.class;
      parts.add(new Part(content -> each, false, null, isSet ? TreeSet::new : ArrayList::new));
    }
  }

  private void addOneOf(Class<?> type, boolean isNullable) {
    Map<Object, Field> byClass = new LinkedHashMap<>();
    RecordReflection.recordsOf(type)
        .forEach(record -> {
          String name = record.getSimpleName();
          FieldDescriptor field = field(Character.toLowerCase(name.charAt(0)) + name.substring(1));
          byClass.put(record, put(field, FieldCodec.of(record, field)));
        });
    parts.add(
        new Part(
            content -> Objects.requireNonNull(byClass.get(content.getClass())),
            isNullable,
            null,
            null));
  }

  private FieldDescriptor field(String jsonName) {
    for (FieldDescriptor field : message.getFields()) {
      if (field.getJsonName().equals(jsonName)) {
        return field;
      }
    }
    throw new IllegalArgumentException(message.getFullName() + " has no field for " + jsonName);
  }

  private Field put(FieldDescriptor field, FieldCodec form) {
    int tag = field.getNumber() << 3 | field.getLiteType().getWireType();
    boolean hasPresence = field.getContainingOneof() != null;
    Field added = new Field(tag, parts.size(), form, field.isRepeated(), hasPresence);
    fields[field.getNumber()] = added;
    return added;
  }

  /** The form of the message as the content of a field. */
  FieldCodec inside() {
    return new FieldCodec(
        (value, out) -> {
          int start = out.beginLength();
          write(value, out);
          out.end(start);
        },
        in -> {
          int outer = in.pushLimit(in.readRawVarint32());
          Object value = read(in);
          if (in.getBytesUntilLimit() != 0) {
            throw new CorruptLogException(message.getName() + " is truncated");
          }
          in.popLimit(outer);
          return value;
        });
  }

  void write(Object value, ProtobufWriter out) {
    if (byHand == null) {
      writeParts(value, out);
    } else {
      byHand.write(value, out);
    }
  }

  /** Writes a value by reflection. */
  @SuppressWarnings("ReferenceEquality") // Only a shortcut.
  void writeParts(Object value, ProtobufWriter out) {
    Object[] contents = apart.apply(value);
    for (int i = 0; i < contents.length; i++) {
      Object content = contents[i];
      Part part = parts.get(i);
      // Most zeros are the same object. The others are noticed once they are written.
      if (content != null && content != part.zero) {
        write(part.fieldOf.apply(content), content, out);
      }
    }
  }

  private static void write(Field field, Object content, ProtobufWriter out) {
    if (field.isRepeated) {
      Iterable<?> all =
          content instanceof SortedMap<?, ?> map ? map.entrySet() : (Iterable<?>) content;
      for (Object each : all) {
        out.varint(field.tag);
        field.form.writer().write(each, out);
      }
      return;
    }
    int start = out.size();
    out.varint(field.tag);
    int afterTag = out.size();
    field.form.writer().write(content, out);
    if (!field.hasPresence && out.isZeroSince(afterTag)) {
      out.backTo(start);
    }
  }

  Object read(CodedInputStream in) throws IOException {
    @Nullable Object[] contents = new Object[parts.size()];
    for (int i = 0; i < contents.length; i++) {
      Part part = parts.get(i);
      contents[i] = part.several == null ? part.zero : part.several.get();
    }
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int number = WireFormat.getTagFieldNumber(tag);
      Field field = number < fields.length ? fields[number] : null;
      if (field == null || field.tag != tag) {
        throw new CorruptLogException("a field from a newer version in " + message.getName());
      }
      Object content = field.form.reader().read(in);
      if (!field.isRepeated) {
        contents[field.part] = content;
      } else if (!add(contents[field.part], content)) {
        throw new CorruptLogException("a duplicate element in " + message.getName());
      }
    }
    for (int i = 0; i < contents.length; i++) {
      if (contents[i] == null && !parts.get(i).isNullable) {
        throw new CorruptLogException("a field is missing in " + message.getName());
      }
    }
    return make.apply(contents);
  }

  @SuppressWarnings("unchecked")
  private static boolean add(Object several, Object next) {
    return next instanceof Map.Entry<?, ?> pair
        ? ((Map<Object, Object>) several).put(pair.getKey(), pair.getValue()) == null
        : ((Collection<Object>) several).add(next);
  }
}
