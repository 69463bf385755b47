// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

/** The client plane cannot be served: its port is taken, or its certificates are of no use. */
public final class GrpcServerException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  GrpcServerException(String message, Throwable cause) {
    super(message, cause);
  }
}
