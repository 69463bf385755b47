// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.node.domain.Group;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Who can authenticate to a node, by its configuration.
 *
 * @param groupIssuers the names of the issuers that assert groups
 */
public record KnownCallers(String trustDomain, List<String> groupIssuers) {
  public KnownCallers {
    groupIssuers = List.copyOf(groupIssuers);
  }

  /** Why no caller can match a pattern; empty if one can. */
  public Optional<String> whyNobodyMatches(PrincipalPattern pattern) {
    if (!pattern.isGroup()) {
      return pattern.text().startsWith("spiffe://" + trustDomain + "/")
          ? Optional.empty()
          : Optional.of("its principal is not in the trust domain " + trustDomain);
    }
    Group group = Group.parse(pattern.text());
    if (!groupIssuers.contains(group.issuer())) {
      return Optional.of("no issuer named " + group.issuer() + " has a groupsClaim");
    }
    if (!group.name().equals(group.name().strip())) {
      return Optional.of("its group name begins or ends with a space");
    }
    return group
        .name()
        .codePoints()
        .filter(KnownCallers::isPastedByAccident)
        .mapToObj(c ->
            String.format(
                Locale.ROOT, "its group name contains U+%04X %s", c, Character.getName(c)))
        .findFirst();
  }

  /**
   * Invisible characters and typographic double quotes, which word processors and chat tools add.
   */
  private static boolean isPastedByAccident(int c) {
    return (c != ' ' && Character.isSpaceChar(c))
        || Character.getType(c) == Character.FORMAT
        || c == '“'
        || c == '”';
  }
}
