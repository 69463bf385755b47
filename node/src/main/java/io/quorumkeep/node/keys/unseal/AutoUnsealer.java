// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.unseal;

import io.quorumkeep.node.keys.seal.EpochFileException;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.runtime.time.Scheduler;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the keyring of this node as soon as a provider of its root key allows it, such as an HSM
 * that was out of reach when the node started.
 *
 * <p>Has a separate thread, because an HSM may take its time.
 */
final class AutoUnsealer {
  private static final Logger LOG = LoggerFactory.getLogger(AutoUnsealer.class);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  private final EpochKeyring keyring;
  private final Scheduler scheduler;
  private boolean trying;

  AutoUnsealer(EpochKeyring keyring, Scheduler scheduler) {
    this.keyring = keyring;
    this.scheduler = scheduler;
  }

  /** Begins to try, if the keyring is sealed. To be called on the scheduler. */
  void start() {
    if (!trying) {
      tryAfter(FIRST_PAUSE);
    }
  }

  private void tryAfter(Duration pause) {
    trying = keyring.isSealed();
    if (trying) {
      scheduler.after(pause, () -> tryAgain(pause));
    }
  }

  private void tryAgain(Duration pause) {
    boolean wasSealed = keyring.isSealed();
    try {
      if (keyring.unseal() && wasSealed) {
        LOG.info("this node is unsealed");
      }
    } catch (EpochFileException e) {
      LOG.error("the epoch secrets cannot be loaded", e);
    }
    Duration next = pause.multipliedBy(2);
    tryAfter(next.compareTo(LONGEST_PAUSE) < 0 ? next : LONGEST_PAUSE);
  }
}
