// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A short form of KMIP's XML: {@code Tag=value} and {@code Tag{fields}}.
 *
 * <ul>
 *   <li>A value is {@code "text"}, {@code #hex}, {@code 12}, {@code 12s} for an interval, {@code
 *       true}, a date, a constant, the bits of a mask between {@code |}, or {@code *} for any.
 *   <li>{@code $name} is a variable for text, and {@code #$name} one for bytes.
 *   <li>{@code @Tag=value} and {@code @x-name=value} are attributes of 1.x. {@code Name="text"} is
 *       a whole Name, and {@code ID} is {@code UniqueIdentifier}.
 *   <li>{@code ...} at the end of a structure allows more items, and any order.
 * </ul>
 */
final class Notation {
  private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|[{}=]|[^\\s{}=]+");

  private final Deque<String> tokens = new ArrayDeque<>();

  private Notation(String text) {
    TOKEN.matcher(text).results().forEach(token -> tokens.add(token.group()));
  }

  /** The structure with these fields. */
  static Field parse(String tag, String fields) {
    Notation notation = new Notation(fields + "}");
    Field structure = notation.structure(tag);
    if (!notation.tokens.isEmpty()) {
      throw new IllegalArgumentException("unbalanced braces in " + fields);
    }
    return structure;
  }

  private Field structure(String tag) {
    List<Field> fields = new ArrayList<>();
    boolean isOpen = false;
    for (String name = tokens.remove(); !name.equals("}"); name = tokens.remove()) {
      if (name.equals("...")) {
        isOpen = true;
      } else if (name.startsWith("@")) {
        fields.add(attribute(name.substring(1)));
      } else {
        String full = name.equals("ID") ? "UniqueIdentifier" : name;
        fields.add(field(full, full));
      }
    }
    Field structure = Field.structure(tag, fields);
    return isOpen ? structure.asSubset() : structure;
  }

  private Field attribute(String name) {
    String label = name.contains("-") ? name : Tag.labelOf(Vocabulary.tag(name));
    return Field.structure(
        "Attribute",
        List.of(
            Field.of("AttributeName", Ttlv.Type.TEXT_STRING, label),
            field("AttributeValue", name)));
  }

  private Field field(String tag, String meaning) {
    if (tokens.remove().equals("{")) {
      return structure(tag);
    }
    String value = tokens.remove();
    if (value.equals("*")) {
      return Field.any(tag);
    }
    if (meaning.equals("Name")) {
      return parse(tag, "NameValue=" + value + " NameType=UninterpretedTextString");
    }
    Ttlv.Type type = typeOf(value, meaning);
    return Field.of(
        tag, type, value.replaceAll(type == Ttlv.Type.INTERVAL ? "s$" : "^[\"#]|\"$", ""));
  }

  private static Ttlv.Type typeOf(String value, String meaning) {
    if (value.matches("\\$NOW|[0-9]{4}-.*")) {
      return Ttlv.Type.DATE_TIME;
    }
    if (value.matches("-?[0-9]+") || meaning.endsWith("Mask")) {
      return Ttlv.Type.INTEGER;
    }
    if (value.matches("true|false")) {
      return Ttlv.Type.BOOLEAN;
    }
    return switch (value.charAt(0)) {
      case '"', '$' -> Ttlv.Type.TEXT_STRING;
      case '#' -> Ttlv.Type.BYTE_STRING;
      default -> value.matches("[0-9]+s") ? Ttlv.Type.INTERVAL : Ttlv.Type.ENUMERATION;
    };
  }
}
