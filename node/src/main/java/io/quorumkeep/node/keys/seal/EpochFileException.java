// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

/**
 * The epoch file cannot be read or written. The message names the file and says what to do; the
 * node must not serve.
 */
public sealed class EpochFileException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public EpochFileException(String message) {
    super(message);
  }

  public EpochFileException(String message, Throwable cause) {
    super(message, cause);
  }

  /** The file has the wrong size, or no intact slot. */
  public static final class Corrupt extends EpochFileException {
    private static final long serialVersionUID = 1L;

    Corrupt(String message) {
      super(message);
    }
  }
}
