// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.rpc.Code;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.state.commit.RequestFailure;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Every error that a client can meet: the name is {@code ErrorInfo.reason}, which programs branch
 * on. Released names keep their meaning and their code. docs/reference/errors.md is made from this.
 */
public enum ErrorCatalog {
  PERMISSION_DENIED(
      Code.PERMISSION_DENIED,
      "No grant allows the operation on this resource, or a grant denies it. This is checked before"
          + " the resource is looked up, so the error does not say whether the resource exists.",
      "Ask an administrator for the permission that the error names. A retry does not help."),
  KEY_NOT_FOUND(
      Code.NOT_FOUND, "There is no key with this name.", "Check the name, or create the key."),
  KEY_ALREADY_EXISTS(
      Code.ALREADY_EXISTS,
      "A key with this name exists or once existed. The name of a destroyed key is never"
          + " reused.",
      "Choose another name, or use the existing key."),
  KEY_VERSION_NOT_FOUND(
      Code.NOT_FOUND, "The key has no version with this number.", "Check the number."),
  KEY_STATE_FORBIDS(
      Code.FAILED_PRECONDITION,
      "The key or the version is in a state that does not allow the operation.",
      "Read the state with GetKey. Then activate or reactivate the key, or use another version."),
  ETAG_MISMATCH(
      Code.ABORTED,
      "The key was changed after the etag in the request was read.",
      "Read the key again, decide whether you still want the change, and send it with the new"
          + " etag."),
  OUTSIDE_CRYPTOPERIOD(
      Code.FAILED_PRECONDITION,
      "The version is not active yet, or its usage period for this operation has ended.",
      "Rotate the key, and use the new version."),
  NAME_TAKEN(Code.ALREADY_EXISTS, "Another version has this Name.", "Choose another Name."),
  ALIAS_NOT_FOUND(
      Code.NOT_FOUND, "The namespace has no alias with this ID.", "Check the ID with ListAliases."),
  ALIAS_ALREADY_EXISTS(
      Code.ALREADY_EXISTS,
      "The namespace already has an alias with this ID.",
      "Choose another ID, or set replace to point the alias at another key."),
  GRANT_NOT_FOUND(Code.NOT_FOUND, "No grant has this name.", "Check the name with ListGrants."),
  GRANT_ALREADY_EXISTS(
      Code.ALREADY_EXISTS, "A grant has this name.", "Choose another name, or replace that grant."),
  TOO_MANY_KEYS(
      Code.FAILED_PRECONDITION,
      "The namespace has as many keys as its policy allows. Destroyed keys do not count.",
      "Destroy unused keys, or raise `max_keys` in the namespace policy."),
  TOO_MANY_ALIASES(
      Code.FAILED_PRECONDITION, "The namespace is at its alias limit.", "Delete unused aliases."),
  TOO_MANY_GRANTS(
      Code.FAILED_PRECONDITION,
      "The cluster or the caller has reached its grant limit. The message gives the limit.",
      "Revoke unused grants, or replace several grants with one that has a pattern."),
  ROLE_NOT_FOUND(Code.NOT_FOUND, "No role has this name.", "Check the name with ListRoles."),
  ROLE_ALREADY_EXISTS(Code.ALREADY_EXISTS, "A role has this name.", "Choose another name."),
  ROLE_IN_USE(
      Code.FAILED_PRECONDITION, "A grant of the role prevents this change.", "Revoke it first."),
  TOO_MANY_ROLES(Code.FAILED_PRECONDITION, "The role limit is reached.", "Delete unused roles."),
  LAST_ADMINISTRATOR(
      Code.FAILED_PRECONDITION,
      "After this change, nobody could create grants for all resources, and no two principals"
          + " together could revoke a grant that denies. The grants could then never be repaired.",
      "First give another principal CREATE_GRANT or APPROVE_PROPOSAL for all resources."),
  TOO_MANY_VERSIONS(
      Code.FAILED_PRECONDITION,
      "The key has reached its version limit. The message gives the limit.",
      "Create a new key, and use it from now on."),
  REQUEST_ID_REUSED(
      Code.ABORTED,
      "The request_id was used for a different request within the last 24 hours.",
      "Use a new request_id for each new request. Reuse one only to retry the same request."),
  ALREADY_BOOTSTRAPPED(
      Code.FAILED_PRECONDITION,
      "The cluster already has its first administrator.",
      "Ask an administrator for a grant."),
  VERSION_TAKEN(
      Code.ABORTED,
      "A concurrent rotation of the key finished first. The node retries automatically, so"
          + " callers should not see this error.",
      "Retry with the same request_id."),
  KEY_NOT_DELETABLE(
      Code.FAILED_PRECONDITION,
      "The key is protected against destruction: its attribute deletable is false.",
      "If the key is no longer needed, set deletable to true with UpdateKey first."),
  KEY_NOT_EXPORTABLE(
      Code.FAILED_PRECONDITION,
      "The material of the key must not leave the cluster: its attribute exportable is false.",
      "Use another key, or set exportable to true with UpdateKey."),
  CURRENT_VERSION(
      Code.FAILED_PRECONDITION,
      "The version is the current one. The current version can only be destroyed together with its"
          + " key.",
      "Rotate the key first, or destroy the whole key."),
  DESTRUCTION_SCHEDULED(
      Code.FAILED_PRECONDITION,
      "The key or the version is scheduled for destruction, and cannot be used until then.",
      "If it is still needed, cancel the destruction."),
  DESTRUCTION_NOT_SCHEDULED(
      Code.FAILED_PRECONDITION,
      "The key or the version is not scheduled for destruction.",
      "Nothing: there is no destruction to cancel."),
  KEY_USAGE_FORBIDS(
      Code.FAILED_PRECONDITION,
      "The key's usages do not allow this operation. They were fixed when it was created.",
      "Use a key for this purpose. GetKey shows the usages of a key."),
  KEY_RESERVED(
      Code.FAILED_PRECONDITION,
      "This key is reserved for the cluster, which uses it to sign checkpoints or derive"
          + " credential secrets. Callers can read it, and rotate it to generated material. With"
          + " a checkpoint key, they"
          + " can also verify signatures and revoke earlier versions.",
      "Use another key."),
  RECORD_NOT_FOUND(
      Code.NOT_FOUND,
      "No record of the caller's use of this key has this number, or it is too old to be proved.",
      "Use the key name and audit sequence from the response to that use."),
  INPUT_REFUSED(
      Code.INVALID_ARGUMENT,
      "The input is not a ciphertext, signature, MAC or wrapped key of this version, or it was"
          + " modified, or the associated data differs. The error does not say which, because"
          + " that would help an attacker. For obvious mistakes, `input` in the ErrorInfo"
          + " metadata is `EMPTY`, `TEXT` (base64 or PEM instead of raw bytes), `OTHER_KEY` or"
          + " `UNKNOWN_FORMAT` (not in the symmetric ciphertext format).",
      "Check that the input is complete, the associated data matches, and the version is"
          + " correct. If so, treat it as an attack."),
  USAGE_BUDGET_EXHAUSTED(
      Code.RESOURCE_EXHAUSTED,
      "The current version has used up its budget of operations or bytes.",
      "Rotate the key. A rotation policy can do that before the budget is used up."),
  NOT_DUE(
      Code.FAILED_PRECONDITION,
      "A node asked for a scheduled change that is not due. Only nodes ask for these, so callers"
          + " should not see this error.",
      "Report it."),
  APPROVAL_REQUIRED(
      Code.FAILED_PRECONDITION,
      "The operation needs the approval of other principals, and the request does not name a"
          + " proposal.",
      "Create a proposal, ask others to approve it, and send the request again with the name of the"
          + " proposal."),
  APPROVALS_MISSING(
      Code.FAILED_PRECONDITION,
      "The proposal does not have enough approvals. The message says how many it has and how many"
          + " it needs. An approval stops counting when its approver loses the permission to"
          + " approve.",
      "Ask others to approve it, and send the request again. The proposal stays valid."),
  PROPOSAL_MISMATCH(
      Code.FAILED_PRECONDITION,
      "The proposal is for another operation, resource, version or content, or another"
          + " principal created it. Only its creator can execute a proposal.",
      "Send exactly what was proposed, or create a new proposal."),
  PROPOSAL_NOT_FOUND(
      Code.NOT_FOUND, "There is no proposal with this name.", "Check the name with ListProposals."),
  PROPOSAL_ALREADY_EXISTS(
      Code.ALREADY_EXISTS,
      "A proposal with this name exists or once existed. Proposal names are never reused.",
      "Choose another name."),
  PROPOSAL_EXPIRED(
      Code.FAILED_PRECONDITION,
      "The proposal has expired. It can no longer be approved or executed.",
      "Create a new proposal."),
  PROPOSAL_CLOSED(
      Code.FAILED_PRECONDITION,
      "The proposal was executed or withdrawn, or has reached its approval limit.",
      "Read it with GetProposal. If the operation is still wanted, create a new proposal."),
  TOO_MANY_PROPOSALS(
      Code.FAILED_PRECONDITION,
      "Too many proposals are open, either in the whole cluster or from this principal. The message"
          + " says which, and gives the limit.",
      "Withdraw or execute open proposals, or wait until some expire."),
  SELF_APPROVAL(
      Code.FAILED_PRECONDITION, "You cannot approve your own proposal.", "Ask another principal."),
  ALREADY_APPROVED(
      Code.FAILED_PRECONDITION,
      "You have already approved this proposal.",
      "Nothing. If more approvals are needed, ask other principals."),
  ALGORITHM_FORBIDDEN(
      Code.FAILED_PRECONDITION,
      "The namespace policy does not allow this key type or signature padding.",
      "Choose another algorithm, or run `quorumkeep namespace policy allow NAMESPACE KEY_TYPE`."),
  STRENGTH_TOO_LOW(
      Code.FAILED_PRECONDITION,
      "The namespace policy requires a higher security strength than this algorithm has (NIST"
          + " SP 800-57 Part 1 Rev. 5, section 5.6.1).",
      "Choose a stronger one, or run `quorumkeep namespace policy allow NAMESPACE KEY_TYPE`."),
  ARCHIVE_IMAGE_REQUIRED(
      Code.FAILED_PRECONDITION,
      "A version of the mirrored key has no escrow copy yet. The node creates it"
          + " and retries automatically, so callers should not see this error.",
      "Retry with the same request_id."),
  IMAGE_NOT_FOUND(
      Code.NOT_FOUND,
      "This version has no escrow copy.",
      "ListImages shows which versions have one. If the version is not destroyed, create an"
          + " escrow copy with ArchiveKeyVersion."),
  RECOVERY_MISMATCH(
      Code.FAILED_PRECONDITION,
      "The payload is not what was escrowed for this version. It belongs to another version,"
          + " key or cluster, or to an escrow copy that was replaced later.",
      "Export the current escrow copy, decrypt it, and send its content unchanged."),
  ERASURE_RUNNING(
      Code.FAILED_PRECONDITION,
      "An erasure is running, and only one can run at a time.",
      "Follow it with GetErasure, and start the next one when it is complete."),
  MEMBER_EXISTS(
      Code.ALREADY_EXISTS,
      "A node with this name is already a member, or is already allowed to join.",
      "List the members with GetClusterStatus. To replace a node, add one with a different"
          + " name."),
  MEMBER_NOT_FOUND(
      Code.NOT_FOUND,
      "The cluster has no member with this name.",
      "List the members with GetClusterStatus."),
  MEMBER_NOT_INVITED(
      Code.FAILED_PRECONDITION,
      "A node tried to join the cluster, but no administrator has added it. Only nodes receive"
          + " this error.",
      "Run `quorumkeep cluster member add NAME`. The node then joins automatically."),
  MEMBER_REMOVED(
      Code.FAILED_PRECONDITION,
      "The node's data directory belongs to a member that has left the cluster. Only nodes"
          + " receive this error.",
      "Empty the data directory and add the node again: see"
          + " [Members](../operations/members.md)."),
  LAST_MEMBER(
      Code.FAILED_PRECONDITION,
      "The node cannot be removed, because it is the last voter.",
      "Add another node first, and wait until it is a voter."),
  TOO_MANY_MEMBERS(
      Code.RESOURCE_EXHAUSTED, "The cluster has reached its member limit.", "Remove one first."),
  EPOCH_STALE(
      Code.ABORTED,
      "An erasure changed the epoch while the node was wrapping key material. The node retries"
          + " automatically, so callers should not see this error.",
      "Retry with the same request_id."),
  ERASURE_STEP_REFUSED(
      Code.FAILED_PRECONDITION,
      "A node asked for a step of an erasure that is already done or not possible yet. Only nodes"
          + " ask for these, so callers should not see this error.",
      "Nothing."),

  NO_LEADER(
      Code.UNAVAILABLE,
      Duration.ofMillis(100),
      "The cluster has no leader, or the leader did not accept the request in time. The request"
          + " had no effect and will have none.",
      "Retry, on another node if possible. Operators: check /readyz on each node."),
  OVERLOADED(
      Code.RESOURCE_EXHAUSTED,
      Duration.ofMillis(100),
      "Too many requests are queued on this node, either in total or from this principal. The"
          + " request had no effect.",
      "Retry after the delay in RetryInfo, and send fewer concurrent requests."),
  REFUSED_BY_LEADER(
      Code.FAILED_PRECONDITION,
      "The leader runs an older version than the node that received the request, and does not"
          + " support it. The request had no effect.",
      "Retry when all nodes run the same version."),
  AUDIT_OUTBOX_FULL(
      Code.UNAVAILABLE,
      Duration.ofSeconds(1),
      "Too many audit records are waiting to be published to the audit topic or file. The"
          + " cluster refuses requests until the backlog shrinks.",
      "Retry later. Operators: see"
          + " [When publishing stops](../operations/audit.md#when-publishing-stops)."),
  SEALED(
      Code.UNAVAILABLE,
      Duration.ofSeconds(1),
      "The node does not have the current secret that protects key material, so it can neither read"
          + " nor create keys. Or the whole cluster was sealed by command, and the"
          + " ErrorInfo metadata"
          + " says sealed_by=command."
          + " With outcome=UNKNOWN, the request may have taken effect: keep its request_id.",
      "Retry, on another node if possible. Operators: check `quorumkeep cluster seal-status`,"
          + " /readyz and the node's log."),
  CLUSTER_NOT_FORMED(
      Code.UNAVAILABLE,
      Duration.ofMillis(250),
      "The nodes have empty disks and have not formed a cluster. The request had no effect.",
      "Retry. Operators: /readyz says what the nodes are waiting for. If the disks were lost,"
          + " restore a backup."),
  RETIRED_KEY_CONFIGURED(
      Code.UNAVAILABLE,
      Duration.ofSeconds(1),
      "The node is configured with a retired recovery key, so it makes no backup or escrow copy.",
      "Retry on another node. Operators: install the current keys on this one."),
  RETIREMENT_REFUSED(
      Code.FAILED_PRECONDITION,
      "The retirement or revocation would lock out its caller, stop the cluster, or exceed a"
          + " limit. The message says which.",
      "Install the replacement first (see [Procedures](../operations/procedures.md))."),
  WITNESS_NOT_HEARD(
      Code.UNAVAILABLE,
      Duration.ofSeconds(1),
      "The node has just started, and no witness has confirmed yet that the cluster was not"
          + " rolled back. The request had no effect.",
      "Retry on another node. If all nodes return this error, check /readyz."),
  ISSUER_UNAVAILABLE(
      Code.UNAVAILABLE,
      Duration.ofSeconds(1),
      "The node cannot fetch the issuer's signing keys (JWKS), so it cannot verify the JWT.",
      "Retry later, or on another node. On the node, \"quorumkeep doctor\" says what is wrong."),
  CLUSTER_SET_BACK(
      Code.FAILED_PRECONDITION,
      "A witness holds a checkpoint of audit records that the cluster does not have, so the"
          + " cluster was rolled back to older data. Or a witness reports that a restore has"
          + " replaced the cluster. It refuses all requests.",
      "Tell the operators: /readyz and the log of each node say what happened."),
  SHUTTING_DOWN(
      Code.UNAVAILABLE,
      Duration.ofMillis(100),
      "The node is stopping. The request had no effect.",
      "Retry on another node."),
  OUTCOME_UNKNOWN(
      Code.UNAVAILABLE,
      Duration.ofMillis(100),
      "The request may have taken effect, or may still do so. The ErrorInfo metadata says"
          + " outcome=UNKNOWN.",
      "Retry with the same request_id. The retry is idempotent: a change takes effect only"
          + " once, and the response has its outcome."),
  TOO_MUCH_CONTENTION(
      Code.ABORTED,
      Duration.ofMillis(100),
      "Every attempt conflicted with a concurrent change. The request had no effect.",
      "Retry after the delay in RetryInfo."),
  MATERIAL_UNREADABLE(
      Code.INTERNAL,
      "The request was allowed and recorded, but this node cannot decrypt its copy of the key"
          + " material. No material left the node.",
      "Retry on another node. Operators: the node's log names the key. Check the disk and the"
          + " epoch file of the node."),
  ARCHIVE_NOT_CONFIGURED(
      Code.FAILED_PRECONDITION,
      "The request needs an escrow copy or a backup, but this node has no recovery recipient to"
          + " encrypt it for. Nothing was changed.",
      "Operators: set archive.recipients on every node (see [Key escrow and"
          + " recovery](../guides/escrow.md)), then send the request again. To destroy or"
          + " revoke the key without an escrow copy, switch mirroring off first."),
  LOSS_NOT_ACCEPTED(
      Code.FAILED_PRECONDITION,
      "The cluster was restored, and may lack revocations, keys or KMIP Names from after"
          + " the backup.",
      "Operators: reapply them, then run `quorumkeep cluster accept-loss` (see [Backup and"
          + " restore](../operations/restore.md#accept-the-loss))."),
  NOT_YET_OFF_SITE(
      Code.UNAVAILABLE,
      Duration.ofSeconds(1),
      "The off-site policy requires a confirmation that has not arrived. If the ErrorInfo"
          + " metadata says outcome=UNKNOWN, the key was created but cannot be used yet.",
      "Retry with the same request_id. Operators: see [Off-site"
          + " policy](../operations/backup.md#when-the-copies-are-down)."),
  OFF_SITE_COPY_REFUSED(
      Code.FAILED_PRECONDITION,
      "The backup archive or listener is unknown, or cannot count as an off-site copy. The"
          + " message says why.",
      "Check the copies with `quorumkeep cluster status`."),
  LOGIN_ENDED(
      Code.UNAUTHENTICATED,
      "The request's certificate, credential or token was revoked or has expired.",
      "Log in again, or ask for a new certificate or credential"
          + " (see [Credentials](../guides/credentials.md))."),
  CREDENTIAL_NOT_FOUND(
      Code.NOT_FOUND, "No credential has this name.", "Check the name with ListCredentials."),
  CREDENTIAL_ALREADY_EXISTS(
      Code.ALREADY_EXISTS,
      "A credential with this name already exists.",
      "Choose another name. To get a new secret for this credential, rotate it."),
  TOO_MANY_CREDENTIALS(
      Code.FAILED_PRECONDITION,
      "The cluster has reached its limit of 10,000 credentials.",
      "Revoke expired or unused credentials."),
  TOKEN_NOT_FOUND(
      Code.NOT_FOUND,
      "No token has this ID, or the request refers to the caller's own token but was sent"
          + " without one.",
      "Check the ID. An expired token does not need to be revoked."),
  BACKUP_NOT_FOUND(
      Code.NOT_FOUND,
      "No node has this part of this backup. A node discards a backup when it restarts, or"
          + " after a minute without reads.",
      "Start a new backup."),
  IMAGES_INCOMPLETE(
      Code.UNAVAILABLE,
      Duration.ofSeconds(1),
      "Many versions of the mirrored key had no escrow copy, and the request timed out before"
          + " all were created. Nothing else was changed.",
      "Retry, with a later deadline if you can. The escrow copies already created are kept, so"
          + " each attempt makes progress."),

  INVALID_ARGUMENT(
      Code.INVALID_ARGUMENT,
      "A field is missing, malformed or out of range. BadRequest names the field.",
      "Correct the request. A retry does not help."),
  FEATURE_NOT_ENABLED(
      Code.FAILED_PRECONDITION,
      "The request uses an operation, field or value that the cluster's feature level or this"
          + " node's version does not support. The request had no effect.",
      "Upgrade all nodes, then raise the feature level (see"
          + " [Upgrades](../operations/upgrades.md)). Or avoid the new feature."),
  FEATURE_LEVEL_NOT_HIGHER(
      Code.FAILED_PRECONDITION,
      "The cluster already has this feature level, or a higher one. The level never goes down.",
      "Read the level with GetClusterStatus."),
  FEATURE_LEVEL_NOT_SUPPORTED(
      Code.FAILED_PRECONDITION,
      "A member runs a build that does not support the feature level, or has not reported its"
          + " level yet. The message names the member.",
      "Upgrade that member, and retry once it is running."),
  INVALID_NAME(
      Code.INVALID_ARGUMENT,
      "A resource name, principal or pattern is malformed. BadRequest names the field.",
      "Correct the name. A retry does not help."),
  INVALID_REQUEST_ID(
      Code.INVALID_ARGUMENT,
      "The request_id is not a 36-character UUID.",
      "Send a UUID, or leave the field empty. If it is empty, the node generates one, and a"
          + " retry counts as a new request."),
  INVALID_PAGE_TOKEN(
      Code.INVALID_ARGUMENT,
      "The page_token does not belong to this list.",
      "Send the next_page_token of the previous page and leave all other fields as they were, or"
          + " start again without a token."),
  UNKNOWN_ENUM_VALUE(
      Code.INVALID_ARGUMENT,
      "A field has a value that this version of the server does not know. BadRequest names the"
          + " field.",
      "Correct the request, or upgrade the cluster first."),
  TOO_MANY_ITEMS(
      Code.INVALID_ARGUMENT,
      "The request has too many items.",
      "Split the request, or use StreamRetrieveKeys."),
  MALFORMED_MESSAGE(
      Code.INVALID_ARGUMENT,
      "The server could not read the message, or the call had no message.",
      "Use the published schema. A retry does not help."),
  MESSAGE_TOO_LARGE(
      Code.RESOURCE_EXHAUSTED,
      "The message exceeds the server's size limit for a request or a Raft log entry. The"
          + " request had no effect. `limit` in the ErrorInfo metadata is the maximum request"
          + " size in bytes.",
      "Split the request. Data of any size can be encrypted with `quorumkeep file encrypt`. A retry"
          + " does not help."),
  INVALID_IDENTITY(
      Code.UNAUTHENTICATED,
      "The certificate does not identify a client. It must be a client certificate with exactly"
          + " one URI SAN: a SPIFFE ID in the cluster's trust domain.",
      "Connect with another certificate."),
  CANCELLED(Code.CANCELLED, "The caller canceled the call.", "Nothing."),
  DEADLINE_EXCEEDED(
      Code.DEADLINE_EXCEEDED,
      "The deadline passed before the server accepted the request. If the client itself reports"
          + " this error, the request may still have taken effect.",
      "Retry with the same request_id and a later deadline."),
  UNIMPLEMENTED(
      Code.UNIMPLEMENTED,
      "The server does not have this method.",
      "Upgrade the cluster before its clients."),
  SERVICE_UNKNOWN(
      Code.NOT_FOUND,
      "The health check asks for a service that the server does not have.",
      "Ask for the empty name, for `preferred`, or for one of the services of quorumkeep.v1."),
  INTERNAL(
      Code.INTERNAL,
      "An unexpected error. The outcome is unknown. The error gives no details on purpose; the"
          + " node's log has them, under the request ID in RequestInfo.",
      "Retry on another node, with the same request_id. If it fails there too, report it with"
          + " the request ID.");

  private final Code code;
  private final @Nullable Duration retryAfter;
  private final String meaning;
  private final String action;

  ErrorCatalog(Code code, String meaning, String action) {
    this(code, null, meaning, action);
  }

  ErrorCatalog(Code code, @Nullable Duration retryAfter, String meaning, String action) {
    this.code = code;
    this.retryAfter = retryAfter;
    this.meaning = meaning;
    this.action = action;
  }

  /** The entry of a rejection; there is one of the same name for each. */
  public static ErrorCatalog of(RejectionReason reason) {
    return valueOf(reason.name());
  }

  /** The entry of a failure; there is one of the same name for each. */
  public static ErrorCatalog of(RequestFailure failure) {
    return valueOf(failure.name());
  }

  public Code code() {
    return code;
  }

  /** When to try again, or null if that is of no use or not for the server to say. */
  public @Nullable Duration retryAfter() {
    return retryAfter;
  }

  public String meaning() {
    return meaning;
  }

  public String action() {
    return action;
  }
}
