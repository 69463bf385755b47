// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.DurationFormat;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/** Formats field values for display: times, durations, and names without their common prefix. */
public final class ValueFormatter {
  private ValueFormatter() {}

  /** Whether there is nothing to show. Numbers and truth values always say something. */
  static boolean isUnset(Message message, FieldDescriptor field) {
    if (field.isRepeated()) {
      return message.getRepeatedFieldCount(field) == 0;
    }
    return switch (field.getJavaType()) {
      case MESSAGE -> !message.hasField(field);
      case INT, LONG, BOOLEAN -> field.hasPresence() && !message.hasField(field);
      case STRING -> ((String) message.getField(field)).isEmpty();
      case BYTE_STRING -> ((ByteString) message.getField(field)).isEmpty();
      case ENUM -> ((EnumValueDescriptor) message.getField(field)).getNumber() == 0;
      default -> false;
    };
  }

  /** Whether a field is short enough for one cell, though it holds messages. */
  static boolean isText(FieldDescriptor field) {
    if (field.getJavaType() != JavaType.MESSAGE) {
      return true;
    }
    var type = field.getMessageType();
    boolean pair =
        type.getFields().size() == 2
            && type.getFields().get(1).getJavaType() != JavaType.MESSAGE
            && field.isRepeated();
    return pair || type.equals(Timestamp.getDescriptor()) || type.equals(Duration.getDescriptor());
  }

  static String text(FieldDescriptor field, Object value) {
    if (value instanceof List<?> several) {
      return isText(field)
          ? several.stream().map(ValueFormatter::text).collect(Collectors.joining(" "))
          : Integer.toString(several.size());
    }
    return text(value);
  }

  private static String text(Object value) {
    if (value instanceof EnumValueDescriptor constant) {
      return MessageFieldParser.shortName(constant);
    }
    if (value instanceof ByteString bytes) {
      return hex(bytes);
    }
    if (value instanceof Timestamp time) {
      return Times.instant(time).toString();
    }
    if (value instanceof Duration span) {
      return DurationFormat.text(Times.duration(span));
    }
    if (value instanceof Message pair) {
      var fields = pair.getDescriptorForType().getFields();
      return text(pair.getField(fields.get(0))) + "=" + text(pair.getField(fields.get(1)));
    }
    return String.valueOf(value);
  }

  public static String hex(ByteString bytes) {
    return HexFormat.of().formatHex(bytes.toByteArray());
  }
}
