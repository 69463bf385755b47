// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import io.quorumkeep.client.QuorumkeepException;
import java.io.PrintWriter;

/** Tells what a demonstration does, step by step. */
final class DemoSteps {
  private final PrintWriter out;
  private int step;

  DemoSteps(PrintWriter out) {
    this.out = out;
  }

  void step(String what) {
    out.println();
    out.println(++step + ". " + what);
    out.flush();
  }

  void show(String line) {
    out.println("   " + line);
    out.flush();
  }

  /** Says that every step held. */
  void end() {
    out.println("demo: ok");
    out.flush();
  }

  void expect(boolean holds, String what) {
    expectQuietly(holds, what);
    show(what);
  }

  static void expectQuietly(boolean holds, String what) {
    if (!holds) {
      throw new IllegalStateException("demo check failed: " + what);
    }
  }

  /** The name of a state or phase, without the prefix that the messages have. */
  static String name(Enum<?> value) {
    return value.name().replaceFirst(".*(STATE|PHASE|ALGORITHM|DECISION)_", "");
  }

  /** Why the request is refused. */
  static String reasonOf(Runnable request) {
    try {
      request.run();
      return "nothing was refused";
    } catch (QuorumkeepException e) {
      return e.reason();
    }
  }
}
