// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.unseal;

/** A share of the unseal key is not taken. The message is for whoever entered it. */
public final class ShareRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ShareRefusedException(String message, Throwable cause) {
    super(message, cause);
  }

  ShareRefusedException(String message) {
    super(message);
  }
}
