// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

/** What the callers do, named as in audit records. Each key has at most one grant. */
enum Operation {
  CREATE_KEY,
  ROTATE_KEY,
  SUSPEND_KEY,
  REACTIVATE_KEY,
  REVOKE_KEY,
  CREATE_GRANT,
  REVOKE_GRANT,
  RETRIEVE_KEY,
  ENCRYPT,
  DECRYPT;

  /** A use releases material or a result. Unlike a change, it is recorded again on each retry. */
  boolean isUse() {
    return this == RETRIEVE_KEY || this == ENCRYPT || this == DECRYPT;
  }

  /** Whether it forbids all further uses by the callers. */
  boolean isRevocation() {
    return this == SUSPEND_KEY || this == REVOKE_KEY || this == REVOKE_GRANT;
  }

  boolean undoes(Operation revocation) {
    return (this == REACTIVATE_KEY && revocation == SUSPEND_KEY)
        || (this == CREATE_GRANT && revocation == REVOKE_GRANT);
  }
}
