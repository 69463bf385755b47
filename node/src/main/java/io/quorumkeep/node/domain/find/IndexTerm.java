// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.find;

import io.quorumkeep.node.domain.key.VersionAttribute;

/**
 * A value that the index lists keys or versions under.
 *
 * @param field a letter for its kind, and then its name; permanent
 */
public record IndexTerm(String field, String value) {
  /** Every version that has attributes is listed under this. No attribute has an empty name. */
  public static final IndexTerm ANY_ATTRIBUTE = attribute("", "");

  public static IndexTerm label(String name, String value) {
    return new IndexTerm("l" + name, value);
  }

  public static IndexTerm owner(String owner) {
    return new IndexTerm("o", owner);
  }

  public static IndexTerm attribute(String name, String value) {
    return new IndexTerm("a" + name, value);
  }

  /** Whether at most one version has it. */
  public boolean isUnique() {
    return equals(attribute(VersionAttribute.NAME, value));
  }

  /** Whether versions have it, so that a key alone does not show it. */
  public boolean isOfVersions() {
    return field.charAt(0) == 'a';
  }
}
