// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

/**
 * An operation refuses what it was given: a ciphertext, a wrapped key, a public key of another
 * party. It does not say why, and has no cause: a wrong tag, a wrong length and a point that is not
 * on the curve look the same, so that nobody can learn from the difference.
 */
public final class InvalidCryptoInputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public InvalidCryptoInputException() {
    super("the input was refused");
  }
}
