// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.credential;

import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that the ability to create a service account or a repository does not provide a second
 * approver.
 */
public final class DualControlEligibility {
  public static final Rejection NO_PERSON =
      new Rejection(
          RejectionReason.PERMISSION_DENIED,
          "only people take part in dual control and custody: use a certificate, or a JWT of an"
              + " issuer that is configured with \"people: true\"");

  private DualControlEligibility() {}

  /** Whether the permission needs a person, and the login is of an issuer without that mark. */
  public static boolean bars(Login login, @Nullable Permission permission) {
    return login.isOfIssuer()
        && !login.ofPeople()
        && (permission == Permission.CREATE_PROPOSAL
            || permission == Permission.APPROVE_PROPOSAL
            || permission == Permission.ACCEPT_CUSTODY);
  }
}
