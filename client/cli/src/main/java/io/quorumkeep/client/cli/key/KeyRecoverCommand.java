// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import com.google.protobuf.ByteString;
import io.quorumkeep.backup.ObjectStoreProvider;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.backup.BackupRecoverCommand;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.escrow.EscrowCommands;
import io.quorumkeep.client.cli.escrow.RecoveryKeyFlags;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.ValueFormatter;
import io.quorumkeep.client.recovery.OpenedEscrowCopy;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.RecoverKeyVersionRequest;
import io.quorumkeep.v1.RecoverKeyVersionResponse;
import io.quorumkeep.v1.VerifyImageRequest;
import java.io.IOException;

/**
 * Brings a destroyed version back: opens its escrow copy here, and gives the cluster what it holds.
 * The cluster takes it only if it is what was escrowed of this very version.
 */
final class KeyRecoverCommand {
  private KeyRecoverCommand() {}

  static CliCommand command() {
    CliCommand command =
        CliCommand.of(
                "recover",
                "Recovers destroyed versions with a backup, or from an escrow copy.",
                "They come back deactivated, or compromised if"
                    + " they ever were. See docs/guides/recover.md.")
            .filling(RecoverKeyVersionRequest.getDefaultInstance())
            .about(
                "VERSION",
                ResourceNameExpander::anyOfKeys,
                "A version, such as pay/card/3. With --from, also a key or a namespace.")
            .flag(
                "--from",
                "BACKUP",
                "A backup or backup archive: " + ObjectStoreProvider.FORMS + ".")
            .flag(
                "--destroyed-after",
                "TIME",
                "With --from: leaves out what was destroyed before this time (RFC 3339).")
            .flag("--image", "FILE", "Its escrow copy, from 'quorumkeep escrow get'.");
    return RecoveryKeyFlags.addTo(command)
        .guardedAs("recover-key")
        .field("--reason", CommonHelp.WHY)
        .flag("--dry-run", "", "Only show what would be recovered.")
        .flag("--yes", "", "Do not prompt for confirmation.")
        .does(KeyRecoverCommand::run);
  }

  private static ExitCode run(CommandContext invocation) throws IOException {
    if (invocation.has("--from") == invocation.has("--image")) {
      throw new UsageException(
          "give either --from BACKUP or --image FILE. Until the next erasure, a backup that you"
              + " take now works too; see docs/guides/recover.md");
    }
    if (invocation.has("--from")) {
      return new BackupRecoverCommand(invocation).run();
    }
    if (invocation.has("--destroyed-after")) {
      throw new UsageException("--destroyed-after needs --from");
    }
    String version = ResourceNameExpander.version(invocation.subject());
    String image = invocation.text("--image").orElseThrow();
    try (OpenedEscrowCopy opened = RecoveryKeyFlags.open(invocation, image)) {
      if (!opened.name().equals(version)) {
        throw new UsageException(
            "the escrow copy is for "
                + opened.name()
                + ", not for "
                + version
                + "; nothing was sent");
      }
      return invocation.has("--dry-run")
          ? compare(invocation, opened)
          : recover(invocation, opened);
    }
  }

  private static ExitCode compare(CommandContext invocation, OpenedEscrowCopy opened) {
    ByteString archived =
        invocation
            .admin()
            .verifyImage(VerifyImageRequest.newBuilder().setName(opened.name()).build())
            .getImage()
            .getCommitment();
    KeyState state =
        invocation
            .admin()
            .getKey(GetKeyRequest.newBuilder().setName(opened.name()).build())
            .getVersion()
            .getState();
    EscrowCommands.print(invocation, opened);
    if (!ValueFormatter.hex(archived).equals(opened.commitment())) {
      invocation.message(
          "the cluster would refuse: the escrow copy does not match what was last escrowed");
      return ExitCode.CONFLICT;
    }
    if (state != KeyState.KEY_STATE_DESTROYED) {
      invocation.message(
          "the cluster would refuse: the version is "
              + MessageFieldParser.shortName(state.getValueDescriptor()));
      return ExitCode.CONFLICT;
    }
    invocation.message(
        "the escrow copy decrypts and matches what was escrowed; nothing was changed");
    return ExitCode.OK;
  }

  private static ExitCode recover(CommandContext invocation, OpenedEscrowCopy opened) {
    invocation.confirm(
        "Recovering " + opened.name() + " brings destroyed key material back.", opened.name());
    RecoverKeyVersionRequest.Builder request =
        invocation
            .fill(RecoverKeyVersionRequest.newBuilder())
            .setPayload(opened.mapPayload(ByteString::copyFrom));
    RecoverKeyVersionResponse answer = invocation.admin().recoverKeyVersion(request.build());
    invocation.print(answer);
    String key = ResourceNameExpander.brief(answer.getKey().getName());
    invocation.message("To use it again, unless it was ever compromised:");
    if (answer.getKey().getState() != KeyState.KEY_STATE_ACTIVE) {
      invocation.message("  quorumkeep key reactivate " + key);
    }
    invocation.message("  quorumkeep key reactivate " + ResourceNameExpander.brief(opened.name()));
    return ExitCode.OK;
  }
}
