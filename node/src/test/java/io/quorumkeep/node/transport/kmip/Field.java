// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An item of a request, or what a test expects of an item of a response.
 *
 * @param type null if any item with this tag will do
 * @param value as in KMIP's XML. {@code $NOW} is the time. Another {@code $name} stands for what it
 *     is first compared with, and {@code $name/32} also says how many bytes that has.
 * @param order how the fields of a structure are compared
 */
record Field(String tag, Ttlv.@Nullable Type type, String value, List<Field> fields, Order order) {
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

  enum Order {
    EXACT,
    /** The structure may have more items, and in any order. */
    SUBSET
  }

  static Field of(String tag, Ttlv.Type type, String value) {
    return new Field(tag, type, value, List.of(), Order.EXACT);
  }

  static Field structure(String tag, List<Field> fields) {
    return new Field(tag, Ttlv.Type.STRUCTURE, "", fields, Order.EXACT);
  }

  static Field any(String tag) {
    return new Field(tag, null, "", List.of(), Order.EXACT);
  }

  Field asSubset() {
    return new Field(tag, type, value, fields, Order.SUBSET);
  }

  /** The value of a field of this structure; empty if it has none. */
  String valueOf(String name) {
    return fields.stream()
        .filter(field -> field.tag.equals(name))
        .map(Field::value)
        .findFirst()
        .orElse("");
  }

  /** What the constants of one of its fields belong to. */
  String meaningOf(Field field) {
    return field.tag.equals("AttributeValue") ? valueOf("AttributeName") : field.tag;
  }

  Ttlv encode(Map<String, Ttlv> variables) {
    return encode(tag, variables);
  }

  private Ttlv encode(String meaning, Map<String, Ttlv> variables) {
    int number = Vocabulary.tag(tag);
    if (type == Ttlv.Type.STRUCTURE) {
      return Ttlv.structure(
          number, fields.stream().map(each -> each.encode(meaningOf(each), variables)).toList());
    }
    Ttlv plain =
        isVariable()
            ? Objects.requireNonNull(variables.get(value), () -> value + " has no value yet")
            : literal(meaning);
    byte[] all = plain.encode();
    return Ttlv.of(
        number,
        plain.type(),
        Arrays.copyOfRange(all, Ttlv.HEADER_BYTES, Ttlv.HEADER_BYTES + plain.length()));
  }

  private boolean isVariable() {
    return value.startsWith("$") && !value.equals("$NOW");
  }

  private Ttlv literal(String meaning) {
    Tag any = Tag.DATA;
    return switch (Objects.requireNonNull(type)) {
      case TEXT_STRING -> Ttlv.text(any, value);
      case BYTE_STRING, BIG_INTEGER -> Ttlv.of(any.number(), type, HexFormat.of().parseHex(value));
      case BOOLEAN -> Ttlv.bool(any, Boolean.parseBoolean(value));
      case DATE_TIME ->
          Ttlv.time(
              any, value.equals("$NOW") ? Instant.now() : OffsetDateTime.parse(value).toInstant());
      default ->
          Ttlv.number(
              any,
              type,
              value.matches("-?[0-9]+")
                  ? Long.parseLong(value)
                  : Vocabulary.constant(meaning, value));
    };
  }

  /** How an item differs from this, without its value; null if it does not. */
  @Nullable String differenceFrom(Ttlv actual, Map<String, Ttlv> variables) {
    return differenceFrom(tag, actual, variables);
  }

  private @Nullable String differenceFrom(
      String meaning, Ttlv actual, Map<String, Ttlv> variables) {
    if (actual.tag() != Vocabulary.tag(tag)) {
      return "expected " + tag + ", but got " + actual;
    }
    if (type == null) {
      return null;
    }
    if (type == Ttlv.Type.STRUCTURE && actual.type() == type) {
      String difference =
          order == Order.EXACT
              ? firstDifference(actual.items(), variables)
              : firstMissing(actual.items(), variables);
      return difference == null ? null : tag + ": " + difference;
    }
    if (isVariable() && !variables.containsKey(value) && canBind(actual, variables)) {
      variables.put(value, actual.as(Tag.DATA));
    }
    boolean isEqual;
    if (value.equals("$NOW") && actual.type() == type) {
      isEqual =
          Duration.between(actual.asTime(), Instant.now()).abs().compareTo(CLOCK_TOLERANCE) < 0;
    } else {
      isEqual =
          (!isVariable() || variables.containsKey(value))
              && encode(meaning, variables).equals(actual);
    }
    return isEqual ? null : tag + " is not " + value + ", but " + shown(actual);
  }

  /** Two variables never have the same value. */
  private boolean canBind(Ttlv actual, Map<String, Ttlv> variables) {
    return actual.type() == type
        && actual.length() > 0
        && (!value.contains("/") || value.endsWith("/" + actual.length()))
        && !variables.containsValue(actual.as(Tag.DATA));
  }

  private static String shown(Ttlv item) {
    return switch (item.type()) {
      case TEXT_STRING -> item.asText();
      case ENUMERATION, INTEGER, BOOLEAN -> "0x" + Long.toHexString(item.asNumber(item.type()));
      default -> item.type() + " of " + item.length() + " bytes";
    };
  }

  private @Nullable String firstDifference(List<Ttlv> items, Map<String, Ttlv> variables) {
    for (int i = 0; i < Math.min(fields.size(), items.size()); i++) {
      Field field = fields.get(i);
      String difference = field.differenceFrom(meaningOf(field), items.get(i), variables);
      if (difference != null) {
        return difference;
      }
    }
    return fields.size() == items.size()
        ? null
        : "expected " + fields.stream().map(Field::tag).toList() + ", but got " + items;
  }

  private @Nullable String firstMissing(List<Ttlv> items, Map<String, Ttlv> variables) {
    List<Ttlv> unmatched = new ArrayList<>(items);
    for (Field field : fields) {
      Optional<Ttlv> match =
          unmatched.stream()
              .filter(item -> field.differenceFrom(meaningOf(field), item, variables) == null)
              .findFirst();
      if (match.isEmpty()) {
        return "no item is " + field.tag + " " + field.value + field.valueOf("AttributeName");
      }
      unmatched.remove(match.orElseThrow());
    }
    return null;
  }
}
