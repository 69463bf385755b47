// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;

/** Sends each attempt as a gRPC call of its own. */
record UnarySender<Q, A>(Channel channel, MethodDescriptor<Q, A> method, Q request)
    implements Attempt.Sender<A> {
  @Override
  public Attempt send(Route.Leg leg, long timeoutNanos, Attempt.Observer<A> observer) {
    ClientCall<Q, A> call =
        channel.newCall(
            method,
            CallOptions.DEFAULT
                .withOption(Route.LEG, leg)
                .withDeadlineAfter(timeoutNanos, TimeUnit.NANOSECONDS));
    UnaryAttempt<A> attempt = new UnaryAttempt<>(call, observer);
    ClientCalls.asyncUnaryCall(call, request, attempt);
    return attempt;
  }

  private static final class UnaryAttempt<A> implements Attempt, StreamObserver<A> {
    private final ClientCall<?, A> call;
    private final Attempt.Observer<A> observer;
    private boolean answered;

    UnaryAttempt(ClientCall<?, A> call, Attempt.Observer<A> observer) {
      this.call = call;
      this.observer = observer;
    }

    @Override
    public void cancel() {
      call.cancel("canceled by the caller", null);
    }

    @Override
    public boolean resetsStream() {
      return true;
    }

    @Override
    public String node() {
      return NodeConnectivity.nodeOf(call.getAttributes());
    }

    @Override
    public void onNext(A response) {
      answered = true;
      observer.answered(response, node());
    }

    @Override
    public void onError(Throwable thrown) {
      if (!answered) {
        observer.failed(thrown, node());
      }
    }

    @Override
    public void onCompleted() {
      if (!answered) {
        onError(Status.INTERNAL.withDescription("the response is missing").asRuntimeException());
      }
    }
  }
}
