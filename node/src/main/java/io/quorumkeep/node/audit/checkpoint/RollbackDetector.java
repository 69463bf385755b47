// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.checkpoint;

import io.quorumkeep.node.audit.witness.WitnessClient;
import io.quorumkeep.node.runtime.Problems;
import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.commit.AdmissionControl;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a rollback of the whole cluster, which no member can detect on its own. Each node asks
 * the witnesses at its start and once a minute. A cluster that was rolled back would release
 * revoked keys and repeat nonces, so it serves nobody. Nor does one that a restore has replaced.
 */
public final class RollbackDetector implements AdmissionControl {
  private static final Logger LOG = LoggerFactory.getLogger(RollbackDetector.class);
  private static final Duration AT_START = Duration.ofMillis(500);
  private static final Duration LATER = Duration.ofMinutes(1);
  private static final int CHECKS_BETWEEN_ROUNDS = (int) LATER.dividedBy(AT_START);

  private final List<WitnessSession> links;
  private final int needed;
  private final StateReader state;
  private final PollingLoop loop;
  private volatile boolean confirmed;
  private int pollsToSkip;
  private volatile @Nullable RequestFailure refusal;

  /**
   * Makes it; it asks nobody until it is started.
   *
   * @param needed so many witnesses must have answered before the node serves
   */
  public RollbackDetector(
      List<WitnessClient> witnesses, int needed, RowReader rows, Scheduler scheduler) {
    this.links =
        witnesses.stream()
            .map(each -> new WitnessSession(each, rows, scheduler, this::rolledBack))
            .toList();
    this.needed = Math.min(needed, links.size());
    this.state = new StateReader(rows);
    this.loop = new PollingLoop(scheduler, AT_START);
    this.confirmed = links.isEmpty();
    this.refusal = links.isEmpty() ? null : RequestFailure.WITNESS_NOT_HEARD;
  }

  /** Begins to ask. The checkpointer signs a checkpoint if there is none to ask with. */
  public void start(InternalCommands commands, AuditCheckpointer checkpointer) {
    if (!links.isEmpty()) {
      loop.start(() -> poll(commands, checkpointer));
    }
  }

  /**
   * Whether the node may do by itself what cannot be undone. That takes a witness that was heard,
   * even if none is needed to serve.
   */
  public AdmissionControl ownWork() {
    return and(() -> confirmed ? null : RequestFailure.WITNESS_NOT_HEARD);
  }

  public void stop() {
    loop.stop();
  }

  @Override
  public @Nullable RequestFailure check() {
    return refusal;
  }

  /** Why this node serves nobody; empty if it does. */
  public Optional<String> problem() {
    RequestFailure now = refusal;
    if (now == RequestFailure.CLUSTER_SET_BACK) {
      boolean replaced = links.stream().anyMatch(WitnessSession::isReplaced);
      return Optional.of(
          (replaced ? "the cluster has a successor: " : "the cluster was rolled back: ")
              + Problems.join(links.stream().map(WitnessSession::rolledBack)).orElse(""));
    }
    return now == null
        ? Optional.empty()
        : Optional.of(("this node is waiting for its witnesses. " + trouble().orElse("")).strip());
  }

  /** What went wrong with the last call to each witness; empty if nothing did. */
  public Optional<String> trouble() {
    return Problems.join(links.stream().map(WitnessSession::trouble));
  }

  /** How many witnesses failed at the last call. */
  public long failing() {
    return links.stream().filter(link -> link.trouble().isPresent()).count();
  }

  /** How many witnesses are configured. */
  public int count() {
    return links().size();
  }

  /** One sentence for each witness that failed at the last call, or has not responded yet. */
  public List<String> witnessProblems() {
    return links().stream()
        .map(link ->
            link.isHeard() || link.trouble().isPresent()
                ? link.trouble()
                : Optional.of("the witness " + link.key().name() + " has not responded yet"))
        .flatMap(Optional::stream)
        .toList();
  }

  List<WitnessSession> links() {
    return state.ancestors().isClone() ? List.of() : links;
  }

  /** A witness was further than expected. */
  void askSoon() {
    pollsToSkip = 0;
  }

  private void poll(InternalCommands commands, AuditCheckpointer checkpointer) {
    if (state.cluster().clusterId().isEmpty()
        || refusal == RequestFailure.CLUSTER_SET_BACK
        || pollsToSkip-- > 0) {
      return;
    }
    // They are the witnesses of its source.
    if (state.ancestors().isClone()) {
      refusal = null;
      confirmed = true;
      pollsToSkip = 0;
      return;
    }
    CompletableFuture<?>[] answers =
        links.stream()
            .map(link -> link.inquire(commands, checkpointer))
            .toArray(CompletableFuture<?>[]::new);
    loop.await(
        CompletableFuture.allOf(answers).thenRun(this::conclude),
        failure -> LOG.error("cannot compare the audit trail with the witnesses", failure));
  }

  private void rolledBack() {
    refusal = RequestFailure.CLUSTER_SET_BACK;
    LOG.error(
        "{}. This node refuses all requests: see docs/operations/checkpoints.md",
        problem().orElse(""));
  }

  private void conclude() {
    if (refusal != RequestFailure.CLUSTER_SET_BACK) {
      long heard = links.stream().filter(WitnessSession::isHeard).count();
      refusal = heard < needed ? RequestFailure.WITNESS_NOT_HEARD : null;
      confirmed = heard > 0;
      pollsToSkip = heard < Math.max(1, needed) ? 0 : CHECKS_BETWEEN_ROUNDS;
    }
  }
}
