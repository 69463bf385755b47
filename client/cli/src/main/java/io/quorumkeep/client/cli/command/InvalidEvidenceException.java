// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.command;

import org.jspecify.annotations.Nullable;

/** The evidence does not match what the cluster signed. */
public final class InvalidEvidenceException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public InvalidEvidenceException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
