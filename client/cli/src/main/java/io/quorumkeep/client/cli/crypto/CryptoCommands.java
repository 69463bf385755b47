// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.crypto;

import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.v1.CryptoServiceGrpc;
import java.util.List;

/** Commands that have the cluster compute with a key. The key itself stays there. */
public final class CryptoCommands {
  private static final String CONTEXT =
      "The context of a derived key: TEXT, or @FILE to read a file.";
  private static final String ASSOCIATED =
      "Associated data (AAD), which must match on decryption: TEXT, or @FILE to read a file.";
  private static final String INPUT = "The input file. Default: standard input.";

  private CryptoCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        input(
                CliCommand.computing(
                        "encrypt",
                        CryptoServiceGrpc.getEncryptMethod(),
                        "ciphertext",
                        "Encrypts data with the current version of a key.")
                    .about("KEY", ResourceNameExpander::key, CommonHelp.KEY),
                "plaintext")
            .field("--associated-data", ASSOCIATED)
            .field("--derive-for", "context", CONTEXT)
            .sets(
                "--deterministic",
                "deterministic",
                "true",
                "Equal plaintexts produce equal ciphertexts, which reveals that they are equal."),
        input(
                CliCommand.computing(
                    "decrypt",
                    CryptoServiceGrpc.getDecryptMethod(),
                    "plaintext",
                    "Decrypts the output of 'encrypt'. The ciphertext identifies its key."),
                "ciphertext")
            .with(
                new Flag(
                        "--with-key",
                        "KEY",
                        "Required if the ciphertext has no header: public-key, compact or Vault's.",
                        "name")
                    .named(ResourceNameExpander::keyOrVersion))
            .field("--associated-data", ASSOCIATED)
            .field("--derive-for", "context", CONTEXT),
        input(
                CliCommand.computing(
                        "sign",
                        CryptoServiceGrpc.getSignMethod(),
                        "signature",
                        "Signs a message with the current version of a key.")
                    .about("KEY", ResourceNameExpander::key, CommonHelp.KEY),
                "message")
            .field("--derive-for", "context", CONTEXT),
        input(
                CliCommand.calling(
                        "verify",
                        CryptoServiceGrpc.getVerifyMethod(),
                        "Verifies a signature. Fails if it is not valid.")
                    .about("KEY", ResourceNameExpander::keyOrVersion, CommonHelp.KEY_OR_VERSION),
                "message")
            .with(file("--signature", "signature", "The signature file.").required())
            .field("--derive-for", "context", CONTEXT),
        CliCommand.computing(
                "export",
                CryptoServiceGrpc.getExportKeyMethod(),
                "wrapped_material",
                "Exports key material, wrapped with a recipient's public key.")
            .about("KEY", ResourceNameExpander::keyOrVersion, CommonHelp.KEY_OR_VERSION)
            .with(
                file("--recipient", "recipient_public_key", "The public key, as DER or PEM.")
                    .required())
            .field("--recipient-algorithm", "RSA_3072, EC_P256, X25519 …")
            .last(Flag::required)
            .sets("--mac-secret", "mac_secret", "true", "Export the version's MAC secret instead."),
        ReEncryptCommand.command(),
        KeyPairCommands.publicKey(),
        KeyPairCommands.certificateRequest());
  }

  private static CliCommand input(CliCommand command, String field) {
    return command.with(file("--in", field, INPUT).defaultsTo(InputFiles.STANDARD));
  }

  private static Flag file(String name, String field, String text) {
    return new Flag(name, "FILE", text, field);
  }
}
