// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.common.DaemonThreads;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tries all quick algorithms after the start of a node, one after the other. It rests nine times as
 * long as it works, because a node that starts has better things to do with its CPUs. Nobody needs
 * to wait for it: what is used earlier, or slow, is tried when it is used.
 */
public final class BackgroundSelfTest implements AutoCloseable {
  /** The system property of a short-lived node, which tries only the algorithms that it uses. */
  public static final String ON_DEMAND = "quorumkeep.selfTest.onDemand";

  private static final Logger LOG = LoggerFactory.getLogger(BackgroundSelfTest.class);
  private static final int REST = 9;
  private static final long FIRST_REST_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final AlgorithmSelfTest algorithms;
  private final CountDownLatch stopped = new CountDownLatch(1);

  private BackgroundSelfTest(AlgorithmSelfTest algorithms) {
    this.algorithms = algorithms;
  }

  /** Begins on a separate thread. */
  public static BackgroundSelfTest start(AlgorithmSelfTest algorithms) {
    BackgroundSelfTest test = new BackgroundSelfTest(algorithms);
    DaemonThreads.create("self-test", test::run).start();
    return test;
  }

  private void run() {
    try {
      long rest = FIRST_REST_NANOS;
      while (!stopped.await(rest, TimeUnit.NANOSECONDS)) {
        long begin = System.nanoTime();
        if (!algorithms.tryNext()) {
          LOG.info("finished the self-tests of all fast algorithms");
          return;
        }
        rest = REST * (System.nanoTime() - begin);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Does not wait for an algorithm that is being tried. */
  @Override
  public void close() {
    stopped.countDown();
  }
}
