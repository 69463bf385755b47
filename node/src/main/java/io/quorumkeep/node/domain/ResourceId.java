// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

import io.quorumkeep.common.Feature;

/**
 * The form of every name that a user may choose: 1 to 63 characters of a-z, 0-9, "-", "_" and ".",
 * the first a letter or digit. Keys and namespaces may have more. Names are compared byte by byte,
 * so "Card" and "card" are two keys.
 */
public final class ResourceId {
  /** Characters in a name. */
  public static final int MAX_LENGTH = 63;

  /** Stands in a namespace for the slash of a path, such as that of a Vault mount. */
  public static final char PATH_SEPARATOR = '~';

  private static final String PUNCTUATION = "-_.";
  private static final String NAMESPACE_PUNCTUATION = PUNCTUATION + PATH_SEPARATOR;

  private ResourceId() {}

  /**
   * Returns {@code id} if it is {@link #isBasic basic}.
   *
   * @throws IllegalArgumentException if not, naming {@code what}
   */
  public static String check(String id, String what) {
    if (!isBasic(id)) {
      throw invalid(what, "a-z, 0-9, \"-\", \"_\" and \".\"");
    }
    return id;
  }

  /** As {@link #check}, for a key, which may have capitals. */
  public static String checkKey(String id, String what) {
    if (!matches(id, /* capitals= */ true, PUNCTUATION)) {
      throw invalid(what, "a-z, A-Z, 0-9, \"-\", \"_\" and \".\"");
    }
    return id;
  }

  /** As {@link #check}, for a namespace, which may have capitals and {@link #PATH_SEPARATOR}. */
  public static String checkNamespace(String id) {
    if (!matches(id, /* capitals= */ true, NAMESPACE_PUNCTUATION)) {
      throw invalid("a namespace", "a-z, A-Z, 0-9, \"-\", \"_\", \".\" and \"~\"");
    }
    return id;
  }

  /** Whether {@code id} is a name at every feature level. */
  public static boolean isBasic(String id) {
    return matches(id, /* capitals= */ false, PUNCTUATION);
  }

  /**
   * Whether {@code text} has a character that names may have only from {@link
   * Feature#EXTENDED_NAMES}.
   */
  public static boolean hasExtendedCharacter(String text) {
    return text.chars().anyMatch(c -> isCapital(c) || c == PATH_SEPARATOR);
  }

  private static boolean matches(String id, boolean capitals, String punctuation) {
    boolean good = !id.isEmpty() && id.length() <= MAX_LENGTH;
    for (int i = 0; good && i < id.length(); i++) {
      char c = id.charAt(i);
      good =
          (c >= 'a' && c <= 'z')
              || (c >= '0' && c <= '9')
              || (capitals && isCapital(c))
              || (i > 0 && punctuation.indexOf(c) >= 0);
    }
    return good;
  }

  private static boolean isCapital(int c) {
    return c >= 'A' && c <= 'Z';
  }

  private static IllegalArgumentException invalid(String what, String characters) {
    return new IllegalArgumentException(
        what
            + " must have 1 to 63 characters of "
            + characters
            + ", and start with a letter or digit");
  }
}
