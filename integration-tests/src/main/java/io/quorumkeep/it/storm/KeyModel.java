// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.v1.KeyState;

/**
 * The sequential specification of one key and its grant.
 *
 * @param version the current version, or 0 if the key does not exist
 */
record KeyModel(KeyState state, int version, boolean granted) {
  static final KeyModel ABSENT = new KeyModel(KeyState.KEY_STATE_UNSPECIFIED, 0, false);

  /** The reason for which the cluster must refuse the operation, or "" if it must allow it. */
  String refusal(Operation operation) {
    boolean active = state == KeyState.KEY_STATE_ACTIVE;
    return switch (operation) {
      case CREATE_KEY -> version == 0 ? "" : "KEY_ALREADY_EXISTS";
      case CREATE_GRANT -> granted ? "GRANT_ALREADY_EXISTS" : "";
      case REVOKE_GRANT -> granted ? "" : "GRANT_NOT_FOUND";
      case ROTATE_KEY, SUSPEND_KEY -> refusalUnless(active);
      case REACTIVATE_KEY -> refusalUnless(state == KeyState.KEY_STATE_SUSPENDED);
      case REVOKE_KEY -> refusalUnless(state != KeyState.KEY_STATE_COMPROMISED);
      case RETRIEVE_KEY, ENCRYPT, DECRYPT -> granted ? refusalUnless(active) : "PERMISSION_DENIED";
    };
  }

  private String refusalUnless(boolean stateAllows) {
    if (version == 0) {
      return "KEY_NOT_FOUND";
    }
    return stateAllows ? "" : "KEY_STATE_FORBIDS";
  }

  /** The state after an allowed operation. */
  KeyModel after(Operation operation) {
    return switch (operation) {
      case CREATE_KEY, ROTATE_KEY -> new KeyModel(KeyState.KEY_STATE_ACTIVE, version + 1, granted);
      case SUSPEND_KEY -> new KeyModel(KeyState.KEY_STATE_SUSPENDED, version, granted);
      case REACTIVATE_KEY -> new KeyModel(KeyState.KEY_STATE_ACTIVE, version, granted);
      case REVOKE_KEY -> new KeyModel(KeyState.KEY_STATE_COMPROMISED, version, granted);
      case CREATE_GRANT -> new KeyModel(state, version, true);
      case REVOKE_GRANT -> new KeyModel(state, version, false);
      case RETRIEVE_KEY, ENCRYPT, DECRYPT -> this;
    };
  }
}
