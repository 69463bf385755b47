// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import java.util.Locale;

/** A single-line progress indicator. Silent for programs. */
public final class ProgressIndicator implements AutoCloseable {
  private static final long INTERVAL_NANOS = 200_000_000;
  private static final int WIDTH = 30;

  private final Terminal terminal;
  private final long total;
  private final long start = System.nanoTime();
  private long shown;

  /** Begins; {@code total} is what counts as all, in bytes, or 0 if nobody knows. */
  public ProgressIndicator(Terminal terminal, long total) {
    this.terminal = terminal;
    this.total = total;
  }

  public void at(long bytes) {
    at(bytes, total == 0 ? 0 : bytes / (double) total);
  }

  /** For one who knows how far it is better than how much there is. */
  public void at(long bytes, double part) {
    long now = System.nanoTime() - start;
    if (terminal.inIsTerminal() && now - shown >= INTERVAL_NANOS) {
      shown = now;
      int done = (int) Math.min(WIDTH, WIDTH * part);
      terminal
          .err()
          .printf(
              Locale.ROOT,
              "\r[%s%s] %3d %%  %,d MiB/s ",
              "#".repeat(done),
              " ".repeat(WIDTH - done),
              (int) Math.min(100, 100 * part),
              (bytes * 1_000 / now * 1_000_000) >> 20);
      terminal.err().flush();
    }
  }

  @Override
  public void close() {
    if (shown > 0) {
      terminal.err().print("\r" + " ".repeat(WIDTH + 24) + "\r");
      terminal.err().flush();
    }
  }
}
