// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.policy.PrincipalPattern;

/**
 * Refuses principals that are longer than the feature level of the cluster takes, and groups before
 * their level: members with an older build could not read them in the log.
 */
public final class PrincipalLengthCheck {
  private static final String FIELD = "principal";

  private PrincipalLengthCheck() {}

  /**
   * Checks one principal.
   *
   * @param where it stands
   */
  public static void check(String where, Principal principal, int level) {
    int length = principal.uri().length();
    if (!Feature.LONG_PRINCIPALS.isEnabledAt(level) && length > Principal.ALWAYS_ALLOWED) {
      throw RequestRejectedException.of(
          ErrorCatalog.FEATURE_NOT_ENABLED,
          "the SPIFFE ID in "
              + where
              + " has "
              + length
              + " bytes; more than "
              + Principal.ALWAYS_ALLOWED
              + " need feature level "
              + Feature.LONG_PRINCIPALS.level()
              + ", but the cluster is at "
              + level
              + ": upgrade all nodes, then finalize the upgrade");
    }
  }

  /** Checks those that a request names. What is none is left to whoever reads the request. */
  public static void check(Message request, int level) {
    if (Feature.GROUP_GRANTS.isEnabledAt(level)) {
      return;
    }
    request
        .getAllFields()
        .forEach((field, value) -> {
          if (value instanceof Message part) {
            check(part, level);
          } else if (field.getName().equals(FIELD) && value instanceof String text) {
            checkPattern(text, level);
          }
        });
  }

  private static void checkPattern(String text, int level) {
    PrincipalPattern pattern;
    try {
      pattern = new PrincipalPattern(text);
    } catch (IllegalArgumentException e) {
      return;
    }
    if (pattern.isGroup()) {
      throw FeatureGate.refused("a group", Feature.GROUP_GRANTS, level);
    }
    check("the field " + FIELD, pattern.longest(), level);
  }
}
