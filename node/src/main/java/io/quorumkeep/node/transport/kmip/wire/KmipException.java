// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.wire;

/** A message or a batch item that is refused. */
public final class KmipException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ResultReason reason;

  KmipException(ResultReason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  public ResultReason reason() {
    return reason;
  }
}
