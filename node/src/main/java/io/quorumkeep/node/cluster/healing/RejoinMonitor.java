// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.healing;

import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.raft.Peer;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes a heal: waits until the node has caught up, audits that, and updates the journal. */
public final class RejoinMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(RejoinMonitor.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final HealJournal journal;
  private volatile HealJournal.@Nullable Rejoin rejoin;

  public RejoinMonitor(HealJournal journal) {
    this.journal = journal;
    this.rejoin = journal.rejoin().orElse(null);
  }

  /** The members to rejoin; empty if no heal is in progress. */
  public List<Peer> members() {
    HealJournal.Rejoin pending = rejoin;
    return pending == null ? List.of() : pending.members();
  }

  /** Why the node is not ready yet; empty if no heal is in progress. */
  public Optional<String> problem() {
    HealJournal.Rejoin pending = rejoin;
    return pending == null
        ? Optional.empty()
        : Optional.of("this node is catching up after a heal: " + pending.fault().detail());
  }

  /** Does nothing if no heal is in progress. */
  public void start(
      String self, FaultReportHandler faults, BooleanSupplier sealed, Scheduler scheduler) {
    HealJournal.Rejoin pending = rejoin;
    if (pending == null) {
      return;
    }
    PollingLoop loop = new PollingLoop(scheduler, POLL_INTERVAL);
    loop.start(() -> {
      if (!sealed.getAsBoolean()) {
        loop.await(
            faults.auditHeal(self, pending.fault()).thenRunAsync(() -> complete(loop), scheduler),
            failure -> LOG.debug("this node has not caught up yet", failure));
      }
    });
  }

  private void complete(PollingLoop loop) {
    loop.stop();
    try {
      journal.completeRejoin();
    } catch (UncheckedIOException e) {
      LOG.warn("the next start will audit this heal again", e);
    }
    rejoin = null;
    LOG.info("this node has healed");
  }
}
