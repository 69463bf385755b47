// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.text.Base64Form;
import io.quorumkeep.text.SpellingSuggester;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Fills the fields of one request. An error names the innermost field that is wrong. */
final class JsonRequestReader {
  private static final int MAX_TYPOS = 2;

  private final List<byte[]> decoded = new ArrayList<>();

  /** Sets the fields that a JSON object names. */
  void merge(Message.Builder message, JsonValue object) {
    Map<String, JsonValue> fields = ReturnedAnswers.inputs(message.getDescriptorForType(), object);
    fields.forEach((name, value) -> {
      FieldDescriptor field = field(message.getDescriptorForType(), name, value);
      if (!name.equals(field.getName()) && fields.containsKey(field.getName())) {
        throw wrong(field, value);
      }
      if (!value.isPresent()) {
        return;
      }
      if (field.isMapField()) {
        putAll(message, field, value);
      } else if (!field.isRepeated()) {
        put(message, field, value);
      } else if (value.kind() == JsonValue.Kind.LIST) {
        value.list().forEach(item -> put(message, field, item));
      } else {
        throw wrong(field, value);
      }
    });
  }

  /**
   * Sets a field from the path or the query.
   *
   * @param path the field; a nested one is named as in {@code at.sequence}
   * @param values at least one
   */
  void set(Message.Builder message, String path, List<JsonValue> values) {
    JsonValue first = values.get(0);
    int dot = path.indexOf('.');
    FieldDescriptor field =
        field(message.getDescriptorForType(), dot < 0 ? path : path.substring(0, dot), first);
    if (dot >= 0) {
      if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE
          || field.isRepeated()
          || TextForm.of(field.getMessageType()) != null) {
        throw unknown(first);
      }
      Message.Builder inner = ((Message) message.getField(field)).toBuilder();
      set(inner, path.substring(dot + 1), values);
      message.setField(field, inner.build());
    } else if (values.size() > 1 && !field.isRepeated()) {
      throw first.refusal("may be given only once");
    } else {
      values.forEach(value -> put(message, field, value));
    }
  }

  /**
   * Sets a field from the path. Body and query may repeat it, or name a version to process with.
   */
  void setFromPath(Message.Builder message, String path, String text) {
    Object given = message;
    for (String name : path.split("\\.", -1)) {
      MessageOrBuilder holder = (MessageOrBuilder) given;
      given = holder.getField(holder.getDescriptorForType().findFieldByName(name));
    }
    JsonValue value = JsonValue.of(path, text);
    String other = given instanceof String said ? said : "";
    if (other.isEmpty() || other.equals(text)) {
      set(message, path, List.of(value));
    } else if (!other.startsWith(text + "/versions/")
        || !ReturnedAnswers.areTakenBy(message.getDescriptorForType())) {
      throw value.refusal("differs from the path: omit it");
    }
  }

  /** Overwrites all bytes that were read, for a request that nobody will get. */
  void wipe() {
    decoded.forEach(bytes -> Arrays.fill(bytes, (byte) 0));
  }

  private void put(Message.Builder message, FieldDescriptor field, JsonValue value) {
    OneofDescriptor choice = field.getRealContainingOneof();
    if (choice != null && message.hasOneof(choice) && !message.hasField(field)) {
      String other = message.getOneofFieldDescriptor(choice).getJsonName();
      throw value.refusal("cannot be given together with \"" + other + "\"");
    }
    Object read = value.isPresent() ? read(message, field, value) : null;
    if (read == null) {
      throw wrong(field, value);
    }
    if (field.isRepeated()) {
      message.addRepeatedField(field, read);
    } else {
      message.setField(field, read);
    }
  }

  /** All maps of the schema have texts as keys. */
  private void putAll(Message.Builder message, FieldDescriptor field, JsonValue map) {
    if (map.kind() != JsonValue.Kind.OBJECT) {
      throw wrong(field, map);
    }
    Descriptor pair = field.getMessageType();
    map.fields()
        .forEach((key, value) -> {
          if (!StandardCharsets.UTF_8.newEncoder().canEncode(key)) {
            throw map.refusal("must have names that are valid UTF-8");
          }
          Message.Builder entry = message.newBuilderForField(field);
          put(entry, pair.findFieldByName("value"), value);
          entry.setField(pair.findFieldByName("key"), key);
          message.addRepeatedField(field, entry.build());
        });
  }

  /** Null if the value does not fit the field. */
  private @Nullable Object read(Message.Builder parent, FieldDescriptor field, JsonValue value) {
    boolean message = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    if (message && TextForm.of(field.getMessageType()) == null) {
      if (value.kind() != JsonValue.Kind.OBJECT) {
        return null;
      }
      Message.Builder inner = parent.newBuilderForField(field);
      merge(inner, value);
      return inner.build();
    }
    try {
      return scalar(field, value);
    } catch (HttpRefusal | ArithmeticException e) {
      throw wrong(field, value);
    }
  }

  private @Nullable Object scalar(FieldDescriptor field, JsonValue value) {
    return switch (field.getJavaType()) {
      case STRING -> value.text();
      case BYTE_STRING -> bytes(value);
      case BOOLEAN -> value.flag(false);
      case INT -> Math.toIntExact(value.number(0));
      case LONG -> value.number(0);
      case ENUM -> constant(field.getEnumType(), value);
      case MESSAGE -> {
        TextForm form = TextForm.of(field.getMessageType());
        yield form == null ? null : form.read(value.text()).orElse(null);
      }
      case FLOAT, DOUBLE -> throw JsonMessages.unsupported(field);
    };
  }

  private ByteString bytes(JsonValue value) {
    byte[] bytes = value.base64Bytes(Base64Form.EITHER);
    decoded.add(bytes);
    return UnsafeByteOperations.unsafeWrap(bytes);
  }

  private static Object constant(EnumDescriptor type, JsonValue value) {
    Object named = type.findValueByName(value.text());
    return named != null
        ? named
        : type.findValueByNumberCreatingIfUnknown(Math.toIntExact(value.number(0)));
  }

  private static FieldDescriptor field(Descriptor type, String name, JsonValue value) {
    for (FieldDescriptor field : type.getFields()) {
      if (field.getJsonName().equals(name) || field.getName().equals(name)) {
        return field;
      }
    }
    throw unknown(value);
  }

  private static HttpRefusal unknown(JsonValue value) {
    String shown = value.shownName();
    return HttpRefusal.invalid(shown, "the request has no field \"" + shown + "\"");
  }

  private static HttpRefusal wrong(FieldDescriptor field, JsonValue value) {
    String one =
        switch (field.getJavaType()) {
          case MESSAGE -> "the JSON form of " + field.getMessageType().getFullName();
          case ENUM -> "a value of " + field.getEnumType().getFullName();
          case BYTE_STRING -> "base64";
          case BOOLEAN -> "true or false";
          case STRING -> "text";
          case INT, LONG -> "a whole number that fits the field";
          case FLOAT, DOUBLE -> "a number";
        };
    String kind =
        field.isMapField() ? "an object" : field.isRepeated() ? "a list, each " + one : one;
    return value.holder().refusal("must be given once, as " + kind + suggestion(field, value));
  }

  private static String suggestion(FieldDescriptor field, JsonValue value) {
    if (field.getJavaType() != FieldDescriptor.JavaType.ENUM
        || value.kind() != JsonValue.Kind.TEXT) {
      return "";
    }
    String given = new String(value.utf8(), StandardCharsets.UTF_8);
    List<String> names =
        field.getEnumType().getValues().stream().map(EnumValueDescriptor::getName).toList();
    String meant =
        names.contains(given) ? null : SpellingSuggester.closest(given, names, MAX_TYPOS);
    return meant == null ? "" : "; did you mean " + meant + "?";
  }
}
