// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.offsite.OffsiteMark;
import io.quorumkeep.node.domain.offsite.OffsitePolicy;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports what this node holds while the off-site policy names it as a listener. A node applies
 * only entries that it has flushed, and uses only epoch secrets that it has stored.
 */
public final class OffsiteReporter {
  private static final Logger LOG = LoggerFactory.getLogger(OffsiteReporter.class);
  private static final Duration TICK = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final String copy;
  private final Dependencies deps;
  private final PollingLoop loop;
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile long seenChange;

  // Confined to the scheduler.
  private @Nullable OffsiteMark reported;
  private long reportedAt;
  private boolean inFlight;

  /** What it works with. */
  public record Dependencies(
      ClusterStateMachine state,
      EpochSecrets secrets,
      InternalCommands commands,
      Scheduler scheduler,
      TimeSource time) {}

  public OffsiteReporter(String node, Dependencies deps) {
    this.copy = OffsitePolicy.LISTENERS + node;
    this.deps = deps;
    this.loop = new PollingLoop(deps.scheduler(), TICK);
  }

  /** To be called after each entry. Nothing runs on a node that no policy has named. */
  public void applied() {
    OffsiteState state = deps.state().offsite();
    if (state.changedIndex() != seenChange && state.policy().copies().contains(copy)) {
      seenChange = state.changedIndex();
      if (started.compareAndSet(false, true)) {
        loop.start(this::poll);
      } else {
        deps.scheduler().execute(this::poll);
      }
    }
  }

  public void stop() {
    loop.stop();
  }

  private void poll() {
    OffsiteState state = deps.state().offsite();
    if (inFlight || loop.isStopped() || !state.policy().copies().contains(copy)) {
      return;
    }
    OffsiteMark report = report(state);
    if (reported == null
        || reported.sequence() < state.backlog().sequence()
        || !reported.epochs().equals(report.epochs())
        || !reported.offer().equals(report.offer())
        || deps.time().nanos() - reportedAt >= OffsiteState.HEARTBEAT.toNanos()) {
      inFlight = true;
      var unused =
          deps.commands()
              .submit(new CommandBody.ConfirmListener(report), TIMEOUT)
              .whenCompleteAsync(
                  (outcome, failure) -> sent(report, outcome, failure), deps.scheduler());
    }
  }

  private void sent(
      OffsiteMark report, @Nullable CommandOutcome outcome, @Nullable Throwable failure) {
    inFlight = false;
    if (outcome == null) {
      LOG.debug("cannot report what this listener holds; retrying", failure);
      return;
    }
    Rejection rejection = outcome.rejection();
    if (rejection != null) {
      LOG.warn("this node does not count as an off-site copy: {}", rejection.detail());
    }
    reported = report;
    reportedAt = deps.time().nanos();
    poll();
  }

  private OffsiteMark report(OffsiteState state) {
    ClusterFacts facts = deps.state().facts();
    ErasureState erasure = deps.state().erasure();
    SortedMap<Integer, String> held = erasure.needed();
    held.entrySet()
        .removeIf(
            secret -> !deps.secrets().has(secret.getKey(), facts.clusterId(), secret.getValue()));
    // A seal wipes the secrets from memory, but not from the disk.
    boolean sealed = deps.state().seal().inForce();
    OffsiteMark last = state.mark(copy);
    return new OffsiteMark(
        copy,
        "",
        facts.auditHead().sequence(),
        facts.appliedIndex(),
        null,
        sealed ? last.epochs() : List.copyOf(held.keySet()),
        sealed ? last.offer() : held.getOrDefault(erasure.epoch() + 1, ""));
  }
}
