// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

/**
 * Imported key material is not a valid key of its kind. The message is for whoever brings it and
 * says what is wrong; it never holds a part of the material, and there is no cause.
 */
public final class InvalidMaterialException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public InvalidMaterialException(String message) {
    super(message);
  }
}
