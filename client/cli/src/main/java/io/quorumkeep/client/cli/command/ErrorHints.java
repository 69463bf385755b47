// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.command;

import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.cli.args.Flag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Hints on how to fix an error, by error reason. Reasons share an entry if the same helps against
 * all of them; those of docs/reference/errors.md all have one.
 */
enum ErrorHints {
  GRANT(
      "ask for a grant; 'quorumkeep grant create --help' shows the syntax",
      "PERMISSION_DENIED",
      "ALREADY_BOOTSTRAPPED"),
  IDENTITY(
      "check --cert: it must be a client certificate with one SPIFFE ID in the cluster's trust"
          + " domain",
      "INVALID_IDENTITY"),
  KEY_NAME(
      "check the name; 'quorumkeep key list NAMESPACE' shows the existing keys", "KEY_NOT_FOUND"),
  VERSION_NUMBER(
      "check the number; 'quorumkeep key get KEY' shows the current version",
      "KEY_VERSION_NOT_FOUND"),
  NEW_KEY_NAME(
      "choose another name, because names are never reused; --if-missing shows the existing key"
          + " instead",
      "KEY_ALREADY_EXISTS"),
  KEY_STATE(
      "'quorumkeep key get KEY' shows the state; 'key activate' or 'key reactivate' may help, or"
          + " 'key recover' if it is destroyed",
      "KEY_STATE_FORBIDS"),
  PERIOD(
      "'quorumkeep key get KEY' shows the usage periods; 'quorumkeep key rotate KEY' creates a"
          + " new version",
      "OUTSIDE_CRYPTOPERIOD"),
  BUDGET(
      "'quorumkeep key rotate KEY' creates a new version with a new budget",
      "USAGE_BUDGET_EXHAUSTED"),
  NEW_KEY("create a new key, and use it from now on", "TOO_MANY_VERSIONS"),
  CHANGED(
      "someone else changed the key: check it with 'quorumkeep key get KEY', and retry if you"
          + " still want the change",
      "ETAG_MISMATCH"),
  REPEAT(
      "repeat the command",
      "REQUEST_ID_REUSED",
      "VERSION_TAKEN",
      "ARCHIVE_IMAGE_REQUIRED",
      "EPOCH_STALE",
      "TOO_MUCH_CONTENTION",
      "SHUTTING_DOWN",
      "OUTCOME_UNKNOWN",
      "CANCELLED"),
  DELETABLE(
      "if nobody needs the key, 'quorumkeep key update KEY --deletable true' allows it",
      "KEY_NOT_DELETABLE"),
  EXPORTABLE(
      "have the cluster use the key: see 'quorumkeep crypto --help'; or allow it with 'quorumkeep"
          + " key update KEY --exportable true'",
      "KEY_NOT_EXPORTABLE"),
  CURRENT("rotate the key first, or destroy the whole key", "CURRENT_VERSION"),
  KEEP("if it is still needed, 'quorumkeep key keep KEY' cancels that", "DESTRUCTION_SCHEDULED"),
  ACCEPT(
      "an administrator must reapply the lost revocations and run 'quorumkeep cluster"
          + " accept-loss'",
      "LOSS_NOT_ACCEPTED"),
  NOTHING(
      "nothing: it is already in that state",
      "DESTRUCTION_NOT_SCHEDULED",
      "FEATURE_LEVEL_NOT_HIGHER"),
  USAGE(
      "use another key; 'quorumkeep key get KEY' shows what this one is for", "KEY_USAGE_FORBIDS"),
  INPUT(
      "check that the input is complete, and that the key and --associated-data are the same as"
          + " before",
      "INPUT_REFUSED"),
  EMPTY_INPUT("check --in: there was nothing to read", "EMPTY"),
  TEXT_INPUT("decode it first, for example with 'base64 -d'", "TEXT"),
  OTHER_INPUT(
      "check that --in is the output of 'quorumkeep crypto encrypt'; use 'quorumkeep file"
          + " decrypt' for the output of 'file encrypt', and --with-key for data encrypted with"
          + " a public key",
      "UNKNOWN_FORMAT"),
  SIZE(
      "send less data per call; 'quorumkeep file encrypt' and 'quorumkeep file sign' accept"
          + " files of any size",
      "MESSAGE_TOO_LARGE",
      "RESOURCE_EXHAUSTED"),
  TAKEN_NAME("'quorumkeep key find NAMESPACE --attribute Name=…' shows who has it", "NAME_TAKEN"),
  ALIAS_NAME("check the name of the alias", "ALIAS_NOT_FOUND", "ALIAS_ALREADY_EXISTS"),
  GRANT_NAME("'quorumkeep grant list' shows all grants", "GRANT_NOT_FOUND"),
  NEW_GRANT_NAME(
      "choose another name, or pass --replace to 'quorumkeep grant create'",
      "GRANT_ALREADY_EXISTS"),
  ROLE_NAME("'quorumkeep role list' shows all roles", "ROLE_NOT_FOUND"),
  NEW_ROLE_NAME("choose another name, or use 'quorumkeep role update'", "ROLE_ALREADY_EXISTS"),
  ROLE_GRANTS(
      "revoke that grant first; 'quorumkeep grant list' shows each grant's role", "ROLE_IN_USE"),
  FEWER_ROLES("delete unused roles", "TOO_MANY_ROLES"),
  FEWER_KEYS(
      "destroy keys that are not needed, or run 'quorumkeep namespace policy set --max-keys'",
      "TOO_MANY_KEYS"),
  FEWER_ALIASES("delete aliases that are not needed", "TOO_MANY_ALIASES"),
  FEWER_GRANTS(
      "revoke unused grants, or replace several with one that has a pattern such as pay/*",
      "TOO_MANY_GRANTS"),
  CREDENTIAL_NAME("'quorumkeep credential list' shows all credentials", "CREDENTIAL_NOT_FOUND"),
  NEW_CREDENTIAL_NAME(
      "choose another name; 'quorumkeep credential rotate' gives this one a new secret",
      "CREDENTIAL_ALREADY_EXISTS"),
  FEWER_CREDENTIALS(
      "revoke those that have expired; 'quorumkeep credential list' shows them",
      "TOO_MANY_CREDENTIALS"),
  TOKEN_ID("check the ID; an expired token does not need to be revoked", "TOKEN_NOT_FOUND"),
  TRUST(
      "follow docs/operations/procedures.md; 'quorumkeep trust list' shows what is in use",
      "RETIREMENT_REFUSED",
      "RETIRED_KEY_CONFIGURED"),
  NEW_LOGIN("log in again, or ask for a new certificate or credential", "LOGIN_ENDED"),
  SECOND_ADMINISTRATOR(
      "first grant create-grant or approve-proposal for the resource '*' to another principal",
      "LAST_ADMINISTRATOR"),
  PROPOSAL_NAME("'quorumkeep proposal list' shows all proposals", "PROPOSAL_NOT_FOUND"),
  NEW_PROPOSAL_NAME("choose another name with --id", "PROPOSAL_ALREADY_EXISTS"),
  FEWER_PROPOSALS(
      "'quorumkeep proposal list --state pending' shows the open ones; withdraw what is not needed",
      "TOO_MANY_PROPOSALS"),
  OTHER_APPROVERS("if it needs more approvals, ask other principals", "ALREADY_APPROVED"),
  POLICY(
      "'quorumkeep namespace policy get NAMESPACE' shows what is allowed, and 'policy allow' adds"
          + " key types",
      "ALGORITHM_FORBIDDEN",
      "STRENGTH_TOO_LOW"),
  IMAGE(
      "'quorumkeep escrow list NAMESPACE' shows the escrow copies, and 'quorumkeep escrow"
          + " create' creates one",
      "IMAGE_NOT_FOUND"),
  CURRENT_IMAGE(
      "fetch the current escrow copy with 'quorumkeep escrow get', and recover from that",
      "RECOVERY_MISMATCH"),
  RECIPIENTS(
      "set archive.recipients on every node; see docs/guides/escrow.md", "ARCHIVE_NOT_CONFIGURED"),
  LONGER("retry with a longer --timeout; each attempt makes progress", "IMAGES_INCOMPLETE"),
  ERASURE("'quorumkeep erasure status --watch' shows when it is complete", "ERASURE_RUNNING"),
  OFFSITE(
      "'quorumkeep cluster status' shows the off-site copies; see docs/operations/backup.md",
      "NOT_YET_OFF_SITE",
      "OFF_SITE_COPY_REFUSED"),
  BACKUP("start a new backup", "BACKUP_NOT_FOUND"),
  MEMBERS("'quorumkeep cluster status' shows the members", "MEMBER_EXISTS", "MEMBER_NOT_FOUND"),
  INVITE(
      "'quorumkeep cluster member add NODE' lets a node join; its data directory must be empty",
      "MEMBER_NOT_INVITED",
      "MEMBER_REMOVED"),
  ANOTHER_MEMBER("add another node first, and wait until it is a voter", "LAST_MEMBER"),
  FEWER_MEMBERS("remove a member first", "TOO_MANY_MEMBERS"),
  QUORUM(
      "check --nodes; 'quorumkeep cluster status' shows which nodes are unavailable and why; a"
          + " busy cluster may need a longer --timeout",
      "NO_LEADER",
      "CLUSTER_NOT_FORMED",
      "UNAVAILABLE",
      "DEADLINE_EXCEEDED"),
  PAUSE("wait a moment, then retry", "OVERLOADED"),
  ISSUER("'quorumkeep doctor' on a node says why it cannot read the keys", "ISSUER_UNAVAILABLE"),
  PUBLISHING(
      "repeat the command when audit records are published again; see 'When publishing stops' in"
          + " docs/operations/audit.md",
      "AUDIT_OUTBOX_FULL"),
  SEAL("'quorumkeep cluster seal-status' shows what it is waiting for", "SEALED"),
  RESERVED_KEY("use another key; this one is reserved for the cluster", "KEY_RESERVED"),
  OWN_RECORD("check the record number and the key passed to --use-of", "RECORD_NOT_FOUND"),
  WITNESS(
      "'quorumkeep cluster status' shows the state of the witnesses; see"
          + " docs/operations/checkpoints.md",
      "WITNESS_NOT_HEARD",
      "CLUSTER_SET_BACK"),
  OTHER_NODE(
      "retry to reach another node; this node's log shows the cause",
      "MATERIAL_UNREADABLE",
      "INTERNAL"),
  LEVEL(
      "'quorumkeep cluster upgrade status' shows which node is behind, and what to do",
      "FEATURE_NOT_ENABLED",
      "FEATURE_LEVEL_NOT_SUPPORTED",
      "REFUSED_BY_LEADER"),
  SAME_BUILD(
      "use the same version of the CLI and the nodes",
      "UNIMPLEMENTED",
      "UNKNOWN_ENUM_VALUE",
      "INVALID_REQUEST_ID",
      "INVALID_PAGE_TOKEN",
      "MALFORMED_MESSAGE",
      "SERVICE_UNKNOWN"),
  CORRECT(
      "correct the command; --help shows the usage",
      "INVALID_ARGUMENT",
      "INVALID_NAME",
      "TOO_MANY_ITEMS"),
  PROPOSE(
      "run 'quorumkeep proposal create {command} --id NAME', have others run 'quorumkeep"
          + " proposal approve NAME', then repeat the command with --proposal NAME",
      "APPROVAL_REQUIRED"),
  APPROVE("have others run 'quorumkeep proposal approve {proposal}'", "APPROVALS_MISSING"),
  ANOTHER_APPROVER(
      "have another principal run 'quorumkeep proposal approve {proposal}'", "SELF_APPROVAL"),
  PROPOSAL(
      "'quorumkeep proposal get {proposal}' shows what it covers; create a new one if you still"
          + " want this",
      "PROPOSAL_MISMATCH",
      "PROPOSAL_EXPIRED",
      "PROPOSAL_CLOSED"),
  NODE_DATES(
      "renew the node's certificate; if its dates are right, correct this machine's clock",
      "NODE_EXPIRED",
      "NODE_NOT_YET_VALID"),
  OWN_DATES(
      "check the dates of --cert with 'openssl x509 -noout -dates -in FILE'; if they are right,"
          + " correct the clock of this machine or the node",
      "CALLER_NOT_VALID_NOW"),
  OWN_AUTHORITY(
      "check --cert: it must be issued by a client CA that the nodes trust", "CALLER_REFUSED"),
  AUTHORITY("set --ca to the CA that issued the nodes' certificates", "NODE_OF_OTHER_AUTHORITY"),
  HOST("set --nodes to a name or address that is in the certificate", "NODE_OF_OTHER_NAME"),
  PORT("check the port in --nodes: it must be the client port, usually 7443", "NO_TLS", "OLD_TLS"),
  TLS(
      "check --ca, --cert and that --nodes are the names in the nodes' certificates",
      "TLS_HANDSHAKE_FAILED"),
  REPORT("only nodes send this request: report it as a bug", "NOT_DUE", "ERASURE_STEP_REFUSED");

  private static final Map<String, String> BY_REASON = new HashMap<>();

  static {
    for (ErrorHints each : values()) {
      each.reasons.forEach(reason -> BY_REASON.put(reason, each.text));
    }
  }

  private final String text;

  @SuppressWarnings("ImmutableEnumChecker") // all of them are made by List.of
  private final List<String> reasons;

  ErrorHints(String text, String... reasons) {
    this.text = text;
    this.reasons = List.of(reasons);
  }

  /** What helps against this refusal of this command. A newer node may have a newer reason. */
  static String on(QuorumkeepException failure, CommandContext invocation) {
    Map<String, String> details = failure.metadata();
    String text =
        Stream.of(
                details.getOrDefault("tls", ""),
                details.getOrDefault("input", ""),
                failure.reason())
            .filter(BY_REASON::containsKey)
            .findFirst()
            .map(BY_REASON::get)
            .orElseGet(() -> byCode(failure.code()));
    if (text.equals(IDENTITY.text) && invocation.usesToken()) {
      return "get a new token, for example with 'quorumkeep login'; if that is refused too, check"
          + " the issuer, audience and rules in the nodes' configuration";
    }
    Optional<Flag> wrong = invocation.command().flagOf(details.getOrDefault("field", ""));
    if (text.equals(CORRECT.text) && wrong.isPresent()) {
      return "correct " + wrong.get().name() + "; --help shows the usage";
    }
    // Not every command has these.
    return text.contains("{")
        ? text.replace("{command}", invocation.proposable())
            .replace("{proposal}", invocation.proposal())
        : text;
  }

  /** Whether there is an entry for the reason itself. */
  static boolean knows(String reason) {
    return BY_REASON.containsKey(reason);
  }

  private static String byCode(ErrorCode code) {
    ErrorHints advice =
        switch (code) {
          case NOT_FOUND -> KEY_NAME;
          case ALREADY_EXISTS -> NEW_KEY_NAME;
          case PERMISSION_DENIED -> GRANT;
          case UNAUTHENTICATED -> IDENTITY;
          case FAILED_PRECONDITION, UNIMPLEMENTED -> SAME_BUILD;
          case ABORTED, CANCELLED -> REPEAT;
          case RESOURCE_EXHAUSTED -> PAUSE;
          case UNAVAILABLE, DEADLINE_EXCEEDED -> QUORUM;
          case INVALID_ARGUMENT -> CORRECT;
          case INTERNAL -> OTHER_NODE;
        };
    return advice.text;
  }
}
