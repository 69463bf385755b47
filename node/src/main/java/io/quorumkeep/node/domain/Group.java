// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

/**
 * A group of one JWT issuer, written {@code group:corp/auditors}. No issuer can assert the groups
 * of another.
 */
public record Group(String issuer, String name) {
  public static final String PREFIX = "group:";

  private static final int MAX_LENGTH = 255;

  public Group {
    ResourceId.check(issuer, "the issuer of a group");
    checkName(name);
  }

  /** Throws {@link IllegalArgumentException} if the text does not name a group. */
  public static Group parse(String text) {
    int slash = text.indexOf('/');
    if (!text.startsWith(PREFIX) || slash < 0) {
      throw new IllegalArgumentException(
          "a group must have the form group:{issuer}/{group}, such as group:corp/auditors");
    }
    return new Group(text.substring(PREFIX.length(), slash), text.substring(slash + 1));
  }

  static String qualify(String issuer, String name) {
    return PREFIX + issuer + "/" + name;
  }

  static void checkName(String name) {
    if (name.isEmpty() || name.length() > MAX_LENGTH || !isPrintable(name)) {
      throw new IllegalArgumentException(
          "a group name must have 1 to " + MAX_LENGTH + " characters, and no control characters");
    }
  }

  /** A lone surrogate would turn into another character in the log. */
  private static boolean isPrintable(String text) {
    return text.codePoints()
        .noneMatch(c ->
            Character.isISOControl(c)
                || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE));
  }
}
