// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import java.io.IOException;

/**
 * Runs code that parses untrusted input. Bouncy Castle reports malformed ones by exceptions of many
 * types; a caller gets one.
 */
final class UntrustedInputGuard {
  private UntrustedInputGuard() {}

  /** Reads something. */
  @FunctionalInterface
  interface Reader<T> {
    T read() throws IOException;
  }

  /**
   * What {@code reader} read.
   *
   * @throws InvalidCryptoInputException if it found the bytes malformed
   */
  static <T> T read(Reader<T> reader) {
    try {
      return reader.read();
    } catch (IOException
        | IllegalArgumentException
        | IllegalStateException
        | ArithmeticException
        | ClassCastException
        | IndexOutOfBoundsException
        | NullPointerException e) {
      throw new InvalidCryptoInputException();
    }
  }
}
