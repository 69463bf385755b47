// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Makes taking an append one step, from the check of its term until the log has its entries.
 *
 * <p>Ratis 3.3.0 changes the log outside its lock. A vote in between would not see entries that are
 * acknowledged a moment later. It also adopts the configurations of an append first, and drops them
 * again with the entries that the append overwrites. Only a repeated append waits for the disk
 * here, and heartbeats pass.
 */
final class SerialAppends implements ServerInterceptor {
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration FLUSH_POLL = Duration.ofMillis(1);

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
      private boolean isRefused;

      @Override
      public void onMessage(Q message) {
        if (message instanceof AppendEntriesRequestProto append && append.getEntriesCount() > 0) {
          synchronized (lock) {
            isRefused = isRefused || !awaitEarlierCopy(append, call);
            if (!isRefused) {
              super.onMessage(message);
              restoreConfigurations(append);
            }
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

  /**
   * Ratis acknowledges entries that its log has already, even if they are not durable yet.
   *
   * @return false if that took too long, and the call was closed. The leader will try again
   */
  private boolean awaitEarlierCopy(AppendEntriesRequestProto append, ServerCall<?, ?> call) {
    ElectionState known = state;
    TermIndex last = TermIndex.valueOf(append.getEntries(append.getEntriesCount() - 1));
    long deadline = System.nanoTime() + FLUSH_TIMEOUT.toNanos();
    while (known != null && isPending(known.division(), last)) {
      if (deadline - System.nanoTime() < 0) {
        call.close(Status.UNAVAILABLE.withDescription("its disk is slow"), new Metadata());
        return false;
      }
      LockSupport.parkNanos(FLUSH_POLL.toNanos());
    }
    return true;
  }

  /** While a truncation is pending, the flush index can lie beyond the log. */
  private static boolean isPending(RaftServer.Division division, TermIndex entry) {
    if (!division.getInfo().getLifeCycleState().isRunning()) {
      return false;
    }
    RaftLog log = division.getRaftLog();
    long flushed = log.getFlushIndex();
    return entry.getIndex() > log.getSnapshotIndex()
        && log.contains(entry)
        && (flushed < entry.getIndex() || flushed >= log.getNextIndex());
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
