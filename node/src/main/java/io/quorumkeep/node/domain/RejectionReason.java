// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

/**
 * Why a request was rejected. A closed catalog: programs branch on these names, so one that was
 * released keeps its meaning. docs/reference/errors.md explains each.
 */
public enum RejectionReason {
  /** No grant allows it, or one denies it. Decided before the resource is looked at. */
  PERMISSION_DENIED,
  KEY_NOT_FOUND,
  KEY_ALREADY_EXISTS,
  KEY_VERSION_NOT_FOUND,
  /** The key or version is in a state that does not allow it. */
  KEY_STATE_FORBIDS,
  /** The key was changed since the caller saw it. */
  ETAG_MISMATCH,
  /** Log time is before the activation or past the end of the period that allows it. */
  OUTSIDE_CRYPTOPERIOD,
  /** Another version in the namespace has the value of the attribute Name. */
  NAME_TAKEN,
  ALIAS_NOT_FOUND,
  ALIAS_ALREADY_EXISTS,
  /** The namespace holds as many aliases as it may. */
  TOO_MANY_ALIASES,
  GRANT_NOT_FOUND,
  GRANT_ALREADY_EXISTS,
  /** The cluster holds as many grants as it may. */
  TOO_MANY_GRANTS,
  ROLE_NOT_FOUND,
  ROLE_ALREADY_EXISTS,
  /** A grant names the role, and does not allow this change. */
  ROLE_IN_USE,
  /** The cluster holds as many custom roles as it may. */
  TOO_MANY_ROLES,
  /** Without it nobody could repair the grants any more, neither alone nor with others. */
  LAST_ADMINISTRATOR,
  /** The namespace has as many keys as its policy allows. */
  TOO_MANY_KEYS,
  /** The key has as many versions as it may. */
  TOO_MANY_VERSIONS,
  /** The request id was used with another request. */
  REQUEST_ID_REUSED,
  /** The request breaks a rule of its form; the node that took it should have refused it. */
  INVALID_ARGUMENT,
  /** The request uses what the feature level of the cluster does not know yet. */
  FEATURE_NOT_ENABLED,
  /** The feature level only rises. */
  FEATURE_LEVEL_NOT_HIGHER,
  /** The build of a member is too old for the feature level. */
  FEATURE_LEVEL_NOT_SUPPORTED,
  /** The cluster has its first administrator already. */
  ALREADY_BOOTSTRAPPED,
  /**
   * Another rotation took the version number that new material was bound to. The node that proposed
   * it tries again; no caller sees this.
   */
  VERSION_TAKEN,
  /** The key is not to be destroyed. */
  KEY_NOT_DELETABLE,
  /** The material of the key does not leave the cluster. */
  KEY_NOT_EXPORTABLE,
  /** The version is the current one, which is destroyed only together with its key. */
  CURRENT_VERSION,
  /** It is to be destroyed, and not used meanwhile. */
  DESTRUCTION_SCHEDULED,
  /** There is no destruction to cancel. */
  DESTRUCTION_NOT_SCHEDULED,
  /** The key is for something else. */
  KEY_USAGE_FORBIDS,
  /** What was given is no ciphertext, signature or wrapped key of this key, or was changed. */
  INPUT_REFUSED,

  /** The cluster needs the key for itself, and callers may not do this with it. */
  KEY_RESERVED,
  /** The current version has protected as much as it may. */
  USAGE_BUDGET_EXHAUSTED,
  /** Something that happens by itself is not due. Asked by nodes only; no caller sees this. */
  NOT_DUE,
  /** The operation needs the approval of others, and names no proposal. */
  APPROVAL_REQUIRED,
  /** The proposal has fewer approvals than are needed. */
  APPROVALS_MISSING,
  /** The proposal is for something else, or of somebody else. */
  PROPOSAL_MISMATCH,
  PROPOSAL_NOT_FOUND,
  PROPOSAL_ALREADY_EXISTS,
  PROPOSAL_EXPIRED,
  /** The proposal was withdrawn or carried out, or takes no more approvals. */
  PROPOSAL_CLOSED,
  /** The cluster holds as many open proposals as it may. */
  TOO_MANY_PROPOSALS,
  /** Nobody approves of a proposal of its own. */
  SELF_APPROVAL,
  /** Nobody approves twice. */
  ALREADY_APPROVED,
  /** The policy of the namespace does not allow the algorithm. */
  ALGORITHM_FORBIDDEN,
  /** The algorithm is weaker than the policy of the namespace asks for. */
  STRENGTH_TOO_LOW,
  /**
   * A version has to have an escrow copy in the archive first. The node that proposed it makes one
   * and tries again; no caller sees this.
   */
  ARCHIVE_IMAGE_REQUIRED,
  /** The version has no escrow copy in the archive. */
  IMAGE_NOT_FOUND,
  /** What was given to recover a version is not what was archived of it. */
  RECOVERY_MISMATCH,
  /** An erasure is in progress; there is one at a time. */
  ERASURE_RUNNING,
  /**
   * New material was wrapped under an epoch that is not the current one. The node that proposed it
   * wraps it again; no caller sees this.
   */
  EPOCH_STALE,
  /** A step of an erasure that is past, or not yet to be taken. Nodes only ask for those. */
  ERASURE_STEP_REFUSED,
  /** The cluster is sealed by command, so no key is used. */
  SEALED,
  /** The cluster was restored, and no administrator has accepted what was lost. */
  LOSS_NOT_ACCEPTED,
  /** The off-site policy requires a confirmation that has not arrived. */
  NOT_YET_OFF_SITE,
  /** A backup archive or listener is unknown, or cannot count as an off-site copy. */
  OFF_SITE_COPY_REFUSED,
  /** A node of this name belongs to the cluster, or may come in. */
  MEMBER_EXISTS,
  /** No node of this name belongs to the cluster. */
  MEMBER_NOT_FOUND,
  /** No administrator has allowed the node to come in. Nodes only are told so. */
  MEMBER_NOT_INVITED,
  /** The disk of the node is that of a member that has left. Nodes only are told so. */
  MEMBER_REMOVED,
  /** Nobody that votes would be left. */
  LAST_MEMBER,
  /** The cluster has as many members as it may. */
  TOO_MANY_MEMBERS,
  /** The certificate, credential or token that the request came with was revoked, or is over. */
  LOGIN_ENDED,
  CREDENTIAL_NOT_FOUND,
  CREDENTIAL_ALREADY_EXISTS,
  /** The cluster holds as many credentials as it may. */
  TOO_MANY_CREDENTIALS,
  /** There is no such token, or the request came with none. */
  TOKEN_NOT_FOUND,
  /** A retirement or revocation would lock out its caller, stop the cluster, or exceed a limit. */
  RETIREMENT_REFUSED
}
