// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.kms;

import io.quorumkeep.node.keys.seal.UnsealException;

/** A KMS call was throttled, or failed in the network or the server. It says nothing of the key. */
final class KmsUnavailableException extends UnsealException {
  private static final long serialVersionUID = 1L;

  KmsUnavailableException(String message) {
    super(message);
  }

  KmsUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
