// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The text files of NIST's validation program, and others that look like them: lines {@code name =
 * value}, an empty line after each case, and lines {@code [name = value]} for all cases that
 * follow.
 */
final class NistResponseFile {
  private NistResponseFile() {}

  /**
   * One case. Names are in lower case.
   *
   * @param file the name of its file
   * @param line where it begins
   * @param section the last line in brackets, without them
   */
  record Block(String file, int line, String section, Map<String, String> values) {
    boolean has(String name) {
      return values.containsKey(name);
    }

    String text(String name) {
      return values.getOrDefault(name, "");
    }

    int number(String name) {
      return Integer.parseInt(text(name));
    }

    /** Hexadecimal digits, or text in quotation marks. */
    byte[] bytes(String name) {
      String text = text(name);
      if (text.startsWith("\"")) {
        return text.substring(1, text.length() - 1).getBytes(StandardCharsets.UTF_8);
      }
      return SchemeLookup.hex(text.length() % 2 == 0 ? text : "0" + text);
    }
  }

  /**
   * The cases of a file.
   *
   * @param shared names of values that stand before several cases and hold for all of them
   */
  static List<Block> read(Path file, Set<String> shared) throws IOException {
    Parser parser = new Parser(String.valueOf(file.getFileName()), shared);
    for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
      parser.read(line.strip());
    }
    parser.read("");
    return parser.blocks;
  }

  private static final class Parser {
    private final List<Block> blocks = new ArrayList<>();
    private final Map<String, String> common = new HashMap<>();
    private final Map<String, String> values = new HashMap<>();
    private final String file;
    private final Set<String> shared;
    private String section = "";
    private int line;
    private int start;

    Parser(String file, Set<String> shared) {
      this.file = file;
      this.shared = shared;
    }

    void read(String text) {
      line++;
      if (text.isEmpty()) {
        finish();
      } else if (text.startsWith("[B.") || text.startsWith("#")) {
        return; // Only the name of a method in an appendix, or a comment.
      } else if (text.startsWith("[") && text.endsWith("]")) {
        section = text.substring(1, text.length() - 1).strip();
        put(common, section);
      } else {
        start = values.isEmpty() ? line : start;
        put(values, text);
      }
    }

    private void finish() {
      if (values.isEmpty()) {
        return;
      }
      Map<String, String> all = new HashMap<>(common);
      all.putAll(values);
      blocks.add(new Block(file, start, section, all));
      values.keySet().retainAll(shared);
      common.putAll(values);
      values.clear();
    }

    private static void put(Map<String, String> values, String text) {
      int equals = text.indexOf('=');
      String name = equals < 0 ? text : text.substring(0, equals);
      values.put(
          name.strip().toLowerCase(Locale.ROOT),
          equals < 0 ? "" : text.substring(equals + 1).strip());
    }
  }
}
