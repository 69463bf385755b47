// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.grpc.Context;
import io.grpc.ServerCall;
import io.quorumkeep.node.api.ErrorStatusMapper;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import java.util.Objects;

/**
 * Hands an endpoint what a call brings, in the context that knows the caller, and turns whatever
 * the endpoint throws into a response. Called by one thread at a time.
 */
final class InterceptedCallListener<ReqT> extends ServerCall.Listener<InboundMessage<ReqT>> {
  private final ServerCall.Listener<ReqT> endpoint;
  private final InterceptedCall<ReqT, ?> call;
  private final Context context;
  private final boolean one;
  private boolean received;
  private boolean refused;

  InterceptedCallListener(
      ServerCall.Listener<ReqT> endpoint, InterceptedCall<ReqT, ?> call, Context context) {
    this.endpoint = endpoint;
    this.call = call;
    this.context = context;
    this.one = call.getMethodDescriptor().getType().clientSendsOneMessage();
  }

  @Override
  public void onMessage(InboundMessage<ReqT> inbound) {
    if (refused) {
      return;
    }
    received = true;
    ReqT message = inbound.message();
    if (message == null) {
      refuse(Objects.requireNonNull(inbound.problem()));
    } else {
      guard(() -> endpoint.onMessage(message));
    }
  }

  @Override
  public void onHalfClose() {
    if (refused) {
      return;
    }
    if (one && !received) {
      refuse(RequestRejectedException.of(ErrorCatalog.MALFORMED_MESSAGE));
      return;
    }
    Context before = context.attach();
    try {
      guard(endpoint::onHalfClose);
    } finally {
      context.detach(before);
    }
  }

  @Override
  public void onCancel() {
    call.cancelled();
    guard(endpoint::onCancel);
  }

  @Override
  public void onComplete() {
    if (refused) {
      // For the endpoint this call has not gone well: it must let go of what it holds.
      guard(endpoint::onCancel);
    } else {
      guard(endpoint::onComplete);
    }
  }

  @Override
  public void onReady() {
    if (!refused) {
      guard(endpoint::onReady);
    }
  }

  private void refuse(RequestRejectedException error) {
    refused = true;
    call.close(ErrorStatusMapper.of(error, null));
  }

  private void guard(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      refused = true;
      call.close(ErrorStatusMapper.of(e, null));
    }
  }
}
