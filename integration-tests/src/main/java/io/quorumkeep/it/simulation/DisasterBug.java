// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

/** Bugs that the {@link DisasterSimulation} must find. */
enum DisasterBug {
  NONE,
  /** Versions are used without waiting for the archive. */
  RULE_NOT_ENFORCED,
  /** The follower confirms what the cluster has, and not what it has stored. */
  CONFIRMED_BEFORE_STORED,
  /** A restriction that timed out is reported as off-site. */
  PENDING_REPORTED_AS_CONFIRMED,
  /** The restore stops one segment early. */
  LAST_SEGMENT_IGNORED,
  /** The secret of a new epoch never reaches the archive. */
  EPOCH_SECRET_NOT_STORED,
  /** The bucket keeps a noncurrent version of the keys that an erasure destroys. */
  DESTROYED_KEYS_KEPT,
  /** The follower does not say which base it has, so a failed drill has no lasting effect. */
  BASE_NOT_REPORTED,
  /**
   * The follower says that the configured recovery keys open the archive, and takes no new base.
   */
  RECOVERY_KEYS_ASSUMED
}
