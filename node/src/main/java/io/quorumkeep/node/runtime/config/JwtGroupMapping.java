// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import java.util.List;
import java.util.Map;

/**
 * Which groups an issuer's JWTs assert.
 *
 * @param claim the claim that lists them; empty if the issuer asserts none
 * @param filter the names that count, each of which may end with {@code *}; empty for all
 */
public record JwtGroupMapping(String claim, List<String> filter) {
  public static final JwtGroupMapping NONE = new JwtGroupMapping("", List.of());

  public JwtGroupMapping {
    filter = List.copyOf(filter);
  }

  static JwtGroupMapping read(ConfigSection section) {
    String claim = section.optionalText("groupsClaim", TextPattern.CLAIM);
    List<String> filter = section.textList("groups");
    if (claim == null && !filter.isEmpty()) {
      section.problem("groups", "requires groupsClaim");
    }
    if (!filter.stream().allMatch(pattern -> pattern.matches("[^*]*\\*?"))) {
      section.problem("groups", "expected * only at the end of a name");
    }
    return claim == null ? NONE : new JwtGroupMapping(claim, filter);
  }

  /**
   * The groups of a JWT with these claims.
   *
   * @throws IllegalArgumentException if the JWT has groups that cannot be read
   */
  public List<String> groupsOf(Map<String, Object> claims) {
    if (claim.isEmpty()) {
      return List.of();
    }
    // OpenID Connect Core, section 5.6.2. Providers do this for users with very many groups.
    if (claims.get("_claim_names") instanceof Map<?, ?> distributed
        && distributed.containsKey(claim.replaceFirst("^/", ""))) {
      throw new IllegalArgumentException("the issuer sent a link instead of the claim " + claim);
    }
    List<?> values = JwtClaims.values(claims, claim);
    if (!values.stream().allMatch(String.class::isInstance)) {
      throw new IllegalArgumentException("the claim " + claim + " must hold only strings");
    }
    // Some providers send an empty string for a user without groups.
    return values.stream()
        .map(String.class::cast)
        .filter(group -> !group.isEmpty() && counts(group))
        .toList();
  }

  private boolean counts(String group) {
    return filter.isEmpty()
        || filter.stream()
            .anyMatch(pattern ->
                pattern.endsWith("*")
                    ? group.regionMatches(0, pattern, 0, pattern.length() - 1)
                    : group.equals(pattern));
  }
}
