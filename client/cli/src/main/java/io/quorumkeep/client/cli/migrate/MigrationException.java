// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import io.quorumkeep.client.cli.io.ExitCode;

/** Why a key, or the whole migration, cannot go on. The message says what to do. */
final class MigrationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ExitCode exitCode;

  MigrationException(ExitCode exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  MigrationException(ExitCode exitCode, String message, Throwable cause) {
    super(message, cause);
    this.exitCode = exitCode;
  }

  /** The key cannot be copied until the user decides or changes something. */
  static MigrationException blocked(String message) {
    return new MigrationException(ExitCode.CONFLICT, message);
  }

  ExitCode exitCode() {
    return exitCode;
  }
}
