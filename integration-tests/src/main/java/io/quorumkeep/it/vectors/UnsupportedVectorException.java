// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

/** A case asks for what the catalog does not have. The message is the reason in the report. */
final class UnsupportedVectorException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnsupportedVectorException(String reason) {
    super(reason);
  }

  static void unless(boolean supported, String reason) {
    if (!supported) {
      throw new UnsupportedVectorException(reason);
    }
  }
}
