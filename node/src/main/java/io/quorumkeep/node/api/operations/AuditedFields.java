// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.v1.OptionsProto;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a request that its audit record shows: those that the schema marks as audited, if
 * they are set. Of a message in a field all fields are shown, {@code like.this}; of an update only
 * those that its mask names.
 *
 * <p>This text is part of the replicated state. To change how something is written needs a new
 * feature level.
 */
final class AuditedFields {
  private static final String MASK = "update_mask";

  /**
   * What the names of an enum's values begin with. By type and not by value: a caller can send any
   * number as a value.
   */
  private static final Map<EnumDescriptor, String> PREFIXES = new ConcurrentHashMap<>();

  private final List<FieldDescriptor> audited;
  private final @Nullable FieldDescriptor mask;

  /** For requests of one type. */
  AuditedFields(Descriptor request) {
    this.audited =
        request.getFields().stream()
            .filter(field -> field.getOptions().getExtension(OptionsProto.audited))
            .sorted()
            .toList();
    this.mask = request.findFieldByName(MASK);
  }

  /**
   * Removes repetitions from the lists that the record shows. They mean nothing, and would let any
   * caller make a record of megabytes.
   */
  void removeRepetitions(Message.Builder request) {
    for (FieldDescriptor field : audited) {
      if (field.isRepeated() && !field.isMapField() && request.getRepeatedFieldCount(field) > 1) {
        request.setField(field, ((List<?>) request.getField(field)).stream().distinct().toList());
      }
    }
    if (mask != null && request.hasField(mask)) {
      List<String> paths = ((FieldMask) request.getField(mask)).getPathsList();
      request.setField(
          mask, FieldMask.newBuilder().addAllPaths(paths.stream().distinct().toList()).build());
    }
  }

  /** What the record shows of a request, in the order of the fields' numbers. */
  List<Detail> of(Message request) {
    List<Detail> details = new ArrayList<>();
    for (FieldDescriptor field : audited) {
      boolean isSet =
          field.isRepeated() ? request.getRepeatedFieldCount(field) > 0 : request.hasField(field);
      if (!isSet) {
        continue;
      }
      Object value = request.getField(field);
      if (mask != null && value instanceof Message edited) {
        addMasked(details, edited, (FieldMask) request.getField(mask));
      } else {
        add(details, field.getName(), field, value);
      }
    }
    return details;
  }

  /** What an update sets is shown also if it is set to nothing. */
  private static void addMasked(List<Detail> details, Message edited, FieldMask mask) {
    for (String path : mask.getPathsList()) {
      FieldDescriptor field = edited.getDescriptorForType().findFieldByName(path);
      if (field == null) {
        continue;
      }
      boolean unset = field.hasPresence() && !edited.hasField(field);
      if (unset) {
        details.add(new Detail(path, "none"));
      } else {
        add(details, path, field, edited.getField(field));
      }
    }
  }

  private static void add(List<Detail> details, String name, FieldDescriptor field, Object value) {
    if (!field.isRepeated() && value instanceof Message message && !isTime(message)) {
      if (message.getAllFields().isEmpty()) {
        details.add(new Detail(name, "none"));
      }
      message
          .getAllFields()
          .forEach((part, partValue) -> add(details, name + "." + part.getName(), part, partValue));
      return;
    }
    details.add(new Detail(name, text(value)));
  }

  private static boolean isTime(Message message) {
    return message instanceof Duration || message instanceof Timestamp;
  }

  private static String text(Object value) {
    if (value instanceof List<?> values) {
      return values.stream().map(AuditedFields::text).sorted().collect(Collectors.joining(","));
    }
    if (value instanceof MapEntry<?, ?> entry) {
      return entry.getKey().toString();
    }
    if (value instanceof Duration duration) {
      return java.time.Duration.ofSeconds(duration.getSeconds(), duration.getNanos()).toString();
    }
    if (value instanceof Timestamp time) {
      return Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).toString();
    }
    if (value instanceof EnumValueDescriptor named) {
      return withoutType(named);
    }
    if (value instanceof Message message) {
      return message.getAllFields().entrySet().stream()
          .map(field -> field.getKey().getName() + "=" + text(field.getValue()))
          .collect(Collectors.joining(" "));
    }
    return value instanceof ByteString bytes
        ? HexFormat.of().formatHex(bytes.toByteArray())
        : value.toString();
  }

  /** {@code AES_256} for {@code KEY_ALGORITHM_AES_256}. */
  private static String withoutType(EnumValueDescriptor value) {
    String prefix = PREFIXES.computeIfAbsent(value.getType(), AuditedFields::prefix);
    return value.getName().startsWith(prefix)
        ? value.getName().substring(prefix.length())
        : value.getName();
  }

  private static String prefix(EnumDescriptor type) {
    return type.getName().replaceAll("([a-z])([A-Z])", "$1_$2").toUpperCase(Locale.ROOT) + "_";
  }
}
