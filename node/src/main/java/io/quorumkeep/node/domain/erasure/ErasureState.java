// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.erasure;

import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The epochs of a cluster: which is current, how much material each holds, and the erasure in
 * progress.
 *
 * @param epoch under which new material is wrapped, from 1
 * @param secrets the fingerprints of the secrets of all epochs that are not erased; empty before
 *     the cluster began
 * @param materials of versions that are not destroyed, and DEKs of escrow copies, counted as they
 *     come and go, so that an erasure knows its end without looking at every row
 * @param destroyed versions destroyed and not yet covered by a certificate, by the epoch that was
 *     current then: a copy of their material may be in that epoch or in one before
 * @param run the erasure in progress, or null
 * @param certificates how many erasures were completed
 * @param lastErasedAt log time of the last, or null
 * @param unfinished keys that are destroyed while versions of them still have their material. The
 *     epoch does not turn before those have lost it, so that its certificate covers all of them
 */
public record ErasureState(
    int epoch,
    SortedMap<Integer, String> secrets,
    EpochCounts materials,
    EpochCounts destroyed,
    @Nullable ErasureRun run,
    long certificates,
    @Nullable Instant lastErasedAt,
    int unfinished) {
  /** The epoch of a new cluster. */
  public static final int FIRST_EPOCH = 1;

  public ErasureState {
    if (epoch < FIRST_EPOCH
        || certificates < 0
        || (certificates > 0) != (lastErasedAt != null)
        || unfinished < 0) {
      throw new IllegalArgumentException("invalid cluster epochs");
    }
  }

  /** Before the first key. */
  public static ErasureState start() {
    return new ErasureState(
        FIRST_EPOCH, new TreeMap<>(), EpochCounts.NONE, EpochCounts.NONE, null, 0, null, 0);
  }

  /** The state of a cluster that began with the secret of this fingerprint. */
  public ErasureState founded(String fingerprint) {
    SortedMap<Integer, String> first = new TreeMap<>();
    first.put(FIRST_EPOCH, fingerprint);
    return new ErasureState(
        epoch, first, materials, destroyed, run, certificates, lastErasedAt, unfinished);
  }

  /**
   * The state of a cluster that begins with this one, and with the secrets of these fingerprints.
   * An erasure that was in progress is not: the members who took part in it are others.
   */
  public ErasureState inherited(SortedMap<Integer, String> fingerprints) {
    return new ErasureState(
        epoch,
        new TreeMap<>(fingerprints),
        materials,
        destroyed,
        null,
        certificates,
        lastErasedAt,
        unfinished);
  }

  /** Materials that are yet to be moved to the current epoch. */
  public long remaining() {
    return materials.before(epoch);
  }

  /**
   * The fingerprints of the secrets that a member must have, by epoch: those that it needs to
   * serve, and the one on offer. Another secret of the same epoch is none of this cluster's.
   */
  public SortedMap<Integer, String> needed() {
    SortedMap<Integer, String> needed = new TreeMap<>(secrets);
    needed.keySet().removeIf(some -> some != epoch && !materials.byEpoch().containsKey(some));
    EpochOffer offer = run == null ? null : run.offer();
    if (run != null && offer != null) {
      needed.put(run.toEpoch(), offer.fingerprint());
    }
    return needed;
  }

  /**
   * Whether the secrets of all epochs before this may be forgotten: no material that lives is, or
   * will be, in them.
   */
  public boolean needsNothingBefore(int some) {
    boolean settled = run == null || run.phase() == ErasurePhase.PURGING;
    return settled && some <= epoch && remaining() == 0;
  }

  /**
   * The state after the material of one version changed.
   *
   * @param before null if there was no such version, or it had none
   * @param after null if it is destroyed
   */
  public ErasureState counting(@Nullable WrappedMaterial before, @Nullable WrappedMaterial after) {
    if (before == null && after == null) {
      return this;
    }
    if (before != null && after != null && before.epoch() == after.epoch()) {
      return this;
    }
    EpochCounts next = materials;
    if (before != null) {
      next = next.plus(before.epoch(), -1);
    }
    if (after != null) {
      next = next.plus(after.epoch(), 1);
    }
    EpochCounts gone = before != null && after == null ? destroyed.plus(epoch, 1) : destroyed;
    return new ErasureState(
        epoch, secrets, next, gone, run, certificates, lastErasedAt, unfinished);
  }

  /** The state after a version changed. A deleted escrow copy waits for an erasure too. */
  public ErasureState countingVersion(
      @Nullable KeyVersion before, KeyVersion after, KeyEvent cause) {
    ErasureState next =
        counting(before == null ? null : before.material(), after.material())
            .counting(before == null ? null : before.wrapped(true), after.wrapped(true));
    return cause instanceof KeyEvent.Recovered recovered && recovered.destroyed() != null
        ? next.withOneRecovered()
        : next;
  }

  /**
   * A backup recovers only a version that was destroyed in the current epoch. It is alive again, so
   * the next certificate must not count it.
   */
  private ErasureState withOneRecovered() {
    EpochCounts gone = destroyed.in(epoch) > 0 ? destroyed.plus(epoch, -1) : destroyed;
    return new ErasureState(
        epoch, secrets, materials, gone, run, certificates, lastErasedAt, unfinished);
  }

  /** The state after a key changed; {@code before} is null if there was none. */
  public ErasureState counting(@Nullable Key before, Key after) {
    int more = (after.isUnfinished() ? 1 : 0) - (before != null && before.isUnfinished() ? 1 : 0);
    return more == 0
        ? this
        : new ErasureState(
            epoch,
            secrets,
            materials,
            destroyed,
            run,
            certificates,
            lastErasedAt,
            unfinished + more);
  }

  ErasureState withRun(@Nullable ErasureRun next) {
    return new ErasureState(
        epoch, secrets, materials, destroyed, next, certificates, lastErasedAt, unfinished);
  }

  ErasureState withMaterials(EpochCounts next) {
    return new ErasureState(
        epoch, secrets, next, destroyed, run, certificates, lastErasedAt, unfinished);
  }
}
