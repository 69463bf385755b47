// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.crypto;

import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.BinaryInputDecoder;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.client.envelope.Envelope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** Commands for the format that the Java client's {@link Envelope} writes. */
public final class EnvelopeCommands {
  private static final String ASSOCIATED_DATA = "--associated-data";
  private static final String KEY_CONTEXT = "--key-context";
  private static final int MAX_PLAINTEXT_BYTES = 16 << 20;

  /** The command exits at once, and the audit trail should not claim a longer lease. */
  private static final Duration LEASE = Duration.ofSeconds(10);

  private EnvelopeCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        withFlags(
                CliCommand.of("encrypt", "Encrypts up to 16 MiB locally, with a new data key.")
                    .about("KEY", ResourceNameExpander::key, CommonHelp.KEY))
            .does(EnvelopeCommands::encrypt),
        withFlags(CliCommand.of("decrypt", "Decrypts an envelope. Its header identifies the key."))
            .flag(FileCommands.EXPECTED_KEY, "KEY", FileCommands.EXPECTED_KEY_HELP)
            .does(EnvelopeCommands::decrypt));
  }

  private static CliCommand withFlags(CliCommand command) {
    return command
        .flag("--in", "FILE", "The input file. Default: standard input.")
        .flag(
            "--out",
            "FILE",
            "Write to a new file that only you can read. Default: standard output.")
        .flag(ASSOCIATED_DATA, "TEXT", "The associated data of the message: TEXT, or @FILE.")
        .flag(
            KEY_CONTEXT,
            "TEXT",
            "The associated data of the data key, which grants check: TEXT, or @FILE.");
  }

  private static ExitCode encrypt(CommandContext invocation) throws IOException {
    return write(
        invocation,
        () -> {
          String limit = "an envelope; 'quorumkeep file' takes files of any size";
          byte[] plaintext =
              invocation.inputs().read(input(invocation), MAX_PLAINTEXT_BYTES, limit);
          try {
            return envelope(invocation, invocation.subject())
                .encrypt(plaintext, bytes(invocation, ASSOCIATED_DATA));
          } finally {
            Arrays.fill(plaintext, (byte) 0);
          }
        });
  }

  private static ExitCode decrypt(CommandContext invocation) throws IOException {
    return write(
        invocation,
        () -> {
          byte[] stored = BinaryInputDecoder.of(invocation.inputs().read(input(invocation)));
          String version = Envelope.keyVersion(stored);
          String key =
              invocation
                  .text(FileCommands.EXPECTED_KEY)
                  .map(ResourceNameExpander::key)
                  .orElse(version.substring(0, version.lastIndexOf("/versions/")));
          return envelope(invocation, key).decrypt(stored, bytes(invocation, ASSOCIATED_DATA));
        });
  }

  private static Envelope envelope(CommandContext invocation, String key) {
    byte[] context = bytes(invocation, KEY_CONTEXT);
    return invocation.client().envelope(key).withMaxAge(LEASE).withKeyContext(context);
  }

  private static String input(CommandContext invocation) {
    return invocation.text("--in").orElse(InputFiles.STANDARD);
  }

  private static byte[] bytes(CommandContext invocation, String flag) {
    String text = invocation.text(flag).orElse("");
    return text.startsWith("@")
        ? invocation.inputs().read(text.substring(1))
        : text.getBytes(StandardCharsets.UTF_8);
  }

  private static ExitCode write(CommandContext invocation, Supplier<byte[]> result)
      throws IOException {
    if (invocation.output().isJson()) {
      throw new UsageException("this command writes bytes, not JSON");
    }
    return OutputTarget.ofSecret(
            invocation.terminal(), invocation.text("--out").orElse(InputFiles.STANDARD))
        .butNoTerminal(OutputTarget.NO_BYTES)
        .take(out -> {
          byte[] bytes = result.get();
          try {
            out.write(bytes);
            return bytes.length + " bytes";
          } finally {
            Arrays.fill(bytes, (byte) 0);
          }
        });
  }
}
