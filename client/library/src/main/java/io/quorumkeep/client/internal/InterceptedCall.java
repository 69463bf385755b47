// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.quorumkeep.client.CallInterceptor;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the application's interceptors around one call, with all its attempts. */
final class InterceptedCall implements CallInterceptor.Call {
  private static final Logger LOG = LoggerFactory.getLogger(InterceptedCall.class);

  private final String method;
  private final String requestId;
  private final Metadata headers = new Metadata();
  private final Deque<CallInterceptor.Listener> listeners = new ArrayDeque<>();

  InterceptedCall(String method, String requestId) {
    this.method = method;
    this.requestId = requestId;
  }

  @Override
  public String method() {
    return method;
  }

  @Override
  public String requestId() {
    return requestId;
  }

  @Override
  public void setHeader(String name, String value) {
    Metadata.Key<String> key = key(name);
    if (!value.chars().allMatch(c -> c >= ' ' && c <= '~')) {
      throw new IllegalArgumentException("the header " + name + " must be printable ASCII");
    }
    headers.discardAll(key);
    headers.put(key, value);
  }

  static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  /** Returns a channel that sends the headers. */
  static Channel attach(Metadata headers, Channel channel) {
    return headers.keys().isEmpty()
        ? channel
        : ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /** Starts the call with the interceptors' headers. Cancelling the result cancels it. */
  <A> CompletableFuture<A> run(
      List<CallInterceptor> interceptors, Function<Metadata, CompletableFuture<A>> start) {
    try {
      interceptors.forEach(interceptor -> listeners.push(interceptor.onStart(this)));
    } catch (RuntimeException e) {
      QuorumkeepException failure = cancelled("an interceptor failed, so nothing was sent", e);
      end(failure);
      return CompletableFuture.failedFuture(failure);
    }
    CompletableFuture<A> call = start.apply(headers);
    return ResultHandoff.to(
        handOver -> {
          end(call.handle((response, thrown) -> thrown).join());
          handOver.run();
        },
        call);
  }

  private void end(@Nullable Throwable thrown) {
    QuorumkeepException failure =
        thrown == null
            ? null
            : thrown instanceof QuorumkeepException known
                ? known
                : cancelled("canceled by the caller", thrown);
    for (CallInterceptor.Listener listener : listeners) {
      try {
        listener.onEnd(failure);
      } catch (RuntimeException e) {
        // The request has taken effect, so the caller must still get its result.
        LOG.warn("an interceptor failed at the end of {}", method, e);
      }
    }
  }

  private QuorumkeepException cancelled(String why, Throwable cause) {
    return QuorumkeepException.of(Failure.of(ErrorCode.CANCELLED, why, requestId), cause);
  }
}
