// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.GetNodeStatusResponse;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Asks one node for its status. {@code GetNodeStatus} needs no grant, and is not audited. */
final class NodeProbe implements StreamObserver<GetNodeStatusResponse> {
  /** Tells the transport which node to ask. */
  static final CallOptions.Key<NodeState> TARGET = CallOptions.Key.create("quorumkeep-probed");

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final NodeSelector selector;
  private final NodeState node;
  private final Listener listener;
  private @Nullable GetNodeStatusResponse response;

  /** What a transport does about the results. */
  interface Listener {
    void membersChanged();

    default void timedOut(NodeState node) {}
  }

  private NodeProbe(NodeSelector selector, NodeState node, Listener listener) {
    this.selector = selector;
    this.node = node;
    this.listener = listener;
  }

  /** Starts the probes that are due. They do not end with the call that this thread is serving. */
  static void startDue(NodeSelector selector, Channel channel, Listener listener) {
    for (NodeState node : selector.dueForProbe(System.nanoTime())) {
      Context.ROOT.run(() ->
          ClusterServiceGrpc.newStub(channel)
              .withOption(TARGET, node)
              .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
              .getNodeStatus(
                  GetNodeStatusRequest.getDefaultInstance(),
                  new NodeProbe(selector, node, listener)));
    }
  }

  @Override
  public void onNext(GetNodeStatusResponse status) {
    response = status;
  }

  @Override
  public void onError(Throwable failure) {
    Status.Code code = Status.fromThrowable(failure).getCode();
    // An older build lacks the method, and counts as ready.
    response =
        code == Status.Code.UNIMPLEMENTED ? GetNodeStatusResponse.getDefaultInstance() : null;
    onCompleted();
    if (code == Status.Code.DEADLINE_EXCEEDED) {
      listener.timedOut(node);
    }
  }

  @Override
  public void onCompleted() {
    if (selector.probed(node, response, System.nanoTime())) {
      listener.membersChanged();
    }
  }
}
