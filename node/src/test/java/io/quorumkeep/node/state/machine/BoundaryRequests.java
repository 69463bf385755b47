// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.transport.grpc.ApiMethods;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.io.ByteArrayInputStream;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Requests at the borders of what is allowed, made from the schema: each differs in one field from
 * one that is good. The lengths, counts and times are those just within and just beyond a limit
 * that some field has. So a new field needs nothing here, and a new limit a number.
 */
final class BoundaryRequests {
  private static final int[] LENGTHS = {1, 63, 64, 128, 129, 256, 257, 1_024, 1_025, 8_192, 8_193};
  private static final int[] NAME_LENGTHS = {1, 63, 64};
  private static final int[] URI_LENGTHS = {255, 256, 257, 258, 2_040, 2_041, 2_048, 2_049, 2_051};
  private static final int[] COUNTS = {2, 5, 6, 16, 17, 32, 33, 64, 65};
  private static final long[] NUMBERS = {
    -1,
    0,
    1,
    2,
    5,
    6,
    100,
    101,
    112,
    113,
    128,
    256,
    257,
    1_000,
    1_001,
    1_024,
    1_025,
    99_999_999,
    100_000_001,
    Integer.MAX_VALUE,
    1L << 31,
    (1L << 31) + 1,
    Long.MAX_VALUE
  };
  private static final List<String> ENDINGS =
      List.of(
          "\n",
          "\u007f",
          "\u0085",
          " ",
          "A",
          "_",
          ".",
          "-",
          "*",
          "/",
          "//x",
          "/../x",
          ":1",
          "?q",
          "%41",
          "é",
          "e\u0301",
          "\u200b",
          "\u202e",
          "\ufeff",
          "\ud83d\ude00");
  private static final List<String> NEW = List.of("key_id", "grant_id", "proposal_id");
  private static final Map<String, String> GOOD_ITEMS =
      Map.of("hours", "Fri-Mon 22:00-06:30 -03:30", "networks", "2001:db8::8000:0:0:0/65");

  private static final int DEPTH = 3;
  private static final long DAY = 86_400;

  /** In seconds; each also a millisecond shorter and longer. */
  private static final long[] DURATIONS = {
    -1,
    0,
    60,
    300,
    3_600,
    DAY,
    7 * DAY,
    30 * DAY,
    365 * DAY,
    3_650 * DAY,
    36_500 * DAY,
    315_576_000_000L
  };

  private static final long[] TIMES = {
    -1, 0, 1, 1_772_366_400L, 253_402_300_799L, 253_402_300_800L
  };

  private final Map<String, Message> found = new LinkedHashMap<>();

  private BoundaryRequests() {}

  /** All of them, by a name that says what is special about each. */
  static Map<String, Message> all() {
    OperationRegistry operations = OperationRegistry.all();
    BoundaryRequests requests = new BoundaryRequests();
    ApiMethods.all().stream()
        .filter(method ->
            operations.has(
                ((ProtoMethodDescriptorSupplier)
                        Objects.requireNonNull(method.getSchemaDescriptor()))
                    .getMethodDescriptor()))
        .sorted(Comparator.comparing(method -> method.getFullMethodName()))
        .forEach(method -> {
          Message good = good(method);
          requests.found.put(method.getBareMethodName(), good);
          requests.vary(good, method.getBareMethodName(), changed -> changed, DEPTH);
        });
    return Collections.unmodifiableMap(requests.found);
  }

  /** What a request creates must not be there yet. */
  private static Message good(MethodDescriptor<?, ?> method) {
    Message known =
        (Message) method.parseRequest(new ByteArrayInputStream(ApiMethods.wellFormed(method)));
    Message.Builder good = known.toBuilder();
    for (FieldDescriptor field : known.getDescriptorForType().getFields()) {
      if (NEW.contains(field.getName())) {
        good.setField(field, "another");
      }
    }
    return good.build();
  }

  /** Puts a changed part into the request that it is a part of. */
  private interface Whole {
    Message with(Message part);
  }

  private void vary(Message message, String name, Whole whole, int depth) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      String path = name + "." + field.getName();
      Whole around = part -> masked(whole.with(part), field);
      if (field.isMapField()) {
        varyMap(message, field, path, around);
      } else if (field.isRepeated()) {
        varyList(message, field, path, around);
      } else {
        vary(
            message,
            field,
            path,
            value -> around.with(message.toBuilder().setField(field, value).build()),
            depth);
      }
    }
  }

  /** An update changes only what its mask names. */
  private static Message masked(Message request, FieldDescriptor edited) {
    if (request instanceof UpdateKeyRequest update
        && edited.getContainingType().equals(io.quorumkeep.v1.Key.getDescriptor())) {
      FieldMask.Builder mask = FieldMask.newBuilder().addPaths(edited.getName());
      if (edited.getName().endsWith("usage_period")) {
        mask.clear().addPaths("originator_usage_period").addPaths("recipient_usage_period");
      }
      return update.toBuilder().setUpdateMask(mask).build();
    }
    return request;
  }

  /** Makes a request with another value of a field. */
  private interface Setter {
    Message of(Object value);
  }

  private void vary(Message message, FieldDescriptor field, String path, Setter setter, int depth) {
    if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
      scalars(field, message.getField(field), (what, value) -> add(path, what, setter.of(value)));
      return;
    }
    Message part = (Message) message.getField(field);
    if (part instanceof Duration) {
      durations((what, value) -> add(path, what, setter.of(value)));
    } else if (part instanceof Timestamp) {
      times((what, value) -> add(path, what, setter.of(value)));
    } else if (depth > 0) {
      add(path, "set", setter.of(part));
      vary(part, path, setter::of, depth - 1);
    }
  }

  private void varyList(Message message, FieldDescriptor field, String path, Whole around) {
    add(path, "none", around.with(message.toBuilder().clearField(field).build()));
    Object one =
        field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
            ? message.toBuilder().newBuilderForField(field).build()
            : message.getRepeatedFieldCount(field) > 0
                ? message.getRepeatedField(field, 0)
                : field.getJavaType() == FieldDescriptor.JavaType.ENUM
                    ? field.getEnumType().getValues().get(1)
                    : field.getJavaType() == FieldDescriptor.JavaType.INT
                        ? 1
                        : GOOD_ITEMS.getOrDefault(field.getName(), "x");
    for (int count : COUNTS) {
      add(
          path,
          count + " times",
          around.with(
              message.toBuilder().setField(field, Collections.nCopies(count, one)).build()));
    }
    if (one instanceof Message item) {
      vary(
          item,
          path,
          part -> around.with(message.toBuilder().setField(field, List.of(part)).build()),
          1);
    } else {
      scalars(
          field,
          one,
          (what, value) ->
              add(
                  path,
                  what,
                  around.with(message.toBuilder().setField(field, List.of(value)).build())));
    }
  }

  private void varyMap(Message message, FieldDescriptor field, String path, Whole around) {
    for (int count : COUNTS) {
      Message.Builder builder = message.toBuilder().clearField(field);
      for (int i = 0; i < count; i++) {
        builder.addRepeatedField(field, entry(message, field, "label-" + i, "x"));
      }
      add(path, count + " entries", around.with(builder.build()));
    }
    strings(
        "x",
        (what, name) ->
            add(
                path,
                "name " + what,
                around.with(with(message, field, entry(message, field, name, "x")))));
    strings(
        "x",
        (what, text) ->
            add(
                path,
                "value " + what,
                around.with(with(message, field, entry(message, field, "x", text)))));
  }

  private static Message with(Message message, FieldDescriptor field, Message entry) {
    return message.toBuilder().setField(field, List.of(entry)).build();
  }

  private static Message entry(Message message, FieldDescriptor field, Object name, Object text) {
    MapEntry.Builder<?, ?> entry =
        (MapEntry.Builder<?, ?>) message.toBuilder().newBuilderForField(field);
    return entry
        .setField(field.getMessageType().findFieldByNumber(1), name)
        .setField(field.getMessageType().findFieldByNumber(2), text)
        .build();
  }

  /** Takes a value with what is special about it. */
  private interface Values {
    void add(String what, Object value);
  }

  private static void scalars(FieldDescriptor field, Object now, Values values) {
    switch (field.getJavaType()) {
      case STRING -> strings((String) now, values);
      case BOOLEAN -> values.add("toggled", !(Boolean) now);
      case INT -> {
        for (long number : NUMBERS) {
          if (number == (int) number) {
            values.add(Long.toString(number), (int) number);
          }
        }
      }
      case LONG -> {
        for (long number : NUMBERS) {
          values.add(Long.toString(number), number);
        }
      }
      case ENUM -> {
        List<EnumValueDescriptor> known = field.getEnumType().getValues();
        known.forEach(value -> values.add(value.getName(), value));
        int unknown = known.get(known.size() - 1).getNumber() + 900;
        values.add("unknown", field.getEnumType().findValueByNumberCreatingIfUnknown(unknown));
      }
      case BYTE_STRING -> {
        for (int length : new int[] {0, 1, 32, 33}) {
          values.add(length + " bytes", ByteString.copyFrom(new byte[length]));
        }
      }
      case FLOAT, DOUBLE, MESSAGE -> throw new AssertionError("no request has " + field);
    }
  }

  private static void strings(String now, Values values) {
    values.add("empty", "");
    String[] parts = now.split("/", -1);
    if (parts.length == 1) {
      for (int length : LENGTHS) {
        values.add(length + " characters", "x".repeat(length));
        values.add(length + " times é", "é".repeat(length));
      }
    } else {
      for (int i = 1; i < parts.length; i += 2) {
        for (int length : NAME_LENGTHS) {
          String[] changed = parts.clone();
          changed[i] = "x".repeat(length);
          values.add("part " + i + " of " + length, String.join("/", changed));
        }
      }
    }
    if (now.startsWith("spiffe://")) {
      for (int length : URI_LENGTHS) {
        String uri = now + "x".repeat(length - now.length());
        values.add(length + " characters", uri);
        values.add(length + " characters and all below", uri + "/*");
      }
      for (int length : new int[] {255, 256}) {
        values.add("domain of " + length, "spiffe://" + "d".repeat(length) + "/x");
      }
    }
    ENDINGS.forEach(end -> values.add("with " + escaped(end), now + end));
    values.add("after a blank", " " + now);
  }

  private static String escaped(String text) {
    return text.chars().mapToObj(Integer::toHexString).collect(Collectors.joining(" "));
  }

  private static void durations(Values values) {
    for (long seconds : DURATIONS) {
      for (int millis = -1; millis <= 1; millis++) {
        long all = 1_000 * seconds + millis;
        // As protobuf has it: both parts have the same sign.
        values.add(
            all + " ms",
            Duration.newBuilder()
                .setSeconds(all / 1_000)
                .setNanos((int) (all % 1_000) * 1_000_000)
                .build());
      }
    }
    values.add("of two signs", Duration.newBuilder().setSeconds(9_000).setNanos(-1).build());
    values.add("of 10^9 nanos", Duration.newBuilder().setNanos(1_000_000_000).build());
    values.add("a nanosecond", Duration.newBuilder().setSeconds(DAY).setNanos(1).build());
  }

  private static void times(Values values) {
    for (long seconds : TIMES) {
      values.add(seconds + " s", Timestamp.newBuilder().setSeconds(seconds).build());
    }
    values.add(
        "of 10^9 nanos", Timestamp.newBuilder().setSeconds(1).setNanos(1_000_000_000).build());
    values.add("of -1 nanos", Timestamp.newBuilder().setSeconds(1).setNanos(-1).build());
  }

  private void add(String path, String what, Message request) {
    found.put(path + " " + what, request);
  }
}
