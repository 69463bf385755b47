// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.lifecycle;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.key.EscrowCopy;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyDeadline;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.ScheduledActionDecider;
import io.quorumkeep.node.domain.key.ScheduledActionKind;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.commit.AdmissionControl;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns due dates into commands, on the leader: activations, rotations, warnings, deactivations and
 * destructions. It reads the index of deadlines up to now and nothing else, so that a million keys
 * of which none is due cost one look a second.
 *
 * <p>Nothing rests on it being in time: whether a key may be used is evaluated by log time when it
 * is used. Two leaders that ask for the same get it once.
 */
public final class KeyLifecycleScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(KeyLifecycleScheduler.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Few enough that requests go on beside ten thousand rotations. */
  private static final int AT_ONCE = 64;

  private final PollingLoop loop;
  private final TimeSource time;
  private final InternalCommands commands;
  private final KeyMaterialService materials;
  private final StateReader state;
  private final ScheduledEscrow images;
  private final AdmissionControl admission;
  private @Nullable KeyDeadline last;

  /**
   * What it works with.
   *
   * @param images makes those that deactivations need
   * @param admission asked at each look: a rolled-back cluster would carry out cancelled plans
   */
  public record Ports(
      Scheduler scheduler, TimeSource time, ScheduledEscrow images, AdmissionControl admission) {}

  /** Makes it; it does nothing until it is started. */
  public KeyLifecycleScheduler(
      Ports ports, InternalCommands commands, KeyMaterialService materials, StateReader state) {
    this.loop = new PollingLoop(ports.scheduler(), INTERVAL);
    this.time = ports.time();
    this.commands = commands;
    this.materials = materials;
    this.state = state;
    this.images = ports.images();
    this.admission = ports.admission();
  }

  public void start(ReplicatedLog log) {
    loop.startLater(() -> poll(log));
  }

  public void stop() {
    loop.stop();
  }

  private void poll(ReplicatedLog log) {
    try {
      if (log.status().isLeader() && !materials.isSealed() && admission.check() == null) {
        workOff();
        return;
      }
    } catch (RuntimeException e) {
      LOG.error("cannot process scheduled actions; retrying", e);
    }
    last = null;
  }

  private void workOff() {
    Instant logTime = state.cluster().logTime();
    Instant now = time.now();
    List<KeyDeadline> due = state.dueAt(now.isAfter(logTime) ? now : logTime, last, AT_ONCE);
    CompletableFuture<?>[] asked = due.stream().map(this::ask).toArray(CompletableFuture<?>[]::new);
    // One that cannot be carried out now must not keep the others waiting: the next look goes on
    // behind it, and from the beginning when all were seen.
    boolean more = due.size() == AT_ONCE;
    last = more ? due.get(due.size() - 1) : null;
    if (!due.isEmpty()) {
      loop.await(
          CompletableFuture.allOf(asked),
          failure -> LOG.warn("a scheduled action failed and will be retried", failure));
    }
    if (more) {
      loop.hurry();
    }
  }

  private CompletableFuture<?> ask(KeyDeadline deadline) {
    return switch (deadline.kind()) {
      case ROTATE -> rotate(deadline);
      case DEACTIVATE -> deactivate(deadline);
      case ACTIVATE, WARN, DESTROY -> submit(deadline, null);
    };
  }

  private CompletableFuture<?> rotate(KeyDeadline deadline) {
    Key key = state.key(deadline.key());
    if (key == null) {
      return CompletableFuture.completedFuture(null);
    }
    int next = state.nextVersion(key);
    WrappedMaterial material = materials.generateNext(key, next);
    return submit(
        deadline.key(),
        new ScheduledActionDecider.Due(ScheduledActionKind.ROTATE, 0, next, material));
  }

  /** Without an escrow copy that is needed it would be refused, so it is not asked for. */
  private CompletableFuture<?> deactivate(KeyDeadline deadline) {
    Key key = state.key(deadline.key());
    KeyVersion version = state.version(deadline.key(), deadline.version());
    if (key == null || version == null || !ScheduledActionDecider.needsEscrowCopy(key, version)) {
      return submit(deadline, null);
    }
    return images
        .of(new KeyVersionName(deadline.key(), deadline.version()))
        .thenCompose(image ->
            image == null
                ? CompletableFuture.completedFuture(null)
                : submit(deadline, image).thenApply(outcome -> null));
  }

  private CompletableFuture<CommandOutcome> submit(
      KeyDeadline deadline, @Nullable EscrowCopy image) {
    return submit(
        deadline.key(),
        new ScheduledActionDecider.Due(deadline.kind(), deadline.version(), 0, null, image));
  }

  private CompletableFuture<CommandOutcome> submit(KeyName key, ScheduledActionDecider.Due due) {
    // An escrow copy takes time, so the look may be long ago.
    RequestFailure refusal = admission.check();
    return refusal != null
        ? CompletableFuture.failedFuture(new RequestFailedException(refusal))
        : commands.submit(new CommandBody.Due(key, due), TIMEOUT);
  }
}
