// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.node.domain.key.KeyUseKind;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * What conditions need to know of the use of a key, beside its time and its source.
 *
 * @param uses as how many uses it counts
 * @param hasField whether its associated data has a field, for a grant of this effect
 * @param counts what each grant has allowed so far, by its id
 */
public record KeyUseContext(
    long uses,
    BiPredicate<AssociatedField, GrantEffect> hasField,
    Function<String, DailyUses> counts) {
  /** The detail in which the record of a use says how many operations it is for, if not one. */
  public static final String OPERATIONS = "operations";

  /**
   * As how many uses something counts. Each item of a call is one, also if the items share a
   * record. A release is one, whatever its caller means to do with the key.
   */
  public static long uses(KeyUseKind kind, long operations) {
    return kind.releases() ? 1 : Math.max(1, operations);
  }
}
