// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import java.time.Duration;
import java.time.Instant;

/**
 * Decides what the loss of the site would cost. The CLI, the console and the check show this
 * verdict.
 *
 * @param epoch the cluster's current one
 * @param waivedVersions how many versions a waiver has made usable that no copy has confirmed
 */
public record SiteLoss(OffsiteState state, int epoch, int waivedVersions, Instant now) {
  /** A copy that has been silent for longer may be gone. */
  public static final Duration MAX_AGE = OffsiteState.HEARTBEAT.multipliedBy(6);

  public enum Kind {
    UNKNOWN,
    NONE,
    SOME
  }

  public record Verdict(Kind kind, String text) {}

  /** Of the versions that callers may have used. */
  public Verdict keys() {
    if (waivedVersions > 0) {
      return new Verdict(
          Kind.SOME, "versions that a waiver allowed would be LOST: " + waivedVersions);
    }
    return upTo(
        state.hasPolicy() ? state.backlog().released() : state.backlog().sequence(),
        "those added after record " + state.confirmedSequence() + " would be LOST");
  }

  /** Of the changes to keys, grants, credentials and seals. */
  public Verdict changes() {
    return upTo(state.backlog().sequence(), "some would be LOST");
  }

  /** Leaves out one kind of doubtful copy after the other, and stops when too few are left. */
  private Verdict upTo(long record, String ifBehind) {
    long needed = Math.max(1, record);
    if (state.confirmedSequence() < needed) {
      return new Verdict(Kind.SOME, ifBehind);
    }
    OffsiteState left = state.without(mark -> mark.archive().localDisk());
    if (left.confirmedSequence() < needed) {
      return new Verdict(
          Kind.UNKNOWN, "all LOST, unless the archive's local disk is in another site");
    }
    left =
        left.without(
            mark -> mark.confirmedAt() == null || now.isAfter(mark.confirmedAt().plus(MAX_AGE)));
    if (left.confirmedSequence() < needed) {
      return new Verdict(
          Kind.UNKNOWN, "unknown, because a copy has not confirmed for over a minute");
    }
    // The archive may already hold that epoch's secret, encrypted for other recovery keys.
    left = left.without(mark -> mark.isArchive() && !mark.epochs().contains(epoch));
    if (left.confirmedSequence() < needed) {
      return new Verdict(Kind.UNKNOWN, "unknown, until an archive has confirmed the new epoch");
    }
    left = left.without(mark -> mark.isArchive() && !mark.archive().baseChecked());
    return left.confirmedSequence() < needed
        ? new Verdict(
            Kind.UNKNOWN,
            "unknown, because no check of the base is on"
                + " record; upgrade the archiver, and finalize")
        : new Verdict(Kind.NONE, "none lost");
  }
}
