// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import java.util.Map;

/** Why a request over HTTP is not served: a {@code google.rpc.Status}, and the code of HTTP. */
public final class HttpRefusal extends RuntimeException {
  private static final String DOMAIN = "quorumkeep.io";
  private static final Map<String, String> RETRY = Map.of("Retry-After", "1");

  private final int httpCode;
  private final Status status;
  private final transient Map<String, String> headers;

  /** With the code of HTTP that {@code google/rpc/code.proto} names for the status. */
  public HttpRefusal(Status status) {
    this(httpCodeOf(status), status);
  }

  /** For what only HTTP has a code for, such as a body that is too long. */
  public HttpRefusal(int httpCode, Status status) {
    this(httpCode, status, httpCode == 503 ? RETRY : Map.of());
  }

  private HttpRefusal(int httpCode, Status status, Map<String, String> headers) {
    super(status.getMessage(), null, false, false);
    this.httpCode = httpCode;
    this.status = status;
    this.headers = headers;
  }

  /** A status as nodes give it: programs branch on the reason, and people read the message. */
  public static Status status(
      Code code, String reason, String message, Map<String, String> metadata) {
    ErrorInfo info =
        ErrorInfo.newBuilder().setDomain(DOMAIN).setReason(reason).putAllMetadata(metadata).build();
    return Status.newBuilder()
        .setCode(code.getNumber())
        .setMessage(message)
        .addDetails(Any.pack(info))
        .build();
  }

  /** A request that cannot be read. The field is empty if the fault is in none. */
  public static HttpRefusal invalid(String field, String message) {
    Map<String, String> metadata = field.isEmpty() ? Map.of() : Map.of("field", field);
    return new HttpRefusal(status(Code.INVALID_ARGUMENT, "INVALID_ARGUMENT", message, metadata));
  }

  /** Nothing is served under this path. */
  public static HttpRefusal unknownPath() {
    return new HttpRefusal(
        status(Code.NOT_FOUND, "PATH_UNKNOWN", "there is no endpoint at this path", Map.of()));
  }

  /** The path is served, but only with these verbs. */
  public static HttpRefusal wrongVerb(String allowed) {
    String message = "this path accepts only " + allowed;
    return new HttpRefusal(
        405,
        status(Code.UNIMPLEMENTED, "VERB_NOT_ALLOWED", message, Map.of()),
        Map.of("Allow", allowed));
  }

  public int httpCode() {
    return httpCode;
  }

  /** The reason that programs branch on. */
  public String reason() {
    try {
      return status.getDetails(0).unpack(ErrorInfo.class).getReason();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the first detail of an error is its reason", e);
    }
  }

  public Status status() {
    return status;
  }

  /** What HTTP wants to be said with this code. */
  public Map<String, String> headers() {
    return headers;
  }

  private static int httpCodeOf(Status status) {
    Code code = Code.forNumber(status.getCode());
    return switch (code == null ? Code.UNKNOWN : code) {
      case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
      case UNAUTHENTICATED -> 401;
      case PERMISSION_DENIED -> 403;
      case NOT_FOUND -> 404;
      case ALREADY_EXISTS, ABORTED -> 409;
      case RESOURCE_EXHAUSTED -> 429;
      case CANCELLED -> 499;
      case UNIMPLEMENTED -> 501;
      case UNAVAILABLE -> 503;
      case DEADLINE_EXCEEDED -> 504;
      case OK, UNKNOWN, INTERNAL, DATA_LOSS, UNRECOGNIZED -> 500;
    };
  }
}
