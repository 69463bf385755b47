// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.Any;
import com.google.protobuf.Duration;
import com.google.rpc.BadRequest;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RequestInfo;
import com.google.rpc.RetryInfo;
import com.google.rpc.Status;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maps every failure to a machine-readable status.
 *
 * <p>Clients branch on {@code ErrorInfo.reason}, never on the message, which is for people and may
 * change. What nobody foresaw says only {@code INTERNAL}: its own message might quote a path or a
 * peer. It is logged here, once, under the request id that the client gets too.
 */
public final class ErrorStatusMapper {
  /** {@code ErrorInfo.domain} of every error. */
  public static final String DOMAIN = "quorumkeep.io";

  private static final Logger log = LoggerFactory.getLogger(ErrorStatusMapper.class);

  private ErrorStatusMapper() {}

  public static Status of(Rejection rejection, @Nullable RequestId requestId) {
    return of(RequestRejectedException.of(rejection), requestId);
  }

  public static Status of(RequestFailure failure, @Nullable RequestId requestId) {
    return of(ErrorCatalog.of(failure), requestId);
  }

  /** An error with the catalog's words. */
  public static Status of(ErrorCatalog error, @Nullable RequestId requestId) {
    return of(RequestRejectedException.of(error), requestId);
  }

  /** Whatever was thrown while a request was served. */
  public static Status of(Throwable thrown, @Nullable RequestId requestId) {
    Throwable cause = CompletionExceptions.unwrap(thrown);
    if (cause instanceof ApiException known) {
      return known.status();
    }
    if (cause instanceof RequestRejectedException refused) {
      return of(refused, requestId);
    }
    if (cause instanceof RequestFailedException failed) {
      return of(failed.failure(), requestId);
    }
    log.error("request {} failed unexpectedly", requestId, cause);
    return of(RequestRejectedException.of(ErrorCatalog.INTERNAL, "internal error"), requestId);
  }

  public static Status of(RequestRejectedException refused, @Nullable RequestId requestId) {
    ErrorCatalog error = refused.error();
    String field = refused.field();
    ErrorInfo.Builder info =
        ErrorInfo.newBuilder()
            .setDomain(DOMAIN)
            .setReason(error.name())
            .putAllMetadata(refused.metadata());
    Status.Builder status =
        Status.newBuilder().setCode(error.code().getNumber()).setMessage(refused.description());
    if (error == ErrorCatalog.OUTCOME_UNKNOWN || error == ErrorCatalog.INTERNAL) {
      info.putMetadata("outcome", "UNKNOWN");
    }
    if (field != null) {
      info.putMetadata("field", field);
    }
    status.addDetails(Any.pack(info.build()));
    if (field != null) {
      status.addDetails(Any.pack(violation(field, refused.description())));
    }
    java.time.Duration pause = error.retryAfter();
    if (pause != null) {
      status.addDetails(Any.pack(retryAfter(pause)));
    }
    if (requestId != null) {
      status.addDetails(
          Any.pack(RequestInfo.newBuilder().setRequestId(requestId.toString()).build()));
    }
    return status.build();
  }

  private static BadRequest violation(String field, String description) {
    return BadRequest.newBuilder()
        .addFieldViolations(
            BadRequest.FieldViolation.newBuilder().setField(field).setDescription(description))
        .build();
  }

  private static RetryInfo retryAfter(java.time.Duration pause) {
    return RetryInfo.newBuilder()
        .setRetryDelay(
            Duration.newBuilder().setSeconds(pause.getSeconds()).setNanos(pause.getNano()))
        .build();
  }
}
