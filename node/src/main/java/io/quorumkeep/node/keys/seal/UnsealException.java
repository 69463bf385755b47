// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

/**
 * The root key is unavailable, or does not decrypt the sealed data. The message says what an
 * operator can check and holds no secret. The node stays sealed.
 */
public class UnsealException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UnsealException(String message) {
    super(message);
  }

  public UnsealException(String message, Throwable cause) {
    super(message, cause);
  }
}
