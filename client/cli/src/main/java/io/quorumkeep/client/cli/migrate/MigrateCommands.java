// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.command.ErrorPrinter;
import io.quorumkeep.client.cli.io.ExitCode;
import java.io.IOException;
import java.util.List;

/** Commands that move keys from Vault or OpenBao into the cluster. */
public final class MigrateCommands {
  private static final String PATTERN = " A trailing * matches any rest.";

  private MigrateCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        vault(),
        ofMount(
                "import-key",
                "Prints the public key for byok-export, for a Vault that is out of reach.")
            .flag("--out", "FILE", "Write to a new file. Default: standard output.")
            .does(reporting(MigrateCommands::importKey)),
        ofMount(
                "status",
                "Counts the ciphertexts in Vault's format that were read, by key and principal.")
            .flag("--since", "TIME", "Count from this time. Default: all retained audit records.")
            .does(OldCiphertextReads::run));
  }

  private static CliCommand ofMount(String name, String... description) {
    return CliCommand.of(name, description)
        .argument("MOUNT", "The path of the transit mount, such as transit.")
        .flag("--to", "NAMESPACE", "The namespace that gets its keys. Default: the mount's path.");
  }

  private static CliCommand vault() {
    return ofMount(
            "vault",
            "Copies the keys of a transit mount with all their versions, and checks each against"
                + " the original.",
            "Reads VAULT_ADDR, VAULT_TOKEN and the other variables of the vault command. Run it"
                + " again to resume, or to bring over what Vault got since. See"
                + " docs/guides/migrate-vault.md.")
        .flag("--dry-run", "", "Show what would be copied and what cannot be, and change nothing.")
        .flag("--only", "NAME", "Only these keys." + PATTERN)
        .last(Flag::repeated)
        .flag("--except", "NAME", "Not these keys." + PATTERN)
        .last(Flag::repeated)
        .flag("--rename", "NAME=VALUE", "Give a key another name in the cluster: OLD=NEW.")
        .last(Flag::repeated)
        .flag("--rsa-sign", "NAME", "These RSA keys sign and verify." + PATTERN)
        .last(Flag::repeated)
        .flag("--rsa-encrypt", "NAME", "These RSA keys encrypt and decrypt." + PATTERN)
        .last(Flag::repeated)
        .flag("--compact", "", "Keep new ciphertexts as short as Vault's.")
        .flag(
            "--make-exportable",
            "",
            "Set exportable=true in Vault where needed. Vault cannot undo this.")
        .flag(
            "--lower-min-decryption-version",
            "",
            "Lower it in Vault while a key is copied, so that older versions come along.")
        .flag("--skip-retired", "", "Leave versions below min_decryption_version behind, for good.")
        .flag(
            "--exportable",
            "true|false",
            "Whether new keys are exportable in the cluster. Default: as in Vault.")
        .flag(
            "--from",
            "FILE",
            "Read saved responses instead of Vault: a file, or a directory of *.json.")
        .last(Flag::repeated)
        .flag("--yes", "", "Do not prompt for confirmation.")
        .does(reporting(invocation -> new VaultMigration(invocation).run()));
  }

  private static ExitCode importKey(CommandContext invocation) throws IOException {
    return invocation.write(
        ImportKey.find(invocation.admin(), MigrationOptions.namespace(invocation)).pem());
  }

  private static CliCommand.Action reporting(CliCommand.Action action) {
    return invocation -> {
      try {
        return action.run(invocation);
      } catch (MigrationException e) {
        new ErrorPrinter(invocation.terminal().err()).local(e);
        return e.exitCode();
      }
    };
  }
}
