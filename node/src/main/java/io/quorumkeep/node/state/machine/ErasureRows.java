// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.erasure.ErasureCertificate;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.domain.erasure.ErasureDecider;
import io.quorumkeep.node.domain.erasure.ErasureDecision;
import io.quorumkeep.node.domain.erasure.ErasureEvent;
import io.quorumkeep.node.domain.erasure.ErasureEvolution;
import io.quorumkeep.node.domain.erasure.ErasureRun;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.offsite.OffsiteErasure;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Applies the erasure steps of one log entry, and writes their state and certificates. */
final class ErasureRows {

  private final WorkingState state;
  private final EventRows events;
  private final KeyRows keys;
  private final OffsiteRows offsiteRows;
  private final LogPosition position;
  private final Instant now;
  private final List<ErasureCertificate> certificates = new ArrayList<>();
  private final ErasureState erasureBefore;

  ErasureRows(
      WorkingState state,
      EventRows events,
      KeyRows keys,
      OffsiteRows offsiteRows,
      LogPosition position,
      Instant now) {
    this.state = state;
    this.events = events;
    this.keys = keys;
    this.offsiteRows = offsiteRows;
    this.position = position;
    this.now = now;
    this.erasureBefore = state.erasure();
  }

  /** The versions as they are now, for one step of an erasure. */
  ErasureStepVersions versionsFor(ErasureCommand step) {
    ErasureStepVersions seen = new ErasureStepVersions(state);
    seen.readAhead(step);
    return seen;
  }

  /** Decides a step of an erasure. */
  ErasureDecision decide(ErasureCommand step, Principal principal, ErasureStepVersions seen) {
    ErasureRun run = state.erasure().run();
    if (step instanceof ErasureCommand.TurnEpoch && run != null && !offsite().mayTurn(run)) {
      return new ErasureDecision.Rejected(ErasureDecider.NOT_NOW);
    }
    return ErasureDecider.decide(state.erasure(), step, seen, here(principal));
  }

  /** Folds the events of one step of an erasure, whose audit record has {@code sequence}. */
  void evolve(long sequence, List<ErasureEvent> happened, ErasureStepVersions seen) {
    int ordinal = 0;
    for (ErasureEvent event : offsite().withArchives(happened)) {
      state.put(ErasureEvolution.evolve(state.erasure(), event, seen));
      if (event instanceof ErasureEvent.Rewrapped rewrapped) {
        rewrapped.materials().forEach(moved -> move(moved, seen));
      } else if (event instanceof ErasureEvent.Turned) {
        state.put(state.offsite().withRecoveryKeys(state.offsite().recoveryKeys().inNewEpoch()));
      } else if (event instanceof ErasureEvent.Erased erased) {
        certificates.add(erased.certificate());
        offsiteRows.erased(erased.certificate().epoch());
      }
      events.add(sequence, ordinal++, event);
    }
  }

  /** An erasure in progress does not wait for a member that has left. */
  void left(long sequence, String member, Principal principal) {
    evolve(
        sequence,
        ErasureDecider.left(state.erasure(), member, here(principal)),
        new ErasureStepVersions(state));
  }

  /** Completes an erasure that waited only for backup archives, if none holds it back any more. */
  void archivesChanged(long sequence, Principal principal) {
    evolve(
        sequence,
        ErasureDecider.completion(state.erasure(), here(principal)),
        new ErasureStepVersions(state));
  }

  private ErasureDecider.Position here(Principal principal) {
    return new ErasureDecider.Position(now, position.index(), principal, state.featureLevel());
  }

  private OffsiteErasure offsite() {
    return new OffsiteErasure(state.offsite(), now);
  }

  private void move(ErasureEvent.Moved moved, ErasureStepVersions seen) {
    VersionId id = new VersionId(moved.name(), moved.version());
    KeyVersion version =
        Objects.requireNonNull(seen.version(id)).rewrapped(moved.escrow(), moved.material());
    seen.put(id, version);
    keys.rewrapped(id, version);
  }

  /**
   * Begins the first epoch.
   *
   * @param sequence of the audit record, which has one event before this
   */
  void bootstrap(long sequence, String fingerprint) {
    ErasureEvent founded = new ErasureEvent.Founded(now, fingerprint);
    state.put(ErasureEvolution.evolve(state.erasure(), founded, (name, version, escrow) -> null));
    events.add(sequence, 1, founded);
  }

  void write(KeyValueStore.Batch batch) {
    if (!state.erasure().equals(erasureBefore)) {
      batch.put(Table.ERASURE, RowKeys.single(), StorageCodec.ERASURE.encode(state.erasure()));
    }
    for (ErasureCertificate certificate : certificates) {
      batch.put(
          Table.CERTIFICATES,
          RowKeys.sequence(certificate.number()),
          StorageCodec.CERTIFICATE.encode(certificate));
    }
  }
}
