// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.command;

import org.jspecify.annotations.Nullable;

/** What was to prove something is not what the cluster has signed. */
public final class InvalidEvidenceException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public InvalidEvidenceException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
