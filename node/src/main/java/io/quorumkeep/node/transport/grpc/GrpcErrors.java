// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import com.google.rpc.Status;
import io.grpc.Metadata;
import io.quorumkeep.node.api.operations.ErrorCatalog;

/** Errors as gRPC sends them: the {@code google.rpc.Status} travels in the trailers. */
final class GrpcErrors {
  static final Metadata.Key<byte[]> DETAILS =
      Metadata.Key.of("grpc-status-details-bin", Metadata.BINARY_BYTE_MARSHALLER);

  private GrpcErrors() {}

  /** The status as gRPC sends it, without details. */
  static io.grpc.Status bare(Status status) {
    return io.grpc.Status.fromCodeValue(status.getCode()).withDescription(status.getMessage());
  }

  /** Trailers that carry the details. */
  static Metadata trailers(Status status) {
    Metadata trailers = new Metadata();
    trailers.put(DETAILS, status.toByteArray());
    return trailers;
  }

  static io.grpc.StatusRuntimeException exception(Status status) {
    return bare(status).asRuntimeException(trailers(status));
  }

  /** What to make of a status that gRPC itself came to. */
  static ErrorCatalog catalogued(io.grpc.Status.Code code) {
    return switch (code) {
      case CANCELLED -> ErrorCatalog.CANCELLED;
      case INVALID_ARGUMENT -> ErrorCatalog.INVALID_ARGUMENT;
      case DEADLINE_EXCEEDED -> ErrorCatalog.DEADLINE_EXCEEDED;
      case NOT_FOUND -> ErrorCatalog.SERVICE_UNKNOWN;
      case UNIMPLEMENTED -> ErrorCatalog.UNIMPLEMENTED;
      case UNAUTHENTICATED -> ErrorCatalog.INVALID_IDENTITY;
      case RESOURCE_EXHAUSTED -> ErrorCatalog.MESSAGE_TOO_LARGE;
      case OK,
          UNKNOWN,
          ALREADY_EXISTS,
          PERMISSION_DENIED,
          FAILED_PRECONDITION,
          ABORTED,
          OUT_OF_RANGE,
          INTERNAL,
          UNAVAILABLE,
          DATA_LOSS ->
          ErrorCatalog.INTERNAL;
    };
  }
}
