// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.nio.file.NoSuchFileException;

/** A backup is not whole, or was changed. The message names the file and what is wrong. */
public final class BackupException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public BackupException(String message) {
    super(message);
  }

  public BackupException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Whether the store failed, which says nothing about the backup in it. */
  public boolean isOfStore() {
    return getCause() instanceof IOException cause && !(cause instanceof NoSuchFileException);
  }
}
