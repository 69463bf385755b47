// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import java.util.List;
import java.util.stream.Stream;

/**
 * Why the grants refuse a request. It is for those who read the audit trail or the past. The caller
 * learns only the permission, because it may not know the grants.
 *
 * @param deny the name of a grant that denies the request; empty if there is none
 * @param missing what a grant would have to allow; empty if one does
 * @param unmet a grant that would allow it, and its condition that is not met; or empty
 */
public record Denial(Permission permission, String deny, String missing, String unmet) {
  /** What the caller is told if the resource could reveal something, such as a grant's scope. */
  public Rejection rejection() {
    return lacking(permission.text());
  }

  /** What a caller is told who named the resource itself. */
  public Rejection rejectionOn(String resource) {
    return lacking(permission.text() + " on " + resource);
  }

  private Rejection lacking(String what) {
    return new Rejection(
        RejectionReason.PERMISSION_DENIED,
        "missing permission " + what + ": no grant allows this, or one denies it",
        permission);
  }

  /** What an audit record shows at a feature level. */
  public List<Detail> details(int featureLevel) {
    return Feature.RECORDED_DENIALS.isEnabledAt(featureLevel) ? details() : List.of();
  }

  /** This text is part of the replicated state. */
  public List<Detail> details() {
    return Stream.of(
            new Detail("denied_by", deny),
            new Detail("missing_grant", missing),
            new Detail("unmet_condition", unmet))
        .filter(detail -> !detail.value().isEmpty())
        .toList();
  }
}
