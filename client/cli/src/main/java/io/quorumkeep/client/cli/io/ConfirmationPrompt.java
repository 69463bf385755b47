// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import io.quorumkeep.client.cli.args.UsageException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Asks for confirmation before an irreversible action. */
public final class ConfirmationPrompt {
  private ConfirmationPrompt() {}

  /** Returns if the user typed {@code answer}; otherwise nothing is to be done. */
  public static void ask(Terminal terminal, String what, String answer) {
    if (!terminal.inIsTerminal()) {
      throw new UsageException("cannot prompt for confirmation here; add --yes to skip it");
    }
    terminal.err().print(what + " Type its name to continue: ");
    terminal.err().flush();
    BufferedReader reader =
        new BufferedReader(new InputStreamReader(terminal.in(), StandardCharsets.UTF_8));
    try {
      String typed = reader.readLine();
      if (typed == null || !typed.strip().equals(answer)) {
        throw new UsageException("not confirmed; nothing was done");
      }
    } catch (IOException e) {
      throw new UsageException("the answer cannot be read; nothing was done", e);
    }
  }
}
