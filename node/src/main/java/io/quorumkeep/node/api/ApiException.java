// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import io.quorumkeep.node.api.operations.ErrorCatalog;

/** A failed request, in the form that every protocol adapter reports to its callers. */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Status status;

  /** For a status that {@link ErrorStatusMapper} made, such as that of one item of a call. */
  public ApiException(Status status) {
    super(status.getMessage(), null, false, false);
    this.status = status;
  }

  public Status status() {
    return status;
  }

  /** The reason, by which a protocol adapter chooses the error of its protocol. */
  public ErrorCatalog error() {
    return ErrorCatalog.valueOf(info().getReason());
  }

  /** Whether the whole cluster is sealed, so that no other node would do better. */
  public boolean isSealedByCommand() {
    return info().containsMetadata("sealed_by");
  }

  /** Whether the error itself says that the request may have taken effect. */
  public boolean isOutcomeUnknown() {
    return info().getMetadataOrDefault("outcome", "").equals("UNKNOWN");
  }

  private ErrorInfo info() {
    try {
      return status.getDetails(0).unpack(ErrorInfo.class);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the first detail of an error is its reason", e);
    }
  }
}
