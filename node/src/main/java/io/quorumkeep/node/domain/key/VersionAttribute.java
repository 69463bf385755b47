// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/**
 * A typed value that describes a version. Each value has exactly one spelling, so it can be looked
 * up by its text.
 *
 * @param ofPublicKey whether it describes the public half of a key pair
 */
public record VersionAttribute(String name, String value, Type type, boolean ofPublicKey) {
  /** The attribute whose values are unique in a namespace. */
  public static final String NAME = "Name";

  private static final int MAX_NAME_LENGTH = 256;
  private static final int MAX_COUNT = 64;
  private static final int MAX_BYTES = 8 << 10;

  /** The kinds of value. */
  public enum Type {
    TEXT(0),
    URI(1),
    INTEGER(2),
    ENUMERATION(3),
    BOOLEAN(4),
    TIME(5),
    BYTES(6),
    TTLV(7);

    private final int number;

    Type(int number) {
      this.number = number;
    }

    /** The number by which it is stored and sent; permanent. */
    public int number() {
      return number;
    }

    private boolean spells(String value) {
      try {
        return switch (this) {
          case TEXT, URI -> true;
          case INTEGER -> Long.toString(Long.parseLong(value)).equals(value);
          case ENUMERATION ->
              Integer.toUnsignedString(Integer.parseUnsignedInt(value)).equals(value);
          case BOOLEAN -> value.equals("true") || value.equals("false");
          case TIME ->
              Instant.ofEpochSecond(Instant.parse(value).getEpochSecond()).toString().equals(value);
          case BYTES, TTLV ->
              HexFormat.of().formatHex(HexFormat.of().parseHex(value)).equals(value);
        };
      } catch (IllegalArgumentException | DateTimeException e) {
        return false;
      }
    }
  }

  /** A text that describes the version itself. */
  public static VersionAttribute text(String name, String value) {
    return new VersionAttribute(name, value, Type.TEXT, false);
  }

  /**
   * Returns the attributes of one version.
   *
   * @throws IllegalArgumentException if they are malformed, too many or too long
   */
  public static List<VersionAttribute> checked(List<VersionAttribute> attributes) {
    if (attributes.size() > MAX_COUNT || bytesOf(attributes) > MAX_BYTES) {
      throw new IllegalArgumentException(
          "a version may have at most 64 attributes, with 8 KiB of names and values together");
    }
    for (VersionAttribute each : attributes) {
      checkName(each.name);
      if (!each.type.spells(each.value)) {
        throw new IllegalArgumentException(
            "the value of \"" + each.name + "\" does not have the form of the type " + each.type);
      }
    }
    List<String> names = namesIn(attributes);
    if (names.stream().distinct().count() != names.size()) {
      throw new IllegalArgumentException("a version may have each Name only once");
    }
    return List.copyOf(attributes);
  }

  /** Throws {@link IllegalArgumentException} unless an attribute may have this name. */
  public static void checkName(String name) {
    if (name.isEmpty()
        || name.length() > MAX_NAME_LENGTH
        || name.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "the name of an attribute must have 1 to 256 characters, and no control characters");
    }
  }

  /** The size of the names and values in UTF-8. */
  public static int bytesOf(List<VersionAttribute> attributes) {
    return attributes.stream()
        .mapToInt(each -> (each.name + each.value).getBytes(StandardCharsets.UTF_8).length)
        .sum();
  }

  /** The values of {@link #NAME}. */
  public static List<String> namesIn(List<VersionAttribute> attributes) {
    return attributes.stream().filter(VersionAttribute::isName).map(each -> each.value).toList();
  }

  /** Whether KMIP's Sensitive or Extractable is among them, whose history KMIP reports. */
  public static boolean haveExportFlags(List<VersionAttribute> attributes) {
    return attributes.stream()
        .anyMatch(each -> each.name.equals("Sensitive") || each.name.equals("Extractable"));
  }

  public boolean isName() {
    return name.equals(NAME);
  }

  /** Whether it has the name and the value of another. */
  public boolean matches(VersionAttribute other) {
    return name.equals(other.name) && value.equals(other.value);
  }
}
