// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

/** Bytes are no escrow copy of the archive, or no payload of one. Quotes none of them. */
public final class MalformedEscrowException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public MalformedEscrowException(String message) {
    super(message);
  }

  public MalformedEscrowException(String message, Throwable cause) {
    super(message, cause);
  }
}
