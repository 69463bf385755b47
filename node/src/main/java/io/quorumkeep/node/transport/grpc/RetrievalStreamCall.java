// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.netty.shaded.io.netty.util.concurrent.GlobalEventExecutor;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.ErrorStatusMapper;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.v1.RetrieveKeyResponse;
import io.quorumkeep.v1.RetrieveKeyResult;
import io.quorumkeep.v1.StreamRetrieveKeysRequest;
import io.quorumkeep.v1.StreamRetrieveKeysResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One call of StreamRetrieveKeys. Requests are read by the thread of the connection; answers come
 * from others, in any order.
 *
 * <p>Flow control does the limiting: no more than {@link #MAX_UNANSWERED} requests are ever read
 * beyond those answered, and none while the client does not take its responses. A client that goes
 * on sending fills its own window and waits.
 *
 * <p>A caller with a backlog gets only one request per stream read at a time. Otherwise its
 * responses would queue up on the network thread, in front of those of other connections.
 */
final class RetrievalStreamCall implements StreamObserver<StreamRetrieveKeysRequest> {
  /** Requests that were read and not answered. */
  static final int MAX_UNANSWERED = 4_096;

  /**
   * Requests that are read at a time, before the other connections of the thread have their turn.
   */
  static final int CHUNK = 64;

  /** Of responses that the client has not taken. Only secrets are large enough to reach it. */
  private static final int MAX_BUFFERED_BYTES = 12 << 20;

  private final ServerCallStreamObserver<StreamRetrieveKeysResponse> answers;
  private final ApiGateway gateway;
  private final CallDeadlines deadlines;
  private final Origin origin = Caller.current();
  private final @Nullable Deadline deadline = Context.current().getDeadline();

  // Guarded by this.
  private int unanswered;
  private int bufferedBytes;

  /** Requests that gRPC was asked for and has not delivered yet. */
  private int requested;

  private boolean halfClosed;
  private boolean ended;

  private RetrievalStreamCall(
      ServerCallStreamObserver<StreamRetrieveKeysResponse> answers,
      ApiGateway gateway,
      CallDeadlines deadlines) {
    this.answers = answers;
    this.gateway = gateway;
    this.deadlines = deadlines;
  }

  /** Lets the requests of the call come that this thread is handling. */
  static RetrievalStreamCall begin(
      StreamObserver<StreamRetrieveKeysResponse> observer,
      ApiGateway gateway,
      CallDeadlines deadlines) {
    var answers = (ServerCallStreamObserver<StreamRetrieveKeysResponse>) observer;
    RetrievalStreamCall call = new RetrievalStreamCall(answers, gateway, deadlines);
    answers.disableAutoRequest();
    answers.setOnCancelHandler(call::abandon);
    answers.setOnReadyHandler(call::refill);
    call.refill();
    return call;
  }

  @Override
  public void onNext(StreamRetrieveKeysRequest request) {
    synchronized (this) {
      unanswered++;
      if (--requested == 0) {
        // On this thread, gRPC would deliver the next chunk at once.
        GlobalEventExecutor.INSTANCE.execute(this::refill);
      }
    }
    long tag = request.getTag();
    Duration timeout;
    try {
      timeout = deadlines.remaining(deadline);
    } catch (RequestRejectedException e) {
      refuse(tag, e);
      return;
    }
    var unused =
        gateway
            .answer(
                origin,
                timeout,
                request.getRequest(),
                (RetrieveKeyResponse key) -> {
                  answer(tag, RetrieveKeyResult.newBuilder().setKey(key).build());
                  return this;
                })
            .whenComplete((sent, failure) -> {
              if (failure != null) {
                refuse(tag, failure);
              }
            });
  }

  private void refuse(long tag, Throwable failure) {
    answer(
        tag, RetrieveKeyResult.newBuilder().setError(ErrorStatusMapper.of(failure, null)).build());
  }

  private synchronized void answer(long tag, RetrieveKeyResult result) {
    if (ended) {
      return;
    }
    unanswered--;
    bufferedBytes = answers.isReady() ? 0 : bufferedBytes + result.getSerializedSize();
    RetrieveKeyResult sent =
        result.hasKey() && bufferedBytes > MAX_BUFFERED_BYTES
            ? RetrieveKeyResult.newBuilder()
                .setError(ErrorStatusMapper.of(ErrorCatalog.OVERLOADED, null))
                .build()
            : result;
    try {
      answers.onNext(StreamRetrieveKeysResponse.newBuilder().setTag(tag).setResult(sent).build());
    } catch (RuntimeException e) {
      ended = true;
      answers.onError(GrpcErrors.exception(ErrorStatusMapper.of(e, null)));
      return;
    }
    refill();
    endIfDone();
  }

  private synchronized void refill() {
    if (ended || requested > 0 || unanswered + CHUNK > MAX_UNANSWERED || !answers.isReady()) {
      return;
    }
    requested = gateway.hasBacklog(origin) ? (unanswered == 0 ? 1 : 0) : CHUNK;
    if (requested > 0) {
      answers.request(requested);
    }
  }

  @Override
  public synchronized void onCompleted() {
    halfClosed = true;
    endIfDone();
  }

  private void endIfDone() {
    if (halfClosed && unanswered == 0 && !ended) {
      ended = true;
      answers.onCompleted();
    }
  }

  @Override
  public void onError(Throwable failure) {
    abandon();
  }

  private synchronized void abandon() {
    ended = true;
  }
}
