// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Real PKCS#11 tokens, by SoftHSM2, which keeps them in files.
 *
 * <p>The library reads its settings and the list of tokens once in a process.
 */
public final class SoftHsm {
  /** The variable that names the settings, for every process that uses the tokens. */
  public static final String VARIABLE = "SOFTHSM2_CONF";

  private static final String PIN = "24680";
  private static final Pattern SLOT = Pattern.compile("reassigned to slot (\\d+)");
  private static final List<Path> LIBRARIES =
      List.of(
          Path.of("/usr/lib/softhsm/libsofthsm2.so"), Path.of("/usr/lib64/softhsm/libsofthsm.so"));

  private final Path settings;
  private final Path tokens;

  /** Writes the settings, for tokens beside them. */
  public SoftHsm(Path settings) {
    this.settings = settings.toAbsolutePath();
    try {
      Path directory = requireNonNull(this.settings.getParent());
      Files.createDirectories(directory);
      tokens = Files.createTempDirectory(directory, "tokens");
      Files.writeString(
          this.settings, "directories.tokendir = " + tokens + "\nlog.level = ERROR\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Path settings() {
    return settings;
  }

  /**
   * The PKCS#11 library.
   *
   * @throws IllegalStateException if it is not installed
   */
  public static Path library() {
    return LIBRARIES.stream()
        .filter(Files::exists)
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException(
                "this test needs a PKCS#11 token: install the Debian package softhsm2"));
  }

  /** Makes an empty token, and returns its slot. */
  public long newToken(String label) {
    ProcessBuilder command =
        new ProcessBuilder(
                "softhsm2-util",
                "--init-token",
                "--free",
                "--label",
                label,
                "--pin",
                PIN,
                "--so-pin",
                PIN)
            .redirectErrorStream(true);
    command.environment().put(VARIABLE, settings.toString());
    try {
      Process process = command.start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      Matcher slot = SLOT.matcher(output);
      if (process.waitFor() != 0 || !slot.find()) {
        throw new IllegalStateException("no token was made: " + output);
      }
      return Long.parseLong(slot.group(1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Takes all tokens out, or puts them back. */
  public void take(boolean out) {
    Path away = tokens.resolveSibling(tokens.getFileName() + "-out");
    try {
      Files.move(out ? tokens : away, out ? away : tokens);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the PIN of all tokens to a file. */
  public static Path writePin(Path file) {
    return writeOwnerOnly(file, PIN + "\n");
  }

  static Path writeOwnerOnly(Path file, String text) {
    try {
      Files.writeString(file, text);
      return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
