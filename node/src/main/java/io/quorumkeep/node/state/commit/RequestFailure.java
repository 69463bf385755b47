// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

/**
 * Why a request got no decision. With the reasons of a rejection these are the catalog that
 * programs branch on (docs/reference/errors.md).
 */
public enum RequestFailure {
  /** No leader took the request in time. It had no effect and will have none. */
  NO_LEADER(false),
  /**
   * This node has as much in hand as it may, at all or of this caller. It had no effect: try again
   * after a pause.
   */
  OVERLOADED(false),
  /** The request is larger than a log entry may be. It had no effect. */
  MESSAGE_TOO_LARGE(false),
  /** The leader does not know what is asked, as one of an earlier version. It had no effect. */
  REFUSED_BY_LEADER(false),
  /**
   * As many audit records wait for the audit topic as may. Nothing is released until it takes them.
   */
  AUDIT_OUTBOX_FULL(false),
  /** This node has no epoch secret yet, so it cannot open key material. */
  SEALED(false),
  /** This node is configured with a retired key, and encrypts no secret for it. */
  RETIRED_KEY_CONFIGURED(false),
  /** Too few witnesses have told this node yet that the cluster was not rolled back. */
  WITNESS_NOT_HEARD(false),

  /** A witness holds a checkpoint of audit records that the cluster does not have. */
  CLUSTER_SET_BACK(false),

  /** The members have not bootstrapped a cluster yet, or refuse to. It had no effect. */
  CLUSTER_NOT_FORMED(false),

  /** The node is stopping. */
  SHUTTING_DOWN(false),
  /** The request may take effect or not: ask again under the same request_id. */
  OUTCOME_UNKNOWN(true),
  /** Rotations of the key or new grants came first, repeatedly. It had no effect. */
  TOO_MUCH_CONTENTION(false),
  /**
   * The release was decided and recorded, but this node's copy of the material does not open, so
   * nothing left the node.
   */
  MATERIAL_UNREADABLE(false),
  /** This node knows no recovery recipient to seal an escrow copy to. It had no effect. */
  ARCHIVE_NOT_CONFIGURED(false),
  /** Time ran out while escrow copies were made that must be there first. Those made stay. */
  IMAGES_INCOMPLETE(false);

  private final boolean outcomeUnknown;

  RequestFailure(boolean outcomeUnknown) {
    this.outcomeUnknown = outcomeUnknown;
  }

  /** Whether the request may take effect all the same. */
  public boolean outcomeUnknown() {
    return outcomeUnknown;
  }
}
