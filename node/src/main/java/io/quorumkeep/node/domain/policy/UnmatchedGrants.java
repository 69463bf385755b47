// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds valid grants and denies that do not do what they say, usually because of a typo. */
public final class UnmatchedGrants {
  /**
   * These are only ever checked on {@code *}. Read-cluster is left out, because the role
   * key-administrator has it and is meant for namespaces.
   */
  private static final Set<Permission> ONLY_ON_EVERYTHING =
      EnumSet.of(
          Permission.READ_AUDIT,
          Permission.SIGN_REPORT,
          Permission.CREATE_BACKUP,
          Permission.READ_LOG,
          Permission.ADD_MEMBER,
          Permission.REMOVE_MEMBER,
          Permission.RAISE_FEATURE_LEVEL,
          Permission.SEAL,
          Permission.CHANGE_ROLES,
          Permission.ISSUE_CREDENTIAL);

  private UnmatchedGrants() {}

  /**
   * Why a grant matches no request, or only some of those that it names.
   *
   * @param callers null if the configuration is not known
   */
  public static List<String> reasons(
      Grant grant, @Nullable KnownCallers callers, Predicate<KeyName> exists) {
    List<String> reasons = new ArrayList<>();
    if (callers != null) {
      callers.whyNobodyMatches(grant.principal()).ifPresent(reasons::add);
    }
    String resource = grant.resource().text();
    if (!resource.endsWith("*")
        && !grant.permissions().contains(Permission.CREATE_KEY)
        && !exists.test(KeyName.parse(resource))) {
      reasons.add("there is no key " + resource);
    }
    String needless =
        grant.permissions().stream()
            .filter(ONLY_ON_EVERYTHING::contains)
            .map(Permission::text)
            .collect(Collectors.joining(", "));
    if (!needless.isEmpty() && !grant.resource().equals(ResourcePattern.EVERYTHING)) {
      reasons.add("only a grant on * has an effect for " + needless);
    }
    return reasons;
  }
}
