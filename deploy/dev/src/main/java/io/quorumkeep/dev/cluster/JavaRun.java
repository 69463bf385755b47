// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs this Java as another process, for a step in making a class archive. */
final class JavaRun {
  /** As in {@code node.flags}. A class archive must be made and used with the same flag. */
  static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

  private static final long TIMEOUT_MINUTES = 10;

  private JavaRun() {}

  /** Waits for its end, and throws unless it has succeeded. */
  static void complete(List<String> arguments, Path log) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(arguments);
    command.add(0, NATIVE_ACCESS);
    command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    // The user's settings are meant for another cluster.
    builder.environment().keySet().removeIf(name -> name.startsWith("QUORUMKEEP_"));
    builder.environment().put("XDG_CONFIG_HOME", log.resolveSibling("no-settings").toString());
    Process java = builder.start();
    try {
      if (!java.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES) || java.exitValue() != 0) {
        throw new IllegalStateException("Java failed; see " + log);
      }
    } finally {
      java.destroyForcibly();
    }
  }
}
