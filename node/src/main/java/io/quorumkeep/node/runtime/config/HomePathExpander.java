// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import java.nio.file.Path;
import java.util.Map;

/** Paths as people type them where no shell replaces {@code ~}: in files, and behind {@code =}. */
public final class HomePathExpander {
  private HomePathExpander() {}

  /**
   * The path, which may begin with {@code ~/}.
   *
   * @param environment has {@code HOME}
   * @throws IllegalArgumentException if it is none
   */
  public static Path of(String text, Map<String, String> environment) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("expected a path, found nothing");
    }
    String home = environment.get("HOME");
    return text.startsWith("~/") && home != null ? Path.of(home, text.substring(2)) : Path.of(text);
  }
}
