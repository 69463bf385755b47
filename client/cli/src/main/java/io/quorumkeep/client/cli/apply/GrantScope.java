// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.Permission;
import java.util.Collections;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The requests that a grant may match, whatever its conditions. */
record GrantScope(String principal, String resource, Set<Permission> permissions) {
  static final GrantScope NONE = new GrantScope("", "", Set.of());

  /**
   * What {@code grant} matches with this effect, and {@code other} may not. Both list their
   * permissions; null matches nothing.
   */
  static GrantScope difference(
      Effect effect, @Nullable CreateGrantRequest grant, @Nullable CreateGrantRequest other) {
    if (grant == null || grant.getEffect() != effect) {
      return NONE;
    }
    Set<Permission> permissions = new HashSet<>(grant.getPermissionsList());
    if (other != null
        && other.getEffect() == effect
        && other.getPrincipal().equals(grant.getPrincipal())
        && other.getResource().equals(grant.getResource())
        && other.getConditions().equals(grant.getConditions())) {
      other.getPermissionsList().forEach(permissions::remove);
    }
    return new GrantScope(grant.getPrincipal(), grant.getResource(), permissions);
  }

  /** Whether a request might match both. Any principal might be in a group. */
  boolean overlaps(GrantScope other) {
    return !Collections.disjoint(permissions, other.permissions)
        && patternsOverlap(resource, other.resource)
        && (isGroup() || other.isGroup() || patternsOverlap(principal, other.principal));
  }

  /** Empty if it has no permission. */
  Optional<String> describe(String verb) {
    String names =
        permissions.stream()
            .map(each ->
                MessageFieldParser.shortName(each.getValueDescriptor())
                    .toLowerCase(Locale.ROOT)
                    .replace('_', '-'))
            .sorted()
            .collect(Collectors.joining(", "));
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            principal + " " + verb + " " + names + " on " + ResourceNameExpander.brief(resource));
  }

  private boolean isGroup() {
    return principal.startsWith("group:");
  }

  private static boolean patternsOverlap(String one, String other) {
    return one.equals(other) || isBelow(one, other) || isBelow(other, one);
  }

  private static boolean isBelow(String name, String pattern) {
    return pattern.endsWith("*") && name.regionMatches(0, pattern, 0, pattern.length() - 1);
  }
}
