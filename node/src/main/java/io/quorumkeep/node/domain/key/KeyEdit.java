// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.node.domain.Label;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * New values for attributes of a key; null leaves one as it is.
 *
 * @param activation for a PRE_ACTIVE key only
 */
public record KeyEdit(
    @Nullable UsagePeriods usagePeriods,
    @Nullable List<Label> labels,
    @Nullable String owner,
    @Nullable String description,
    @Nullable Boolean deletable,
    @Nullable Boolean exportable,
    @Nullable Boolean mirrored,
    @Nullable RotationPolicy rotation,
    @Nullable UsageBudget budget,
    @Nullable VersionLimits versionLimits,
    @Nullable Boolean compactCiphertexts,
    @Nullable Activation activation,
    @Nullable String managedBy) {
  /** Changes nothing. */
  public static final KeyEdit NOTHING =
      new KeyEdit(null, null, null, null, null, null, null, null, null);

  /**
   * When a PRE_ACTIVE key is to become ACTIVE by itself.
   *
   * @param at a time that is over stands for at once; null for never, only when it is asked for
   */
  public record Activation(@Nullable Instant at) {}

  public KeyEdit {
    labels = labels == null ? null : List.copyOf(labels);
  }

  /** An edit that leaves version limits, ciphertexts and the planned activation as they are. */
  public KeyEdit(
      @Nullable UsagePeriods usagePeriods,
      @Nullable List<Label> labels,
      @Nullable String owner,
      @Nullable String description,
      @Nullable Boolean deletable,
      @Nullable Boolean exportable,
      @Nullable Boolean mirrored,
      @Nullable RotationPolicy rotation,
      @Nullable UsageBudget budget) {
    this(
        usagePeriods,
        labels,
        owner,
        description,
        deletable,
        exportable,
        mirrored,
        rotation,
        budget,
        null,
        null,
        null,
        null);
  }

  /** This, and new version limits or another ciphertext form. */
  public KeyEdit with(@Nullable VersionLimits limits, @Nullable Boolean compact) {
    return new KeyEdit(
        usagePeriods,
        labels,
        owner,
        description,
        deletable,
        exportable,
        mirrored,
        rotation,
        budget,
        limits,
        compact,
        activation,
        managedBy);
  }

  /** This, and the planned activation is moved, or taken back with null. */
  public KeyEdit withActivation(@Nullable Instant at) {
    return new KeyEdit(
        usagePeriods,
        labels,
        owner,
        description,
        deletable,
        exportable,
        mirrored,
        rotation,
        budget,
        versionLimits,
        compactCiphertexts,
        new Activation(at),
        managedBy);
  }

  /** This, and another manager. */
  public KeyEdit withManager(@Nullable String manager) {
    return new KeyEdit(
        usagePeriods,
        labels,
        owner,
        description,
        deletable,
        exportable,
        mirrored,
        rotation,
        budget,
        versionLimits,
        compactCiphertexts,
        activation,
        manager);
  }

  KeyAttributes appliedTo(KeyAttributes before) {
    return new KeyAttributes(
        orElse(usagePeriods, before.usagePeriods()),
        orElse(labels, before.labels()),
        orElse(owner, before.owner()),
        orElse(description, before.description()),
        orElse(deletable, before.deletable()),
        orElse(exportable, before.exportable()),
        orElse(mirrored, before.mirrored()),
        orElse(rotation, before.rotation()),
        orElse(budget, before.budget()),
        orElse(versionLimits, before.versionLimits()),
        orElse(compactCiphertexts, before.compactCiphertexts()),
        before.importTarget(),
        orElse(managedBy, before.managedBy()));
  }

  private static <T> T orElse(@Nullable T edited, T before) {
    return edited == null ? before : edited;
  }
}
