// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;

/**
 * Makes taking an append one step, from the check of its term until the log has its entries.
 *
 * <p>Ratis 3.3.0 changes the log outside its lock. A vote in between would not see entries that are
 * acknowledged a moment later. It also adopts the configurations of an append first, and drops them
 * again with the entries that the append overwrites. Nobody waits for the disk here, and heartbeats
 * pass.
 */
final class SerialAppends implements ServerInterceptor {
  private final Object lock = new Object();
  private volatile @Nullable ElectionState state;

  /** Call it before the server starts. */
  void start(ElectionState electionState) {
    state = electionState;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    ServerCall.Listener<Q> listener = next.startCall(call, headers);
    String service = call.getMethodDescriptor().getServiceName();
    if (!RaftServerProtocolServiceGrpc.SERVICE_NAME.equals(service)) {
      return listener;
    }
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onMessage(Q message) {
        if (message instanceof AppendEntriesRequestProto append && append.getEntriesCount() > 0) {
          synchronized (lock) {
            super.onMessage(message);
            restoreConfigurations(append);
          }
        } else {
          super.onMessage(message);
        }
      }

      /** gRPC runs the handler of a vote or a transfer here. */
      @Override
      public void onHalfClose() {
        synchronized (lock) {
          super.onHalfClose();
        }
      }
    };
  }

  private void restoreConfigurations(AppendEntriesRequestProto append) {
    ElectionState known = state;
    for (LogEntryProto entry : append.getEntriesList()) {
      if (known != null && entry.hasConfigurationEntry()) {
        try {
          known.adoptIfLogged(entry);
        } catch (IOException e) {
          throw new UncheckedIOException("cannot adopt the configuration of an append", e);
        }
      }
    }
  }
}
