// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

/**
 * Mistakes that can be built into the wiring of a simulated node, to prove that the simulation
 * finds them. Production code has no switch for any of these: they are made by wrapping it.
 */
enum SeededBug {
  NONE,
  /** The leader applies and answers as soon as an entry is in its own log. */
  ANSWER_BEFORE_COMMIT,
  /** The log says "never appended" of an entry that is committed later. */
  FALSE_REFUSAL,
  /** Results of requests are not in what a restarted node finds. */
  DEDUP_LOST_AT_RESTART,
  /**
   * A restarted node does not know which batches it applied, so one that comes again acts again.
   */
  BATCH_ACTS_TWICE,
  /** A restarted node applies again what its store holds. */
  REAPPLY_AFTER_RESTART,
  /** A restarted node believes to have applied what its store lost. */
  APPLIED_INDEX_AHEAD_OF_STORE,
  /** A snapshot claims entries that it does not hold. */
  SNAPSHOT_WITHOUT_LAST_ENTRIES,
  /** Rights are looked up where a request arrives, and believed from then on. */
  AUTHORISATION_AT_EDGE,
  /** Where a request arrives, released replies are remembered and given again. */
  RETRIED_USE_NOT_JUDGED,
  /** Nodes evaluate by their own clocks. */
  WALL_CLOCK_IN_APPLY,
  /** A leader gives entries the time of its own clock and asks nobody. */
  TIME_NOT_AGREED,
  /** A rotation gets whatever number is next, not the one its material is bound to. */
  MATERIAL_BOUND_TO_OTHER_VERSION,
  /** A restarted process draws the same random bytes again. */
  ENTROPY_REPEATS,
  /** Reads are answered from wherever the node is. */
  READ_WITHOUT_BARRIER,
  /** The publisher goes on from what it remembers, not from what the topic holds. */
  PUBLISHER_TRUSTS_ITS_MEMORY,
  /** The publisher takes an append whose outcome is unknown for done. */
  PUBLISHER_IGNORES_FAILURES,
  /** The topic takes records of a writer that another one has replaced. */
  TOPIC_WITHOUT_FENCE,
  /** Where a request arrives, its operations are counted, and the log is told of one only. */
  BUDGET_COUNTED_AT_EDGE,
  /** Counts of operations are kept in memory only. */
  USES_NOT_STORED,
  /** Uses that have no row yet are forgotten in a crash. */
  RECENT_USES_LOST_IN_CRASH,
  /** The row of a use count does not know what it counted, so a restarted node counts it again. */
  USES_COUNTED_TWICE,
  /** Nodes delete audit records that are not published yet. */
  RETENTION_PAST_CURSOR,
  /** One node does not store counts of operations. */
  USES_NOT_STORED_ON_ONE_NODE,
  /** A rotation that is due is done for every leader that asks for it. */
  ROTATION_TWICE,
  /** The row of a destroyed version stays as it was. */
  DESTROYED_MATERIAL_KEPT,
  /** Whoever approves of a proposal of their own counts as somebody else. */
  PROPOSER_APPROVES,
  /** A proposal lives as long as any may, whatever was asked for. */
  EXPIRED_PROPOSAL_USABLE,
  /** It is not stored that a proposal was carried out. */
  PROPOSAL_NOT_CONSUMED,
  /** A destruction that was cancelled stays in the index of deadlines. */
  CANCELLED_DESTRUCTION_STAYS_DUE,
  /** A process that was started again does not look for what is due. */
  DUE_FORGOTTEN_AFTER_RESTART,
  /** A node takes any secret that it finds in its epoch file for that of its cluster. */
  LEFT_OVER_SECRET_USED,
  /** A node says that it holds the next epoch's secret, and has not stored it. */
  EPOCH_SECRET_IN_MEMORY_ONLY,
  /** A node forgets the secret of the old epoch, but not on its disk. */
  OLD_EPOCH_STAYS_ON_DISK,
  /** A leader whose entries get nowhere stays the leader. */
  USELESS_LEADER_STAYS,
  /** A node attests to an erasure with all its snapshots of before. */
  ATTESTED_WITH_OLD_SNAPSHOTS,
  /** An erasure gives versions the material of each other. */
  REWRAPPED_BLOBS_SWAPPED,
  /** Escrow copies never reach the archive, though the records say so. */
  IMAGE_NOT_STORED,
  /** The policy of a namespace is not stored. */
  POLICY_NOT_STORED,
  /** A node says that it is sealed before it has applied the order. */
  SEAL_CONFIRMED_EARLY,
  /** A node that starts again begins to count the uses of the day again. */
  DAILY_USES_LOST_AT_RESTART,
  /** The count of a grant stays in the store when the grant is revoked. */
  DAILY_USES_OUTLIVE_GRANT,
  /** The log does not notice that a node compared associated data with old grants. */
  FIELDS_OF_OLD_GRANTS_TRUSTED,
  /** Only the node that takes a request asks whether its credential or token still holds. */
  LOGIN_JUDGED_AT_EDGE,
  /** A node refuses a secret or a token that it has not heard of yet. */
  LOGIN_REFUSED_WITHOUT_CATCHING_UP,
  /** A node confirms whatever fingerprint it is asked about. */
  FINGERPRINT_ECHOED,
  /** The leader publishes records that no other voter has computed. */
  PUBLISHED_UNCONFIRMED,
  /** Nothing checks the rows in the background. */
  ROWS_NOT_SCRUBBED,
  /** A node takes snapshots of unchecked and unconfirmed rows. */
  SNAPSHOT_NOT_CHECKED,
  /** A fenced node discards its data whatever its peers respond. */
  HEALED_WITHOUT_MAJORITY,
  /** A ciphertext, signature or MAC is always checked with the current version of its key. */
  PROCESSED_WITH_CURRENT_VERSION,
  /** A new key gets none of the traits that were asked for. */
  TRAITS_DROPPED,
  /** A node confirms every lease that it is asked about. */
  LEASES_ALWAYS_CONFIRMED,
  /** A dry run checks only the fields of a change. */
  DRY_RUN_IGNORES_STATE,
  /** A deleted alias stays in the store. */
  ALIAS_NOT_DELETED,
  /** The declaration of a namespace is not stored. */
  NAMESPACE_NOT_STORED,
  /** The index of attributes is not stored, so two versions can get the same Name. */
  NAMES_NOT_INDEXED,
  /** The records that are to be kept forever are not. */
  EVIDENCE_NOT_KEPT,
  /** Invitations and removals of members are not stored. */
  MEMBERS_NOT_STORED,
  /** A node announces a feature level that its build does not support. */
  UNSUPPORTED_LEVEL_ANNOUNCED,
  /** A node reports a new root key, and keeps the old one. */
  ROOT_KEY_NOT_REPLACED,
  /** The previous secret of a credential stays valid, though no overlap was asked for. */
  OLD_SECRET_OUTLIVES_ROTATION,
  /** A restore is not given the audit records that followed its backup. */
  RESTORE_WITHOUT_TRAIL;

  /** The run that exposes this bug, whatever the seed. */
  Aim aim() {
    return switch (this) {
      case NONE -> throw new IllegalStateException("no run aims at the absence of a bug");
      case ANSWER_BEFORE_COMMIT -> Aim.LOST_ENTRY;
      case FALSE_REFUSAL -> Aim.SHORT_TIMEOUTS;
      case DEDUP_LOST_AT_RESTART,
          REAPPLY_AFTER_RESTART,
          RECENT_USES_LOST_IN_CRASH,
          USES_COUNTED_TWICE,
          DAILY_USES_LOST_AT_RESTART ->
          Aim.RESTART;
      case BATCH_ACTS_TWICE -> Aim.REPEATED_BATCHES;
      case APPLIED_INDEX_AHEAD_OF_STORE -> Aim.POWER_CUT;
      case SNAPSHOT_WITHOUT_LAST_ENTRIES -> Aim.SNAPSHOT;
      case AUTHORISATION_AT_EDGE, RETRIED_USE_NOT_JUDGED -> Aim.REVOCATION;
      case WALL_CLOCK_IN_APPLY, TIME_NOT_AGREED -> Aim.WRONG_CLOCK;
      case MATERIAL_BOUND_TO_OTHER_VERSION -> Aim.RACING_ROTATIONS;
      case ENTROPY_REPEATS -> Aim.KEYS_AFTER_RESTARTS;
      case READ_WITHOUT_BARRIER, FIELDS_OF_OLD_GRANTS_TRUSTED -> Aim.STALE_NODE;
      case PUBLISHER_TRUSTS_ITS_MEMORY, PUBLISHER_IGNORES_FAILURES, TOPIC_WITHOUT_FENCE ->
          Aim.UNCERTAIN_TOPIC;
      case BUDGET_COUNTED_AT_EDGE, USES_NOT_STORED, USES_NOT_STORED_ON_ONE_NODE -> Aim.BUDGET;
      case RETENTION_PAST_CURSOR -> Aim.TOPIC_OUTAGE;
      case ROTATION_TWICE -> Aim.ROTATION_AT_FAILOVER;
      case DESTROYED_MATERIAL_KEPT,
          PROPOSER_APPROVES,
          EXPIRED_PROPOSAL_USABLE,
          PROPOSAL_NOT_CONSUMED ->
          Aim.DESTRUCTION;
      case CANCELLED_DESTRUCTION_STAYS_DUE -> Aim.KEY_CHANGES;
      case DUE_FORGOTTEN_AFTER_RESTART -> Aim.DEADLINES;
      case LEFT_OVER_SECRET_USED -> Aim.LEFT_OVER_SECRET;
      case EPOCH_SECRET_IN_MEMORY_ONLY,
          OLD_EPOCH_STAYS_ON_DISK,
          ATTESTED_WITH_OLD_SNAPSHOTS,
          REWRAPPED_BLOBS_SWAPPED ->
          Aim.ERASURE;
      case USELESS_LEADER_STAYS -> Aim.STALLED_LEADER;
      case IMAGE_NOT_STORED -> Aim.ESCROW;
      case POLICY_NOT_STORED -> Aim.POLICY;
      case SEAL_CONFIRMED_EARLY -> Aim.SEAL;
      case DAILY_USES_OUTLIVE_GRANT -> Aim.CONDITIONS;
      case LOGIN_JUDGED_AT_EDGE, LOGIN_REFUSED_WITHOUT_CATCHING_UP, OLD_SECRET_OUTLIVES_ROTATION ->
          Aim.LOGINS;
      case FINGERPRINT_ECHOED, PUBLISHED_UNCONFIRMED -> Aim.MISJUDGED_USE;
      case ROWS_NOT_SCRUBBED -> Aim.CHANGED_ROW_AT_REST;
      case SNAPSHOT_NOT_CHECKED -> Aim.CHANGED_ROW_IN_SNAPSHOT;
      case HEALED_WITHOUT_MAJORITY -> Aim.DAMAGED_DISK;
      case PROCESSED_WITH_CURRENT_VERSION -> Aim.ENCRYPTION;
      case TRAITS_DROPPED -> Aim.KINDS_OF_KEYS;
      case LEASES_ALWAYS_CONFIRMED -> Aim.LEASES;
      case DRY_RUN_IGNORES_STATE -> Aim.DRY_RUN;
      case ALIAS_NOT_DELETED, NAMESPACE_NOT_STORED, NAMES_NOT_INDEXED -> Aim.CATALOG;
      case EVIDENCE_NOT_KEPT -> Aim.EVIDENCE;
      case MEMBERS_NOT_STORED, ROOT_KEY_NOT_REPLACED -> Aim.MEMBERS;
      case UNSUPPORTED_LEVEL_ANNOUNCED -> Aim.UPGRADE;
      case RESTORE_WITHOUT_TRAIL -> Aim.RESTRICTIONS_AFTER_BACKUP;
    };
  }
}
