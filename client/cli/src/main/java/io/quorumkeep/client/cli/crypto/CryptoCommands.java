// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.crypto;

import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.Names;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.io.Inputs;
import io.quorumkeep.v1.CryptoServiceGrpc;
import java.util.List;

/** Commands that have the cluster compute with a key. The key itself stays there. */
public final class CryptoCommands {
  private static final String CONTEXT =
      "Data that must be the same again to decrypt; TEXT, or @FILE for the content of a file.";
  private static final String INPUT = "What to read. Default: standard input.";

  private CryptoCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        input(
                CliCommand.computing(
                        "encrypt",
                        CryptoServiceGrpc.getEncryptMethod(),
                        "ciphertext",
                        "Encrypts data with the current version of a key.")
                    .about("KEY", Names::key, CommonHelp.KEY),
                "plaintext")
            .field("--associated-data", CONTEXT)
            .sets(
                "--deterministic",
                "deterministic",
                "true",
                "The same data gives the same ciphertext, which whoever sees both can notice."),
        input(
                CliCommand.computing(
                    "decrypt",
                    CryptoServiceGrpc.getDecryptMethod(),
                    "plaintext",
                    "Decrypts what 'encrypt' made. The ciphertext says which key it needs."),
                "ciphertext")
            .with(
                new Flag("--with-key", "KEY", "Needed if a public key encrypted it.", "name")
                    .named(Names::keyOrVersion))
            .field("--associated-data", CONTEXT),
        input(
            CliCommand.computing(
                    "sign",
                    CryptoServiceGrpc.getSignMethod(),
                    "signature",
                    "Signs a message with the current version of a key.")
                .about("KEY", Names::key, CommonHelp.KEY),
            "message"),
        input(
                CliCommand.calling(
                        "verify",
                        CryptoServiceGrpc.getVerifyMethod(),
                        "Verifies a signature. Fails if it is not valid.")
                    .about("KEY", Names::keyOrVersion, CommonHelp.KEY_OR_VERSION),
                "message")
            .with(file("--signature", "signature", "The file with the signature.").required()),
        CliCommand.computing(
                "export",
                CryptoServiceGrpc.getExportKeyMethod(),
                "wrapped_material",
                "Writes the material of a key, wrapped for somebody's public key.")
            .about("KEY", Names::keyOrVersion, CommonHelp.KEY_OR_VERSION)
            .with(
                file("--recipient", "recipient_public_key", "The public key, as DER or PEM.")
                    .required())
            .field("--recipient-algorithm", "RSA_3072, EC_P256, X25519 …")
            .last(Flag::required),
        ReEncryptCommand.command(),
        KeyPairCommands.publicKey(),
        KeyPairCommands.certificateRequest());
  }

  private static CliCommand input(CliCommand command, String field) {
    return command.with(file("--in", field, INPUT).defaultsTo(Inputs.STANDARD));
  }

  private static Flag file(String name, String field, String text) {
    return new Flag(name, "FILE", text, field);
  }
}
