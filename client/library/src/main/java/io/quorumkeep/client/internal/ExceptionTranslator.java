// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.grpc.protobuf.StatusProto;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Translates failed calls into the client's exceptions.
 *
 * <p>The reason is that of {@code google.rpc.ErrorInfo}; nodes send one with every error. A failure
 * without it did not come from a node's code but from the transport, and then nobody knows whether
 * the request took effect.
 */
final class ExceptionTranslator {
  static final String TLS_REASON = "TLS_HANDSHAKE_FAILED";

  /** In the metadata: the name of a {@link TlsProblem}. */
  private static final String TLS_PROBLEM = "tls";

  private static final String DOMAIN = "quorumkeep.io";
  private static final String UNKNOWN_OUTCOME_REASON = "OUTCOME_UNKNOWN";

  /** What Netty writes before "Connection refused" and the like. */
  private static final Pattern SYSTEM_CALL =
      Pattern.compile("^\\w+\\(\\.\\.\\) failed with error\\(-\\d+\\): ");

  private static final int MAX_CAUSES = 16;

  private ExceptionTranslator() {}

  /** What a call failed with. */
  static QuorumkeepException ofCall(Throwable thrown, String requestId) {
    Status status = Status.fromThrowable(thrown);
    com.google.rpc.Status details = StatusProto.fromThrowable(thrown);
    if (details != null && errorInfo(details) != null) {
      return QuorumkeepException.of(decode(details, requestId), thrown);
    }
    return QuorumkeepException.of(ofTransport(status, requestId), thrown);
  }

  /**
   * The same after the call's deadline. A node gives up at that moment too, and the error should
   * not depend on whose timer is first.
   */
  static QuorumkeepException ofLateCall(Throwable thrown, String requestId) {
    QuorumkeepException failure = ofCall(thrown, requestId);
    return failure.failure().reason().equals(UNKNOWN_OUTCOME_REASON)
        ? QuorumkeepException.of(ofTransport(Status.DEADLINE_EXCEEDED, requestId), thrown)
        : failure;
  }

  /** What a node said instead of a response. */
  static Failure decode(com.google.rpc.Status details, String requestId) {
    ErrorCode code = codeOf(Status.fromCodeValue(details.getCode()).getCode());
    ErrorInfo info = errorInfo(details);
    String reason = info == null ? code.name() : info.getReason();
    Map<String, String> metadata = info == null ? Map.of() : info.getMetadataMap();
    Optional<Duration> retryAfter = retryAfter(details);
    boolean retryable =
        switch (code) {
          // What fails inside of one node, such as a damaged copy, may work at another.
          case UNAVAILABLE, INTERNAL -> true;
          case ABORTED, RESOURCE_EXHAUSTED -> retryAfter.isPresent();
          case INVALID_ARGUMENT,
              NOT_FOUND,
              ALREADY_EXISTS,
              PERMISSION_DENIED,
              UNAUTHENTICATED,
              FAILED_PRECONDITION,
              DEADLINE_EXCEEDED,
              CANCELLED,
              UNIMPLEMENTED ->
              false;
        };
    boolean unknown =
        reason.equals(UNKNOWN_OUTCOME_REASON) || "UNKNOWN".equals(metadata.get("outcome"));
    return new Failure(
        code, reason, details.getMessage(), metadata, requestId, retryable, retryAfter, unknown, 1);
  }

  private static Optional<Duration> retryAfter(com.google.rpc.Status details) {
    for (Any any : details.getDetailsList()) {
      if (any.is(RetryInfo.class)) {
        try {
          var delay = any.unpack(RetryInfo.class).getRetryDelay();
          return Optional.of(Duration.ofSeconds(delay.getSeconds(), delay.getNanos()));
        } catch (InvalidProtocolBufferException | ArithmeticException e) {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }

  private static Failure ofTransport(Status status, String requestId) {
    ErrorCode code = lostCall(status) ? ErrorCode.UNAVAILABLE : codeOf(status.getCode());
    List<Throwable> causes = causes(status.getCause());
    // The innermost cause says best what went wrong.
    String cause = causes.isEmpty() ? null : causes.get(causes.size() - 1).getMessage();
    String description =
        cause == null
            ? firstLine(Objects.requireNonNullElse(status.getDescription(), code.name()))
            : SYSTEM_CALL.matcher(cause).replaceFirst("");
    boolean unavailable = code == ErrorCode.UNAVAILABLE;
    boolean tls = unavailable && causes.stream().anyMatch(ExceptionTranslator::isOfTls);
    Optional<TlsProblem> problem = TlsProblem.of(tls ? causes : List.of());
    boolean unknown =
        switch (code) {
          case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, INTERNAL -> !tls;
          case INVALID_ARGUMENT,
              NOT_FOUND,
              ALREADY_EXISTS,
              PERMISSION_DENIED,
              UNAUTHENTICATED,
              FAILED_PRECONDITION,
              ABORTED,
              RESOURCE_EXHAUSTED,
              UNIMPLEMENTED ->
              false;
        };
    return new Failure(
        code,
        tls ? TLS_REASON : code.name(),
        tls
            ? "no secure connection: "
                + problem.map(known -> known.explain(description)).orElse(description)
            : description,
        problem.map(known -> Map.of(TLS_PROBLEM, known.name())).orElse(Map.of()),
        requestId,
        (unavailable || code == ErrorCode.INTERNAL) && !tls,
        Optional.empty(),
        unknown,
        1);
  }

  /** A handshake that takes too long is a sign of a busy machine, and may succeed later. */
  private static boolean isOfTls(Throwable cause) {
    return cause instanceof SSLException && !(cause instanceof SslHandshakeTimeoutException);
  }

  /** Whether no request left the client, because a node was too busy for the connection. */
  static boolean isOfBusyNode(Throwable thrown) {
    return causes(thrown).stream()
        .anyMatch(cause ->
            cause instanceof ConnectTimeoutException
                || cause instanceof SslHandshakeTimeoutException);
  }

  /** The transport adds lines about its own parts. */
  private static String firstLine(String text) {
    return text.lines().findFirst().orElse(text);
  }

  /**
   * A node that is stopped resets its streams, which looks as if we had cancelled them. When we
   * really did, nobody asks for the reason. A node also closes the whole connection when other
   * calls on it were reset too often.
   */
  private static boolean lostCall(Status status) {
    return status.getCode() == Status.Code.CANCELLED
        || String.valueOf(status.getDescription()).contains("too_many_rststreams");
  }

  private static @Nullable ErrorInfo errorInfo(com.google.rpc.Status details) {
    for (Any any : details.getDetailsList()) {
      if (any.is(ErrorInfo.class)) {
        try {
          ErrorInfo info = any.unpack(ErrorInfo.class);
          if (info.getDomain().equals(DOMAIN)) {
            return info;
          }
        } catch (InvalidProtocolBufferException e) {
          return null;
        }
      }
    }
    return null;
  }

  static List<Throwable> causes(@Nullable Throwable thrown) {
    return Stream.iterate(Optional.ofNullable(thrown), it -> it.map(Throwable::getCause))
        .limit(MAX_CAUSES)
        .flatMap(Optional::stream)
        .toList();
  }

  private static ErrorCode codeOf(Status.Code code) {
    return switch (code) {
      case INVALID_ARGUMENT, OUT_OF_RANGE -> ErrorCode.INVALID_ARGUMENT;
      case NOT_FOUND -> ErrorCode.NOT_FOUND;
      case ALREADY_EXISTS -> ErrorCode.ALREADY_EXISTS;
      case PERMISSION_DENIED -> ErrorCode.PERMISSION_DENIED;
      case UNAUTHENTICATED -> ErrorCode.UNAUTHENTICATED;
      case FAILED_PRECONDITION -> ErrorCode.FAILED_PRECONDITION;
      case ABORTED -> ErrorCode.ABORTED;
      case RESOURCE_EXHAUSTED -> ErrorCode.RESOURCE_EXHAUSTED;
      case UNAVAILABLE -> ErrorCode.UNAVAILABLE;
      case DEADLINE_EXCEEDED -> ErrorCode.DEADLINE_EXCEEDED;
      case CANCELLED -> ErrorCode.CANCELLED;
      case UNIMPLEMENTED -> ErrorCode.UNIMPLEMENTED;
      case OK, UNKNOWN, INTERNAL, DATA_LOSS -> ErrorCode.INTERNAL;
    };
  }
}
