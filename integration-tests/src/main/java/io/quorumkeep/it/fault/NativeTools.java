// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import io.quorumkeep.dev.cluster.ClusterOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Compiles the C sources of this package, and runs system commands. */
final class NativeTools {
  private static final String PRELOAD = "LD_PRELOAD";
  private static final long TIMEOUT_MINUTES = 3;
  private static final Map<String, Path> COMPILED = new HashMap<>();

  private NativeTools() {}

  /** Compiles {@code name.c} once per process. The result is deleted on exit. */
  static synchronized Path compile(String name, String... flags) {
    return COMPILED.computeIfAbsent(name, unused -> build(name, flags));
  }

  private static Path build(String name, String... flags) {
    try (InputStream text = NativeTools.class.getResourceAsStream(name + ".c")) {
      Path directory = Files.createTempDirectory("quorumkeep-native-");
      Path source = directory.resolve(name + ".c");
      Path binary = directory.resolve(name);
      Stream.of(directory, source, binary).forEach(path -> path.toFile().deleteOnExit());
      Files.copy(Objects.requireNonNull(text), source);
      Stream<String> command = Stream.of("gcc", "-O1", "-o", binary.toString(), source.toString());
      run(Stream.concat(command, Stream.of(flags)).toArray(String[]::new));
      return binary;
    } catch (IOException | IllegalStateException e) {
      throw new IllegalStateException(
          "cannot compile " + name + ".c, which needs gcc and libc6-dev: " + e.getMessage(), e);
    }
  }

  /** Adds a library to those that the nodes preload. */
  static ClusterOptions preload(ClusterOptions options, Path library) {
    String others = options.environment().get(PRELOAD);
    return options.withEnvironment(PRELOAD, (others == null ? "" : others + ":") + library);
  }

  /** Runs a command that prints little, and throws {@link IllegalStateException} if it fails. */
  static void run(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
        process.destroyForcibly();
        throw new IllegalStateException(command[0] + " timed out");
      }
      if (process.exitValue() != 0) {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        throw new IllegalStateException(command[0] + " failed: " + output.strip());
      }
    } catch (IOException e) {
      throw new IllegalStateException(e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for " + command[0], e);
    }
  }
}
