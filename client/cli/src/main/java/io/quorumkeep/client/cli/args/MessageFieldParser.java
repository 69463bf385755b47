// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.args;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.text.SpellingSuggester;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Parses user input into protobuf fields, by field type. */
public final class MessageFieldParser {
  /** Empties a field of one number, span or time: {@code --rotate-every none}. */
  private static final String NONE = "none";

  private static final Set<JavaType> EMPTIED =
      EnumSet.of(JavaType.INT, JavaType.LONG, JavaType.MESSAGE);

  /** With more values than this, an error suggests the closest instead of listing all. */
  private static final int MOST_LISTED = 50;

  private MessageFieldParser() {}

  /** The field at a path such as {@code rotation_policy.period}. */
  public static FieldDescriptor find(Descriptor message, String path) {
    int dot = path.indexOf('.');
    FieldDescriptor field = message.findFieldByName(dot < 0 ? path : path.substring(0, dot));
    if (field == null) {
      throw new IllegalStateException(message.getFullName() + " has no field " + path);
    }
    return dot < 0 ? field : find(field.getMessageType(), path.substring(dot + 1));
  }

  /** What stands for a value of the field in the help. */
  public static String label(FieldDescriptor field) {
    if (field.isMapField()) {
      return "NAME=VALUE";
    }
    return switch (field.getJavaType()) {
      case INT, LONG -> "N";
      case BOOLEAN -> "true|false";
      case MESSAGE -> isOf(field, Duration.getDescriptor()) ? "SPAN" : "TIME";
      default -> "TEXT";
    };
  }

  /** Replaces the field at {@code path} by what the texts say. */
  public static void set(Message.Builder message, String path, List<String> texts) {
    int dot = path.indexOf('.');
    if (dot >= 0) {
      FieldDescriptor outer = find(message.getDescriptorForType(), path.substring(0, dot));
      set(message.getFieldBuilder(outer), path.substring(dot + 1), texts);
      return;
    }
    FieldDescriptor field = find(message.getDescriptorForType(), path);
    message.clearField(field);
    if (texts.equals(List.of(NONE))
        && !field.isRepeated()
        && EMPTIED.contains(field.getJavaType())) {
      return;
    }
    for (String text : texts) {
      if (field.isMapField()) {
        message.addRepeatedField(field, entry(message, field, text));
      } else if (field.isRepeated()) {
        message.addRepeatedField(field, value(field, text));
      } else {
        message.setField(field, value(field, text));
      }
    }
  }

  private static Message entry(Message.Builder message, FieldDescriptor field, String text) {
    // A name has \= for each = of its own.
    String[] parts = text.split("(?<!\\\\)=", 2);
    if (parts.length < 2) {
      throw new UsageException("not NAME=VALUE: \"" + text + "\"");
    }
    Descriptor entry = field.getMessageType();
    return message
        .newBuilderForField(field)
        .setField(entry.findFieldByNumber(1), parts[0].replace("\\=", "="))
        .setField(entry.findFieldByNumber(2), parts[1])
        .build();
  }

  /** One value of a field, or of its list. */
  public static Object value(FieldDescriptor field, String text) {
    return switch (field.getJavaType()) {
      case STRING -> text;
      case BOOLEAN -> truth(text);
      case INT -> Math.toIntExact(number(text, Integer.MAX_VALUE));
      case LONG -> number(text, Long.MAX_VALUE);
      case ENUM -> constant(field.getEnumType(), text);
      case MESSAGE ->
          isOf(field, Duration.getDescriptor())
              ? Times.duration(DurationFormat.parse(text))
              : Times.timestamp(PointInTimeParser.time(text));
      case BYTE_STRING -> ByteString.copyFromUtf8(text); // Inputs reads files.
      default -> throw new IllegalStateException(field.getFullName() + " is not a flag");
    };
  }

  private static boolean isOf(FieldDescriptor field, Descriptor type) {
    return field.getMessageType().equals(type);
  }

  private static boolean truth(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new UsageException("neither true nor false: \"" + text + "\"");
    };
  }

  public static long number(String text, long most) {
    try {
      long number = Long.parseLong(text.strip());
      if (number >= 0 && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      throw new UsageException(notNumber(text, most), e);
    }
    throw new UsageException(notNumber(text, most));
  }

  private static String notNumber(String text, long most) {
    return "not a whole number from 0 to "
        + most
        + ": \""
        + text
        + "\"; write digits only, such as 1000000";
  }

  /** {@code retrieve-key} for {@code PERMISSION_RETRIEVE_KEY}. */
  public static EnumValueDescriptor constant(EnumDescriptor type, String text) {
    String wanted = text.strip().toUpperCase(Locale.ROOT).replaceAll("[-_]", "");
    for (EnumValueDescriptor value : type.getValues()) {
      if (shortName(value).replace("_", "").equals(wanted)) {
        return value;
      }
    }
    List<String> names =
        type.getValues().stream()
            .filter(value -> value.getNumber() != 0)
            .map(value -> shortName(value).toLowerCase(Locale.ROOT).replace('_', '-'))
            .toList();
    String all = "one of " + String.join(", ", names);
    String advice =
        names.size() <= MOST_LISTED ? all : SpellingSuggester.didYouMean(text, names).orElse(all);
    throw new UsageException("not a valid value: \"" + text + "\"; " + advice);
  }

  /** {@code ACTIVE} for {@code KEY_STATE_ACTIVE}: without the name of the type in front. */
  public static String shortName(EnumValueDescriptor value) {
    String type = value.getType().getName().replaceAll("(?<=[a-z])(?=[A-Z])", "_") + "_";
    String name = value.getName();
    return name.startsWith(type.toUpperCase(Locale.ROOT)) ? name.substring(type.length()) : name;
  }
}
