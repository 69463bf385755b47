// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import io.quorumkeep.dev.cluster.ThirdPartyClients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The blocks of code of a page in {@code docs}, so that tests run them as they stand. */
final class DocCodeBlocks {
  private static final String FENCE = "```";

  /** The shared cluster stands in for the one that such a line starts. */
  private static final Pattern STARTS_CLUSTER = Pattern.compile("(deploy/bin/)?quorumkeep dev .*");

  private record Line(String heading, String language, String text) {}

  private final String name;
  private final List<Line> lines = new ArrayList<>();

  /**
   * @param name such as "guides/vault.md"
   */
  DocCodeBlocks(String name) {
    this.name = name;
    String heading = "";
    String language = null;
    for (String line : read(name)) {
      if (line.startsWith(FENCE)) {
        language = language == null ? line.substring(FENCE.length()) : null;
      } else if (language != null) {
        lines.add(new Line(heading, language, line));
      } else if (line.startsWith("## ")) {
        heading = line.substring("## ".length());
      }
    }
  }

  /** The lines of the shell under these headings, in this order. "" is what precedes the first. */
  String sh(String... headings) {
    StringBuilder script = new StringBuilder();
    for (String heading : headings) {
      code("sh", heading)
          .lines()
          .filter(line -> !STARTS_CLUSTER.matcher(line).matches())
          .forEach(line -> script.append(line).append('\n'));
    }
    return script.toString();
  }

  /** All code of a language, such as "python", under a heading of the second level. */
  String code(String language, String heading) {
    String code =
        lines.stream()
            .filter(line -> line.language().equals(language) && line.heading().equals(heading))
            .map(line -> line.text() + "\n")
            .collect(Collectors.joining());
    if (code.isEmpty()) {
      throw new IllegalStateException(name + " has no " + language + " under \"" + heading + "\"");
    }
    return code;
  }

  private static List<String> read(String name) {
    try {
      return Files.readAllLines(ThirdPartyClients.PROJECT.resolve("docs").resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
