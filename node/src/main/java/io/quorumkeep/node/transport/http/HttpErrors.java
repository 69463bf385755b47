// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.api.ApiException;
import io.quorumkeep.node.api.ErrorStatusMapper;
import io.quorumkeep.node.api.auth.AuthenticationException;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import java.util.Map;

/** Maps every failure to a status with an HTTP code. */
public final class HttpErrors {
  private static final String PROOF = "proof";

  private HttpErrors() {}

  /** Whatever a protocol adapter threw or failed with. */
  static HttpRefusal of(Throwable thrown) {
    Throwable cause = CompletionExceptions.unwrap(thrown);
    if (cause instanceof HttpRefusal refusal) {
      return refusal;
    }
    if (cause instanceof AuthenticationException failed) {
      RequestRejectedException refused =
          RequestRejectedException.of(
              ErrorCatalog.INVALID_IDENTITY, String.valueOf(cause.getMessage()));
      return new HttpRefusal(
          401,
          ErrorStatusMapper.of(failed.isProved() ? refused.with(PROOF, "VALID") : refused, null));
    }
    ApiException error = new ApiException(ErrorStatusMapper.of(cause, null));
    return error.error() == ErrorCatalog.MESSAGE_TOO_LARGE
        ? new HttpRefusal(413, error.status())
        : new HttpRefusal(error.status());
  }

  /** Whether a login failed although its signature or secret was right. Then it is told why. */
  public static boolean isOfProvedLogin(HttpRefusal refusal) {
    try {
      return refusal.httpCode() == 401
          && refusal.status().getDetails(0).unpack(ErrorInfo.class).containsMetadata(PROOF);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the first detail of an error is its reason", e);
    }
  }

  static HttpRefusal malformed() {
    return of(400, ErrorCatalog.MALFORMED_MESSAGE, "not an HTTP/1.1 request");
  }

  static HttpRefusal headTooLong() {
    return of(
        431,
        ErrorCatalog.MESSAGE_TOO_LARGE,
        "the request line and the headers may each have at most "
            + HttpApiServer.MAX_HEAD_BYTES
            + " bytes");
  }

  static HttpRefusal bodyTooLong(int most) {
    return of(413, ErrorCatalog.MESSAGE_TOO_LARGE, "a body may have at most " + most + " bytes");
  }

  static HttpRefusal webPage() {
    String message = "web pages may not call this API; call it from your server";
    return new HttpRefusal(
        HttpRefusal.status(Code.PERMISSION_DENIED, "ORIGIN_FOREIGN", message, Map.of()));
  }

  static HttpRefusal overloaded() {
    return new HttpRefusal(ErrorStatusMapper.of(ErrorCatalog.OVERLOADED, null));
  }

  private static HttpRefusal of(int httpCode, ErrorCatalog error, String message) {
    return new HttpRefusal(
        httpCode, ErrorStatusMapper.of(RequestRejectedException.of(error, message), null));
  }
}
