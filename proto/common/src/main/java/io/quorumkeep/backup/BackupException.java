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

  /** An {@link IOException} as the cause blames the store. See {@link #malformed}. */
  public BackupException(String message, Throwable cause) {
    super(message, cause);
  }

  /** The store has delivered the bytes, but a parser refuses them, perhaps with an I/O error. */
  public static BackupException malformed(String message, Exception ofParser) {
    BackupException damage = new BackupException(message);
    damage.addSuppressed(ofParser);
    return damage;
  }

  /** Whether the store failed, which says nothing about the backup in it. */
  public boolean isOfStore() {
    return getCause() instanceof IOException cause && !(cause instanceof NoSuchFileException);
  }
}
