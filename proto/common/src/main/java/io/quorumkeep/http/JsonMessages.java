// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.rpc.BadRequest;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RequestInfo;
import com.google.rpc.RetryInfo;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Messages as the JSON of proto3. Errors name the field, and never repeat its value. Bytes never
 * pass through a Java string, so secrets can be overwritten afterwards.
 */
public final class JsonMessages {
  /** What the details of a status can be. */
  private static final List<Message> DETAILS =
      List.of(
          ErrorInfo.getDefaultInstance(),
          RequestInfo.getDefaultInstance(),
          RetryInfo.getDefaultInstance(),
          BadRequest.getDefaultInstance());

  private JsonMessages() {}

  /** A message or a {@code google.rpc.Status}, in UTF-8. Fields are there even if they are 0. */
  public static byte[] write(Message message) {
    return JsonOutput.object(out -> fields(out, message));
  }

  /**
   * The request that path, query and body describe. They must not contradict each other.
   *
   * @param query the decoded parameters; a nested field is named as in {@code at.sequence}
   * @throws HttpRefusal if they describe none
   */
  public static Message read(Routes.Match match, Map<String, List<String>> query, byte[] body) {
    Route route = match.route();
    if (route.hasBody() ? !query.isEmpty() : body.length > 0) {
      String place = route.hasBody() ? "body, not in the query" : "query, not in a body";
      throw HttpRefusal.invalid("", route.schema().getName() + " takes its fields in the " + place);
    }
    Message.Builder request = route.newRequest();
    JsonRequestReader reader = new JsonRequestReader();
    try {
      reader.merge(request, JsonValue.parse(body));
      Set<String> seen = new HashSet<>();
      query.forEach((name, texts) -> {
        // A field has two spellings, as in pageSize and page_size.
        if (!seen.add(name.replace("_", "").toLowerCase(Locale.ROOT))) {
          throw JsonValue.of(name, "").refusal("may be given only once");
        }
        reader.set(request, name, values(name, texts));
      });
      match.fields().forEach((name, text) -> reader.setFromPath(request, name, text));
      return request.build();
    } catch (HttpRefusal e) {
      reader.wipe();
      throw e;
    }
  }

  private static List<JsonValue> values(String name, List<String> texts) {
    return texts.isEmpty()
        ? List.of(JsonValue.of(name, ""))
        : texts.stream().map(text -> JsonValue.of(name, text)).toList();
  }

  private static void fields(JsonOutput out, Message message) {
    if (message instanceof Any any) {
      fields(out.text("@type", any.getTypeUrl()), detail(any));
      return;
    }
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (field.hasPresence() && !message.hasField(field)) {
        continue;
      }
      Object value = message.getField(field);
      out.name(field.getJsonName());
      if (field.isMapField()) {
        out.objectValue(inner -> entries(inner, field, (List<?>) value));
      } else if (field.isRepeated()) {
        out.listValue((List<?>) value, item -> value(out, field, item));
      } else {
        value(out, field, value);
      }
    }
  }

  private static void entries(JsonOutput out, FieldDescriptor map, List<?> entries) {
    FieldDescriptor key = map.getMessageType().findFieldByName("key");
    FieldDescriptor value = map.getMessageType().findFieldByName("value");
    Map<String, Object> sorted = new TreeMap<>();
    for (Object entry : entries) {
      sorted.put((String) ((Message) entry).getField(key), ((Message) entry).getField(value));
    }
    sorted.forEach((name, each) -> value(out.name(name), value, each));
  }

  private static void value(JsonOutput out, FieldDescriptor field, Object value) {
    switch (field.getJavaType()) {
      case STRING, LONG -> out.textValue(value.toString());
      case INT, BOOLEAN -> out.literal(value.toString());
      case BYTE_STRING -> out.base64Value((ByteString) value);
      case ENUM -> {
        EnumValueDescriptor constant = (EnumValueDescriptor) value;
        if (constant.getIndex() < 0) { // It is of a newer schema than this one.
          out.literal(Integer.toString(constant.getNumber()));
        } else {
          out.textValue(constant.getName());
        }
      }
      case MESSAGE -> {
        TextForm form = TextForm.of(field.getMessageType());
        if (form == null) {
          out.objectValue(inner -> fields(inner, (Message) value));
        } else {
          out.textValue(form.write((Message) value));
        }
      }
      case FLOAT, DOUBLE -> throw unsupported(field);
    }
  }

  private static Message detail(Any any) {
    for (Message type : DETAILS) {
      if (any.isSameTypeAs(type)) {
        try {
          return any.unpackSameTypeAs(type);
        } catch (InvalidProtocolBufferException e) {
          throw new IllegalArgumentException("a status detail is malformed", e);
        }
      }
    }
    throw new IllegalArgumentException("a message contains a message of an unknown type");
  }

  static IllegalStateException unsupported(FieldDescriptor field) {
    return new IllegalStateException("API fields must not be floating-point: " + field);
  }
}
