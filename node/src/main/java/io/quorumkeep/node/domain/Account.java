// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * What a JWT says about its holder, beyond the principal that it maps to.
 *
 * @param issuer the configured name of the issuer
 * @param subject the claim {@code sub} if the issuer's subjects are people; else empty
 * @param groups as the issuer names them, in ascending order
 */
public record Account(String issuer, String subject, List<String> groups) {
  /** Of a caller without a JWT, or whose JWT says nothing more. */
  public static final Account NONE = new Account("", "", List.of());

  private static final int MAX_GROUPS = 64;
  private static final int MAX_GROUP_BYTES = 2_048;

  public Account {
    groups = List.copyOf(groups);
  }

  /**
   * Checks the groups, and sorts them. None is ever dropped, because a deny may name it.
   *
   * @throws IllegalArgumentException if a name is invalid, or there are too many
   */
  public static Account of(String issuer, String subject, Collection<String> groups) {
    List<String> sorted = List.copyOf(new TreeSet<>(groups));
    if (sorted.size() > MAX_GROUPS
        || String.join("", sorted).getBytes(StandardCharsets.UTF_8).length > MAX_GROUP_BYTES) {
      throw new IllegalArgumentException(
          "a caller may have at most "
              + MAX_GROUPS
              + " groups, with "
              + MAX_GROUP_BYTES
              + " bytes in total");
    }
    sorted.forEach(Group::checkName);
    return subject.isEmpty() && sorted.isEmpty() ? NONE : new Account(issuer, subject, sorted);
  }

  /** The groups as grants name them. */
  public List<String> qualifiedGroups() {
    return groups.isEmpty()
        ? groups
        : groups.stream().map(name -> Group.qualify(issuer, name)).toList();
  }

  /** Whether both are known to belong to one person, whatever their principals. */
  public boolean isSamePerson(Account other) {
    return !subject.isEmpty() && subject.equals(other.subject) && issuer.equals(other.issuer);
  }
}
