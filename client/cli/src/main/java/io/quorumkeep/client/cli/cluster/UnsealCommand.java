// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.Terminal;
import io.quorumkeep.v1.UnsealRequest;
import io.quorumkeep.v1.UnsealResponse;
import java.io.ByteArrayInputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Enters the share of an unseal key that somebody types. It is no argument, because other users of
 * the machine could read it there.
 */
final class UnsealCommand {
  private static final int MAX_BYTES = 256;

  private UnsealCommand() {}

  static CliCommand command() {
    return CliCommand.of(
            "unseal",
            "Enters your share of the unseal key. Type it when asked, or send it to standard"
                + " input.",
            "The node that receives it forwards it to the others.")
        .does(UnsealCommand::run);
  }

  private static ExitCode run(CommandContext invocation) {
    byte[] share = share(invocation.terminal());
    try {
      UnsealResponse answer =
          invocation
              .admin()
              .unseal(
                  UnsealRequest.newBuilder()
                      .setShare(UnsafeByteOperations.unsafeWrap(share))
                      .build());
      invocation.output().print(answer);
      return ExitCode.OK;
    } finally {
      Arrays.fill(share, (byte) 0);
    }
  }

  @SuppressWarnings("SystemConsoleNull") // There is none if a test plays the terminal.
  private static byte[] share(Terminal terminal) {
    if (terminal.inIsTerminal()) {
      terminal.err().print("Your share: ");
      terminal.err().flush();
      Console console = System.console();
      if (console != null) {
        return bytes(console.readPassword());
      }
    }
    return line(terminal.in());
  }

  /** What was typed without being shown; null if nothing was. */
  private static byte[] bytes(char @Nullable [] typed) {
    if (typed == null) {
      throw new UsageException("no share was typed; nothing was sent");
    }
    byte[] share = new byte[typed.length];
    for (int i = 0; i < typed.length; i++) {
      share[i] = (byte) typed[i];
    }
    Arrays.fill(typed, '\0');
    try {
      return line(new ByteArrayInputStream(share));
    } finally {
      Arrays.fill(share, (byte) 0);
    }
  }

  /** The first line with something in it. People copy the words before a share along with it. */
  private static byte[] line(InputStream in) {
    byte[] buffer = new byte[MAX_BYTES];
    try {
      int length = 0;
      for (int next = in.read(); next >= 0 && (next != '\n' || length == 0); next = in.read()) {
        if (length == buffer.length) {
          throw new UsageException("that is too long for a share; nothing was sent");
        }
        if (next == ':') {
          length = 0;
        } else if (next > ' ' && next <= '~') {
          buffer[length] = (byte) next;
          length++;
        }
      }
      if (length == 0) {
        throw new UsageException("no share was given; nothing was sent");
      }
      return Arrays.copyOf(buffer, length);
    } catch (IOException e) {
      throw new UsageException("standard input cannot be read; nothing was sent", e);
    } finally {
      Arrays.fill(buffer, (byte) 0);
    }
  }
}
