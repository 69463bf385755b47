// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.common.DaemonThreads;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.slf4j.LoggerFactory;

/**
 * Stops the apply thread of Ratis if it fails while the server is closing.
 *
 * <p>Ratis 3.3.0 checks for such a failure once, and then waits for all committed entries to be
 * applied. A thread that fails after that check spins, and the close never returns.
 */
final class FailedUpdaterWorkaround implements AutoCloseable {
  private static final long POLL_MILLIS = 100;
  private static final MethodHandle UPDATER;
  private static final MethodHandle STATE;
  private static final MethodHandle STOP;

  static {
    try {
      Class<?> server = Class.forName("org.apache.ratis.server.impl.RaftServerImpl");
      Class<?> state = Class.forName("org.apache.ratis.server.impl.ServerState");
      Class<?> updater = Class.forName("org.apache.ratis.server.impl.StateMachineUpdater");
      MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(updater, MethodHandles.lookup());
      UPDATER =
          MethodHandles.filterReturnValue(
              lookup.findVirtual(server, "getState", MethodType.methodType(state)),
              lookup.findVirtual(state, "getStateMachineUpdater", MethodType.methodType(updater)));
      STATE = lookup.unreflectGetter(updater.getDeclaredField("state"));
      STOP = lookup.findVirtual(updater, "stop", MethodType.methodType(void.class));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Ratis applies entries differently", e);
    }
  }

  private final ScheduledExecutorService poller =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("raft-close"));

  /** Watches until {@link #close}. */
  FailedUpdaterWorkaround(RaftServer.Division division) {
    ScheduledFuture<?> unused =
        poller.scheduleWithFixedDelay(
            () -> stopIfFailed(division), POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static void stopIfFailed(RaftServer.Division division) {
    try {
      Object updater = UPDATER.invoke(division);
      if (String.valueOf((Object) STATE.invoke(updater)).equals("EXCEPTION")) {
        STOP.invoke(updater);
      }
    } catch (Throwable e) {
      LoggerFactory.getLogger(FailedUpdaterWorkaround.class).warn("cannot stop applying", e);
    }
  }

  /** Waits for a stop in progress, which closes the state machine. */
  @Override
  public void close() {
    poller.shutdown();
    try {
      if (!poller.awaitTermination(1, TimeUnit.MINUTES)) {
        throw new IllegalStateException("the state machine did not close");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
