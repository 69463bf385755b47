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
import io.quorumkeep.client.file.EncryptedFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.function.LongConsumer;

/** Commands for files of any size. */
public final class FileCommands {
  static final String EXPECTED_KEY = "--expect-key";
  static final String EXPECTED_KEY_HELP =
      "Fail if the input belongs to another key. Without this, a user of any key that you may"
          + " decrypt with could have written it.";

  private static final String SUFFIX = ".qk";

  private FileCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        CliCommand.of(
                "encrypt",
                "Encrypts a file of any size.",
                "With the key pair of another service, only that service can decrypt it.")
            .about("KEY", ResourceNameExpander::key, CommonHelp.KEY)
            .argument("FILE", "The file to encrypt, or - for standard input.")
            .flag("--out", "FILE", "Default: the file name with " + SUFFIX + " appended.")
            .does(FileCommands::encrypt),
        CliCommand.of(
                "decrypt",
                "Decrypts a file written by 'file encrypt'.",
                "With --out -, the plaintext is streamed to standard output. If the file was"
                    + " modified or truncated, the output stops before that point and the exit"
                    + " code is nonzero: discard the output in that case.")
            .argument("FILE", "The file to decrypt, or -. Its header identifies the key.")
            .flag("--out", "FILE", "Default: the file name without " + SUFFIX + ".")
            .flag(EXPECTED_KEY, "KEY", EXPECTED_KEY_HELP)
            .does(FileCommands::decrypt),
        SigningCommands.sign(),
        SigningCommands.verify());
  }

  private static ExitCode encrypt(CommandContext invocation) throws IOException {
    String file = invocation.argument(1);
    EncryptedFiles files = new EncryptedFiles(NativeCiphers.connect(invocation));
    return write(
        invocation,
        file,
        target(invocation, file, SUFFIX),
        (in, out, progress) -> files.encrypt(invocation.subject(), in, out, progress));
  }

  private static ExitCode decrypt(CommandContext invocation) throws IOException {
    String file = invocation.argument(0);
    String target =
        invocation
            .text("--out")
            .orElseGet(() -> {
              if (!InputFiles.isStandard(file) && !file.endsWith(SUFFIX)) {
                throw new UsageException("specify the plaintext file with --out");
              }
              return InputFiles.isStandard(file)
                  ? InputFiles.STANDARD
                  : file.substring(0, file.length() - SUFFIX.length());
            });
    EncryptedFiles files = new EncryptedFiles(NativeCiphers.connect(invocation));
    Conversion conversion =
        invocation
            .text(EXPECTED_KEY)
            .map(ResourceNameExpander::key)
            .<Conversion>map(key -> (in, out, progress) -> files.decrypt(key, in, out, progress))
            .orElse(files::decrypt);
    return write(invocation, file, target, conversion);
  }

  /** Where to put what is made of a file, unless the user says it: beside it, or into a pipe. */
  static String target(CommandContext invocation, String file, String suffix) {
    return invocation
        .text("--out")
        .orElse(InputFiles.isStandard(file) ? InputFiles.STANDARD : file + suffix);
  }

  /** Reads a stream and writes another. */
  @FunctionalInterface
  private interface Conversion {
    void run(InputStream in, OutputStream out, LongConsumer progress) throws IOException;
  }

  private static ExitCode write(
      CommandContext invocation, String source, String target, Conversion conversion)
      throws IOException {
    return OutputTarget.ofSecret(invocation.terminal(), target)
        .butNoTerminal(OutputTarget.NO_BYTES)
        .take(out -> {
          try (InputStream in = invocation.inputs().open(source);
              ProgressIndicator progress =
                  new ProgressIndicator(invocation.terminal(), InputFiles.size(source))) {
            conversion.run(in, out, progress::at);
          }
          return "";
        });
  }
}
