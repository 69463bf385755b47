// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

/**
 * A user-defined label on a key. It can hold any tag of AWS. Lengths count code points.
 *
 * @param name as {@link #checkName} says
 * @param value at most 256 characters, none of them a control character
 */
public record Label(String name, String value) {
  /** Labels of one key. */
  public static final int MAX_COUNT = 50;

  private static final int MAX_NAME_LENGTH = 128;
  private static final int MAX_VALUE_LENGTH = 256;
  private static final String PUNCTUATION = " _.:/=+-@";

  public Label {
    checkName(name);
    if (value.codePointCount(0, value.length()) > MAX_VALUE_LENGTH
        || value.codePoints().anyMatch(Label::isForbidden)) {
      throw new IllegalArgumentException(
          "a label value may have at most 256 characters and no control characters");
    }
  }

  /**
   * Returns {@code name} if it has 1 to 128 letters, digits, spaces and {@code _.:/=+-@}.
   *
   * @throws IllegalArgumentException if not
   */
  public static String checkName(String name) {
    if (name.isEmpty()
        || name.codePointCount(0, name.length()) > MAX_NAME_LENGTH
        || !name.codePoints().allMatch(Label::isOfName)) {
      throw new IllegalArgumentException(
          "a label name must have 1 to 128 characters: letters, digits, spaces and _.:/=+-@");
    }
    return name;
  }

  /** Beyond ASCII, what is a letter depends on the JDK, and replicas may run on different ones. */
  private static boolean isOfName(int codePoint) {
    return codePoint < 0x80
        ? Character.isLetterOrDigit(codePoint) || PUNCTUATION.indexOf(codePoint) >= 0
        : !isForbidden(codePoint);
  }

  private static boolean isForbidden(int codePoint) {
    // Half of a surrogate pair cannot be stored.
    return Character.isISOControl(codePoint) || Character.getType(codePoint) == Character.SURROGATE;
  }
}
