// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.args;

import org.jspecify.annotations.Nullable;

/** The command cannot be carried out as it was given; nothing was sent. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String message) {
    this(message, null);
  }

  public UsageException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
