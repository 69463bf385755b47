// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.raft.ratis.storage.BaseConfiguration;
import io.quorumkeep.raft.ratis.storage.LostEntriesGuard;
import io.quorumkeep.raft.ratis.storage.TermHistory;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a snapshot to one follower that needs what the log does not have any more.
 *
 * <p>It has a thread and a connection of its own, so heartbeats go on beside it, however slow the
 * network is. Ratis 3.3.0 would send it between heartbeats, keep all that it sent in the last half
 * minute in memory, and wait for the last response forever.
 */
public final class SnapshotSender {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);

  /** With {@code RatisProperties.CHUNK_BYTES} each, this is all that is in memory. */
  private static final int MAX_UNANSWERED_CHUNKS = 8;

  private static final long POLL_MILLIS = 200;
  private static final long PAUSE_AFTER_FAILURE_MILLIS = 1000;

  private final LogAppender appender;
  private final TermHistory terms;
  private final Supplier<ManagedChannel> connect;
  private volatile boolean busy;

  public SnapshotSender(LogAppender appender, TermHistory terms, Supplier<ManagedChannel> connect) {
    this.appender = appender;
    this.terms = terms;
    this.connect = connect;
  }

  /** Whether the follower is getting a snapshot, or will again after a failure. */
  public boolean isBusy() {
    return busy;
  }

  /** Begins to send, unless it does so already. Called by the appender's thread only. */
  public void begin(SnapshotInfo snapshot) {
    if (!busy) {
      busy = true;
      DaemonThreads.create(appender.getFollower().getName() + "-snapshot", () -> run(snapshot))
          .start();
    }
  }

  private void run(SnapshotInfo snapshot) {
    try {
      if (!send(snapshot)) {
        Thread.sleep(PAUSE_AFTER_FAILURE_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      busy = false;
      appender.notifyLogAppender();
    }
  }

  /** Returns whether the follower has it now. */
  private boolean send(SnapshotInfo snapshot) throws InterruptedException {
    FollowerInfo follower = appender.getFollower();
    ManagedChannel channel = connect.get();
    try {
      Answers answers = new Answers();
      StreamObserver<InstallSnapshotRequestProto> call =
          RaftServerProtocolServiceGrpc.newStub(channel).installSnapshot(answers);
      for (InstallSnapshotRequestProto chunk :
          appender.newInstallSnapshotRequests(UUID.randomUUID().toString(), snapshot)) {
        // The last chunk waits for all responses, so it is not sent to a follower that has the
        // state.
        if (!answers.await(chunk.getSnapshotChunk().getDone() ? MAX_UNANSWERED_CHUNKS : 1)) {
          break;
        }
        call.onNext(complete(chunk, snapshot));
      }
      answers.await(1);
      call.onCompleted();
      follower.setSnapshotIndex(snapshot.getIndex());
      follower.setAttemptedToInstallSnapshot();
      LOG.info("{} was sent the snapshot at entry {}", follower.getId(), snapshot.getIndex());
      return true;
    } catch (RuntimeException e) {
      if (appender.isRunning()) {
        LOG.warn("{} did not get the snapshot, and will be sent one again", follower.getName(), e);
      }
      return false;
    } finally {
      channel.shutdownNow();
    }
  }

  /**
   * A follower on a build up to 0.4 adopts the configuration of any chunk at once. So only the last
   * chunk has one, and it is that of the snapshot, unless that is unknown.
   */
  private InstallSnapshotRequestProto complete(
      InstallSnapshotRequestProto chunk, SnapshotInfo snapshot) {
    InstallSnapshotRequestProto.Builder request = chunk.toBuilder();
    if (chunk.getSnapshotChunk().getRequestIndex() == 0) {
      request.setUnknownFields(LostEntriesGuard.attachment(terms));
    }
    BaseConfiguration base =
        snapshot instanceof SnapshotStore.SentFiles files ? files.configuration : null;
    if (!chunk.getSnapshotChunk().getDone()) {
      request.clearLastRaftConfigurationLogEntryProto();
    } else if (base != null && base.isKnown()) {
      request.setLastRaftConfigurationLogEntryProto(base.entry().toBuilder().clearTerm());
    }
    return request.build();
  }

  /** Counts what the follower has not answered yet. */
  private final class Answers implements StreamObserver<InstallSnapshotReplyProto> {
    private final Semaphore room = new Semaphore(MAX_UNANSWERED_CHUNKS);
    private volatile @Nullable Throwable failure;

    /** The follower has the state already, such as from a call that ended before its response. */
    private volatile boolean hasAll;

    /**
     * Waits for room for so many chunks; fails as soon as the call has failed or is of no use.
     *
     * @return whether the follower needs more
     */
    boolean await(int chunks) throws InterruptedException {
      do {
        if (failure != null || !appender.isRunning()) {
          throw new IllegalStateException("the call has ended", failure);
        }
      } while (!hasAll && !room.tryAcquire(chunks, POLL_MILLIS, TimeUnit.MILLISECONDS));
      return !hasAll;
    }

    @Override
    public void onNext(InstallSnapshotReplyProto answer) {
      appender.getFollower().updateLastRpcResponseTime();
      if (answer.getResult() == InstallSnapshotResult.ALREADY_INSTALLED) {
        hasAll = true;
        return;
      }
      if (answer.getResult() == InstallSnapshotResult.SUCCESS) {
        room.release();
        return;
      }
      failure = new IllegalStateException("the follower answered " + answer.getResult());
      if (answer.getResult() == InstallSnapshotResult.NOT_LEADER) {
        appender.onFollowerTerm(answer.getTerm());
      }
    }

    @Override
    public void onError(Throwable cause) {
      failure = cause;
    }

    @Override
    public void onCompleted() {
      failure = new IllegalStateException("the follower ended the call");
    }
  }
}
