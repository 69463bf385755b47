// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.checkpoint.CheckpointKey;
import io.quorumkeep.node.domain.credential.CredentialKey;
import io.quorumkeep.node.domain.credential.TokenCommand;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.offsite.OffsiteMark;
import io.quorumkeep.node.domain.offsite.OffsiteRule;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.offsite.RecoveryKeys;
import io.quorumkeep.node.domain.offsite.UsedArchives;
import io.quorumkeep.node.domain.offsite.WaitingVersion;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tracks what one log entry leaves for the off-site copies to confirm, and what it releases. */
final class OffsiteRows {
  private static final Detail PASSED = new Detail("outcome", "PASSED");
  private static final Detail FAILED = new Detail("outcome", "FAILED");

  private final WorkingState state;
  private final long index;
  private final Instant now;
  private final OffsiteState before;
  private final List<WaitingVersion> added = new ArrayList<>();
  private final List<WaitingVersion> released = new ArrayList<>();
  private boolean changed;

  OffsiteRows(WorkingState state, long index, Instant now) {
    this.index = index;
    this.state = state;
    this.now = now;
    this.before = state.offsite();
  }

  OffsiteRule rule() {
    return new OffsiteRule(state.offsite(), state.waiting(), now);
  }

  /** Asks the copies to confirm this entry without delay. */
  void changed() {
    changed = true;
  }

  /** Makes new material wait. The cluster's own keys protect no data, and must not stop. */
  void arrived(long sequence, KeyEvent event, @Nullable Key keyBefore) {
    int level = state.featureLevel();
    if (state.offsite().hasPolicy()
        && event.material() != null
        && !CheckpointKey.isOne(event.name(), level)
        && !CredentialKey.isIt(event.name(), state.key(event.name()), level)) {
      int previous = keyBefore == null ? 0 : keyBefore.currentVersion();
      WaitingVersion version =
          new WaitingVersion(event.name(), event.version(), sequence, previous, now);
      state.waiting().add(version);
      added.add(version);
    }
  }

  /** Notes an accepted request. Those with events need no case here. */
  void accepted(ParsedRequest request) {
    if (!Feature.OFFSITE_POLICY.isEnabledAt(state.featureLevel())) {
      return;
    }
    switch (request.subject().permission()) {
      case CREATE_BACKUP -> state.put(state.offsite().backedUp(now));
      case RECORD_DRILL -> drilled(request.subject().details());
      case LOG_IN ->
          changed |=
              request.change() instanceof ParsedRequest.ChangeToken token
                  && token.command() instanceof TokenCommand.Revoke;
      case SEAL, LIFT_SEAL, UNSEAL, REVOKE_CREDENTIAL, ACCEPT_LOSS, SET_OFFSITE_POLICY -> changed();
      default -> {}
    }
  }

  private void drilled(List<Detail> details) {
    if (details.contains(PASSED)) {
      state.put(state.offsite().drilled(now));
    }
    List<String> damaged =
        details.stream()
            .filter(detail -> detail.name().equals("damaged_archive_id"))
            .map(Detail::value)
            .toList();
    for (String archiveId : damaged) {
      if (Feature.CHECKED_BASES.isEnabledAt(state.featureLevel())) {
        state.put(state.offsite().mayBeRolledBack(archiveId, index));
      }
      state.put(state.offsite().damaged(archiveId, index));
      changed();
    }
    if (details.contains(FAILED)) {
      note(state.offsite().used().withFailedDrill(damaged));
    }
  }

  /** These archives must not be taken for new if they register again. */
  void forgotten(List<OffsiteMark> archives) {
    note(state.offsite().used().withForgotten(archives));
  }

  private void note(UsedArchives next) {
    if (Feature.CHECKED_BASES.isEnabledAt(state.featureLevel())) {
      state.put(state.offsite().withUsed(next));
    }
  }

  /** Drops the forgotten archives that the certificate for this epoch has named. */
  void erased(int epoch) {
    // An archive that was forgotten at level 16 has not been noted as used yet.
    forgotten(state.offsite().forgotten());
    state.put(state.offsite().withoutForgotten(mark -> mark.mayHoldEpochBefore(epoch + 1)));
  }

  /** A change wakes the followers, which may have to take a new base. */
  void configured(RecoveryKeys next) {
    RecoveryKeys known = state.offsite().recoveryKeys();
    changed |=
        !next.ofAnyMember().equals(known.ofAnyMember())
            || !next.ofAllMembers().equals(known.ofAllMembers());
    state.put(state.offsite().configured(next, index, now));
    changed |= !state.offsite().recoveryKeys().reused().equals(known.reused());
  }

  /** Takes the next state, and releases the versions that it no longer holds back. */
  void put(OffsiteState next) {
    state.put(next);
    release(next.hasPolicy() ? next.confirmedSequence() : Long.MAX_VALUE);
  }

  void confirm(OffsiteMark report) {
    put(state.offsite().confirmed(report, state.erasure(), now));
  }

  /** A listener that has left, or now shares a site with a voter, no longer counts. */
  void membersChanged() {
    state.put(
        state
            .offsite()
            .without(mark ->
                !mark.isArchive()
                    && OffsiteRule.whyNotOffsite(mark.copy(), state.membership()).isPresent()));
  }

  /** Whatever a restore found has survived, though its confirmation may not have. */
  void restored(long sequence) {
    release(Long.MAX_VALUE);
    state.put(state.offsite().inherited(sequence));
  }

  private void release(long upTo) {
    List<WaitingVersion> versions = state.waiting().release(upTo);
    if (!versions.isEmpty()) {
      released.addAll(versions);
      state.put(state.offsite().released(versions.get(versions.size() - 1).sequence()));
    }
  }

  void write(KeyValueStore.Batch batch, ClusterFacts facts, boolean hasEvents) {
    if ((changed || hasEvents) && state.offsite().isInUse()) {
      state.put(state.offsite().changed(facts.auditHead().sequence(), facts.appliedIndex(), now));
    }
    for (WaitingVersion version : added) {
      batch.put(
          Table.CLUSTER,
          RowKeys.waitingVersion(version.sequence()),
          StorageCodec.WAITING_VERSION.encode(version));
    }
    for (WaitingVersion version : released) {
      batch.delete(Table.CLUSTER, RowKeys.waitingVersion(version.sequence()));
    }
    if (!state.offsite().equals(before)) {
      batch.put(Table.CLUSTER, RowKeys.offsite(), StorageCodec.OFFSITE.encode(state.offsite()));
    }
  }
}
