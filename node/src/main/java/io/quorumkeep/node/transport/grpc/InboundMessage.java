// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.quorumkeep.node.api.operations.RequestRejectedException;
import org.jspecify.annotations.Nullable;

/**
 * A received message: either the parsed request, or the reason why it is invalid. A parser that
 * throws would make gRPC end the call by itself, with a status that no program can act on.
 *
 * @param message null if there is a problem
 * @param problem null if there is a message
 */
record InboundMessage<T>(@Nullable T message, @Nullable RequestRejectedException problem) {
  static <T> InboundMessage<T> of(T message) {
    return new InboundMessage<>(message, null);
  }

  static <T> InboundMessage<T> refused(RequestRejectedException problem) {
    return new InboundMessage<>(null, problem);
  }
}
