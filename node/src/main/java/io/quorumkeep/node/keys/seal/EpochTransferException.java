// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

/** Epoch secrets cannot be handed over: another cluster, or bytes that are not a response. */
public final class EpochTransferException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public EpochTransferException(String message) {
    super(message);
  }
}
