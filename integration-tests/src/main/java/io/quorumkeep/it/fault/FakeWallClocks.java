// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Locale;

/** Gives each node of a local cluster a wall clock of its own, by way of libfaketime. */
public final class FakeWallClocks {
  private static final Path LIBRARIES = Path.of("/usr/lib");
  private static final Path LIBRARY = Path.of("faketime", "libfaketimeMT.so.1");

  /** In the directory of each node, which its process runs in. */
  private static final String FILE = "clock";

  private FakeWallClocks() {}

  /**
   * Puts the nodes of a cluster under the library.
   *
   * @throws IllegalStateException if it is not installed
   */
  public static ClusterOptions under(ClusterOptions options) {
    return NativeTools.preload(options, library())
        .withEnvironment("FAKETIME_TIMESTAMP_FILE", FILE)
        // The file is read once a second: at each look at the clock it would cost too much.
        .withEnvironment("FAKETIME_CACHE_DURATION", "1")
        // Only the wall clock: with one of these two alone, the JVM's waits end at once.
        .withEnvironment("FAKETIME_DONT_FAKE_MONOTONIC", "1")
        .withEnvironment("FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  /** Sets the clock of a node, which may run, off by so much from that of the machine. */
  public static void set(NodeProcess node, Duration ahead) {
    Path file = node.directory().resolve(FILE);
    Path next = node.directory().resolve(FILE + ".next");
    try {
      Files.writeString(next, String.format(Locale.ROOT, "%+d%n", ahead.toSeconds()));
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot set the clock of " + node.name(), e);
    }
  }

  private static Path library() {
    try (DirectoryStream<Path> architectures = Files.newDirectoryStream(LIBRARIES)) {
      for (Path each : architectures) {
        Path library = each.resolve(LIBRARY);
        if (Files.exists(library)) {
          return library;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot look into " + LIBRARIES, e);
    }
    throw new IllegalStateException(
        "setting clocks needs libfaketime: install the Debian package libfaketime");
  }
}
