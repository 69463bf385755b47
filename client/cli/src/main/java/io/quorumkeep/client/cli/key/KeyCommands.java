// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import static io.quorumkeep.client.cli.args.CommonHelp.KEY;
import static io.quorumkeep.client.cli.args.CommonHelp.KEY_OR_VERSION;
import static io.quorumkeep.client.cli.args.CommonHelp.VERSION;
import static io.quorumkeep.client.cli.args.CommonHelp.WHY;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.PointInTimeParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.GetKeyAtRequest;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.HistoryServiceGrpc;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyServiceGrpc;
import java.util.List;
import java.util.stream.Stream;

/** Commands about keys. Those that are more than one request have classes of their own. */
public final class KeyCommands {
  private KeyCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        create(),
        CliCommand.of("get", "Shows a key and its current version, or the given version.")
            .filling(GetKeyRequest.getDefaultInstance())
            .about("KEY", ResourceNameExpander::keyOrVersion, KEY_OR_VERSION)
            .sets(
                "--stale",
                "allow_stale",
                "true",
                "Read from one node without a quorum; the result may be stale.")
            .flag("--at", "MOMENT", "Show it as of this point in time. " + PointInTimeParser.FORM)
            .does(KeyCommands::get),
        CliCommand.calling(
                "list",
                KeyServiceGrpc.getListKeysMethod(),
                "Lists the keys of a namespace by name.")
            .about("NAMESPACE", ResourceNameExpander::namespace, "pay, or namespaces/pay.")
            .field(
                "--filter",
                "Such as 'state = ACTIVE AND labels.team = \"pay\"'; see docs/guides/find.md.")
            .field("--due-before", "Only keys with an action due before this time.")
            .field("--unused-since", "Only keys not used since this time.")
            .sets("--reverse", "order_by", "name desc", "Sort by name in descending order.")
            .does(KeyListCommand::run),
        AttributeCommands.find(),
        AttributeCommands.change(),
        CliCommand.calling(
                "activate", KeyServiceGrpc.getActivateKeyMethod(), "Makes a pre-active key usable.")
            .about("KEY", ResourceNameExpander::key, KEY)
            .field("--reason", WHY),
        KeyImport.flags(
                CliCommand.calling(
                        "rotate",
                        KeyServiceGrpc.getRotateKeyMethod(),
                        "Creates a new version and makes it current.")
                    .about("KEY", ResourceNameExpander::key, KEY))
            .field(
                "--imported-version",
                "The number of the imported version. Default: the key's next one.")
            .field("--reason", WHY)
            .does(KeyImport::rotate),
        CliCommand.calling(
                "suspend",
                KeyServiceGrpc.getSuspendKeyMethod(),
                "Revokes a key or version, reversibly.")
            .about("KEY", ResourceNameExpander::keyOrVersion, KEY_OR_VERSION)
            .field("--reason", WHY)
            .reporting("suspended"),
        CliCommand.calling(
                "reactivate",
                KeyServiceGrpc.getReactivateKeyMethod(),
                "Makes a suspended or deactivated key or version usable again.")
            .about("KEY", ResourceNameExpander::keyOrVersion, KEY_OR_VERSION)
            .field("--reason", WHY)
            .reporting("reactivated"),
        KeyUpdateCommand.command(),
        CliCommand.calling(
                "extend",
                KeyServiceGrpc.getExtendKeyVersionMethod(),
                "Lets a version decrypt, verify and unwrap for longer.",
                "It also works after the period has ended. For later versions, use 'key update'.")
            .about("VERSION", ResourceNameExpander::version, VERSION)
            .field("--until", "deactivation_time", "The new end of its recipient-usage period.")
            .sets("--without-end", "without_end", "true", "Instead of --until: it never ends.")
            .field("--reason", WHY)
            .does(KeyCommands::extend),
        CliCommand.calling(
                "revoke",
                KeyServiceGrpc.getRevokeKeyMethod(),
                "Deactivates a key or version; permanently if it is compromised.")
            .about("KEY", ResourceNameExpander::keyOrVersion, KEY_OR_VERSION)
            .field(
                "--reason",
                "key-compromise, ca-compromise, affiliation-changed, superseded,"
                    + " cessation-of-operation, privilege-withdrawn or unspecified.")
            .last(Flag::required)
            .field(
                "--compromised-at",
                "compromise_time",
                "When a compromise is thought to have happened, as RFC 3339.")
            .field("--comment", "More detail, for the audit record.")
            .asking("Revoking %s stops its use.")
            .reporting("revoked"),
        KeyRetrieveCommand.command(),
        KeyRecoverCommand.command(),
        KeyDestroyCommand.command(),
        CliCommand.calling(
                "keep",
                KeyServiceGrpc.getCancelDestructionMethod(),
                "Cancels the scheduled destruction of a key or version.")
            .about("KEY", ResourceNameExpander::keyOrVersion, KEY_OR_VERSION)
            .field("--reason", WHY)
            .reporting("kept"),
        CliCommand.calling(
                "history",
                HistoryServiceGrpc.getListKeyEventsMethod(),
                "Shows what happened to a key, oldest first.")
            .about("KEY", ResourceNameExpander::key, KEY),
        CliCommand.calling(
                "random-bytes",
                KeyServiceGrpc.getGenerateRandomBytesMethod(),
                "Prints random bytes generated by a node, in base64.")
            .field("--length", "How many bytes, 1 to 1,024. Default: 32.")
            .last(flag -> flag.defaultsTo("32")),
        KeyRecipientsCommand.command(),
        KeyUsesCommand.command());
  }

  private static CliCommand create() {
    CliCommand command =
        CliCommand.calling(
                "create",
                KeyServiceGrpc.getCreateKeyMethod(),
                "Creates a key with its first version.")
            .about("KEY", ResourceNameExpander::key, KEY)
            .field(
                "--algorithm",
                "AES_256, ED25519, EC_P256, ML_DSA_65 …; see docs/reference/algorithms.md."
                    + " Default: AES_256.")
            .last(flag -> flag.defaultsTo("AES_256"))
            .field(
                "--usage",
                "usages",
                "encrypt, decrypt, sign, verify, wrap-key, unwrap-key, mac-generate,"
                    + " mac-verify, derive-key or key-agreement; may be repeated within one"
                    + " purpose. Default: depends on the algorithm.")
            .sets("--pre-active", "pre_active", "true", "Leave it unusable until it is activated.")
            .field(
                "--activate-at",
                "activation_time",
                "Activate it automatically at this time (RFC 3339).")
            .sets(
                "--without-end",
                "without_end",
                "true",
                "Use no cryptoperiod instead of the NIST SP 800-57 defaults.")
            .field("--label", "labels", "May be repeated.")
            .sets(
                "--mac-secret",
                "traits.mac_secret",
                "true",
                "Give each version a second secret, for HMACs.")
            .sets(
                "--derived",
                "traits.derived",
                "true",
                "Use a key derived for each request's context.")
            .sets(
                "--convergent",
                "traits.convergent",
                "true",
                "Encrypt equal plaintexts to equal ciphertexts; needs --derived.")
            .with(
                new Flag(
                    "--material",
                    "FILE",
                    "Register these bytes without wrapping: a raw key, PKCS#8, or a SECRET.",
                    "material"))
            .flag(
                KeyImport.IMPORT_FOR,
                "KEY",
                "Make a key pair that can do nothing but import material for this one key.")
            .field("--first-version", "The number of the imported version. Default: 1.")
            .flag(
                "--if-missing",
                "",
                "If the key already exists, show it, warn of differences and change nothing.")
            .field("--reason", WHY);
    return attributes(KeyImport.flags(command)).does(KeyCommands::create);
  }

  private static ExitCode create(CommandContext invocation) {
    if (Stream.of("--protect-for", "--process-for")
        .anyMatch(flag -> invocation.texts(flag).contains("none"))) {
      throw new UsageException("a new key that never expires needs --without-end");
    }
    try {
      return KeyImport.create(invocation);
    } catch (QuorumkeepException e) {
      if (!invocation.has("--if-missing") || !e.reason().equals("KEY_ALREADY_EXISTS")) {
        throw e;
      }
      GetKeyResponse existing =
          invocation
              .admin()
              .getKey(GetKeyRequest.newBuilder().setName(invocation.subject()).build());
      invocation.print(existing);
      ExistingKeyCheck.differences(invocation, existing.getKey())
          .forEach(difference -> invocation.message("warning: " + difference));
      return ExitCode.OK;
    }
  }

  /** The attributes that can be given to a new key and changed later. */
  static CliCommand attributes(CliCommand command) {
    return command
        .field(
            "--protect-for",
            "originator_usage_period",
            "Originator-usage period (OUP): how long a new version may protect data, such as"
                + " 90d.")
        .field(
            "--process-for",
            "recipient_usage_period",
            "Recipient-usage period (RUP): how long a new version may process data, such as"
                + " 365d.")
        .field("--owner", "Who is responsible for the key.")
        .field("--description", "A free-form description.")
        .field("--deletable", "Whether it, or a version of it, may be destroyed.")
        .field("--exportable", "Whether its material may leave the cluster.")
        .field(
            "--mirrored",
            "Whether a version needs an escrow copy before it is revoked or destroyed.")
        .field(
            "--rotate-every",
            "rotation_policy.period",
            "Rotate automatically after this period, such as 90d, or none.")
        .field(
            "--rotate-after-operations",
            "rotation_policy.max_operations",
            "Rotate automatically after this many operations per version; 0 for no limit.")
        .field(
            "--rotate-after-bytes",
            "rotation_policy.max_bytes",
            "Rotate automatically after this many bytes per version; 0 for no limit.")
        .field(
            "--max-operations",
            "usage_budget.max_operations",
            "The maximum number of protect operations per version; 0 for the safe maximum.")
        .field(
            "--max-bytes",
            "usage_budget.max_bytes",
            "The maximum number of bytes that a version protects; 0 for no limit.")
        .field(
            "--older-versions-protect",
            "version_limits.older_versions_protect",
            "Whether a request may name an older version to encrypt, sign or generate a MAC.")
        .field(
            "--min-protect-version",
            "version_limits.min_protect_version",
            "Older versions do not protect data; 0 for no minimum.")
        .field(
            "--min-process-version",
            "version_limits.min_process_version",
            "Older versions cannot be used at all; 0 for no minimum.")
        .field(
            "--compact-ciphertexts",
            "Whether the Vault API omits the ciphertext header, so that ciphertexts are as long as"
                + " Vault's.");
  }

  private static ExitCode extend(CommandContext invocation) {
    if (invocation.has("--until") == invocation.has("--without-end")) {
      throw new UsageException("specify either --until or --without-end");
    }
    return invocation.call(KeyServiceGrpc.getExtendKeyVersionMethod());
  }

  private static ExitCode get(CommandContext invocation) {
    if (!invocation.has("--at")) {
      return invocation.call(KeyServiceGrpc.getGetKeyMethod());
    }
    return invocation.call(
        HistoryServiceGrpc.getGetKeyAtMethod(),
        GetKeyAtRequest.newBuilder()
            .setName(invocation.subject())
            .setAt(PointInTimeParser.parse(invocation.text("--at").orElseThrow()))
            .build());
  }

  /** The key of a request's subject, which may be a version. */
  static Key of(CommandContext invocation) {
    return invocation
        .admin()
        .getKey(GetKeyRequest.newBuilder().setName(invocation.subject()).build())
        .getKey();
  }
}
