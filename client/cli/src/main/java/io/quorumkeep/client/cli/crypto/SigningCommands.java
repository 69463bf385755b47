// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.crypto;

import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.client.cli.io.ProgressIndicator;
import io.quorumkeep.client.file.SignedFiles;
import io.quorumkeep.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Commands that sign files of any size, and say who signed them. */
final class SigningCommands {
  private static final String SUFFIX = ".sig";
  private static final int MOST_SIGNATURE_BYTES = 1 << 20;

  private SigningCommands() {}

  static CliCommand sign() {
    return CliCommand.of(
            "sign",
            "Signs a file of any size, with a private key that stays in the cluster.",
            "The file itself is not sent, only its digest.")
        .about("KEY", ResourceNameExpander::key, CommonHelp.KEY)
        .argument("FILE", "The file to sign, or - for standard input.")
        .flag("--out", "FILE", "Default: the file name with " + SUFFIX + " appended.")
        .does(SigningCommands::sign);
  }

  static CliCommand verify() {
    return CliCommand.of(
            "verify",
            "Verifies a signature from 'file sign' and shows the signer.",
            "Anyone who may sign with any key can create a valid signature: check the name, or"
                + " pass --signer.")
        .argument("FILE", "The file that was signed, or - for standard input.")
        .flag("--signature", "FILE", "Default: the file name with " + SUFFIX + " appended.")
        .flag("--signer", "KEY", "Fail if another key signed, or another version if you name one.")
        .does(SigningCommands::verify);
  }

  private static ExitCode sign(CommandContext invocation) throws IOException {
    String file = invocation.argument(1);
    SignedFiles files = new SignedFiles(NativeCiphers.connect(invocation));
    return OutputTarget.at(invocation.terminal(), FileCommands.target(invocation, file, SUFFIX))
        .take(out -> {
          try (InputStream in = invocation.inputs().open(file);
              ProgressIndicator progress =
                  new ProgressIndicator(invocation.terminal(), InputFiles.size(file))) {
            String signature = files.sign(invocation.subject(), in, progress::at);
            out.write(signature.getBytes(StandardCharsets.UTF_8));
          }
          return "";
        });
  }

  private static ExitCode verify(CommandContext invocation) throws IOException {
    String file = invocation.argument(0);
    Optional<String> beside = invocation.text("--signature");
    if (beside.isEmpty() && InputFiles.isStandard(file)) {
      throw new UsageException("specify the signature file with --signature");
    }
    String signature =
        SavedText.of(
            invocation
                .inputs()
                .read(beside.orElse(file + SUFFIX), MOST_SIGNATURE_BYTES, "a signature"));
    SignedFiles files = new SignedFiles(NativeCiphers.connect(invocation));
    String signer;
    try (InputStream in = invocation.inputs().open(file);
        ProgressIndicator progress =
            new ProgressIndicator(invocation.terminal(), InputFiles.size(file))) {
      signer = files.verify(in, signature, progress::at);
    }
    String wanted =
        invocation.text("--signer").map(ResourceNameExpander::keyOrVersion).orElse(signer);
    if (!signer.equals(wanted) && !signer.startsWith(wanted + "/versions/")) {
      throw new UsageException(
          "the file was signed by " + ResourceNameExpander.brief(signer) + ", not by " + wanted);
    }
    invocation.message(
        "the signature is valid: " + ResourceNameExpander.brief(signer) + " signed the file");
    return ExitCode.OK;
  }
}
