// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Makes copies of evidence with one change each, by the name of the change. Where it can, a copy
 * keeps the right form, so that only a hash or a signature gives it away.
 */
final class TamperedEvidence {
  /** The names and values of JSON. */
  static final String JSON_FIELD = "\"[^\"]*\"|\\d+|true|false";

  private TamperedEvidence() {}

  /** Each match of {@code field} with another character in its middle. */
  static Map<String, String> ofFields(String text, String field) {
    Map<String, String> copies = new LinkedHashMap<>();
    for (MatchResult match : Pattern.compile(field).matcher(text).results().toList()) {
      int at = (match.start() + match.end()) / 2;
      String around = text.substring(Math.max(0, at - 30), at + 1);
      copies.put("character " + at + ", after " + around, changed(text, at));
    }
    assertThat(copies).as("matches of " + field).isNotEmpty();
    return copies;
  }

  /** Each line of a checkpoint or proof changed and removed, and each part of each signature. */
  static Map<String, String> ofLines(String text) {
    Map<String, String> copies = new LinkedHashMap<>();
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      String name = "line " + (i + 1) + " ";
      copies.put(name + "removed", replaced(lines, i));
      copies.put(name + "begins with a space", replaced(lines, i, " " + line));
      if (line.endsWith("=")) {
        int last = line.indexOf('=') - 1;
        String same =
            line.substring(0, last) + (char) (line.charAt(last) + 1) + line.substring(last + 1);
        copies.put(name + "with bits left over", replaced(lines, i, same));
      }
      if (line.startsWith("— ")) {
        copies.put(name + "of another signer", replaced(lines, i, changed(line, 2)));
        // In the id of the key, in the time of a cosignature, and in both halves of a signature.
        for (int at : new int[] {0, 11, 20, 60}) {
          copies.put(name + "at byte " + at, replaced(lines, i, withOtherByte(line, at)));
        }
      } else if (!line.isEmpty()) {
        int at = line.length() - (line.endsWith("=") ? 4 : 1);
        copies.put(name + "changed", replaced(lines, i, changed(line, at)));
        copies.put(name + "twice", replaced(lines, i, line, line));
      }
    }
    return copies;
  }

  /** Each byte of the record in a proof, and of the head before it. */
  static Map<String, String> ofRecordIn(String proof) {
    Map<String, String> copies = new LinkedHashMap<>();
    List<String> lines = proof.lines().toList();
    String extra = lines.get(1);
    for (int at = 0; at < bytesOf(extra).length; at++) {
      copies.put("byte " + at + " of extra", replaced(lines, 1, withOtherByte(extra, at)));
    }
    return copies;
  }

  /** A proof whose record has another text of the same length. */
  static String withOtherText(String proof, String text, String other) {
    List<String> lines = proof.lines().toList();
    byte[] extra =
        new String(bytesOf(lines.get(1)), ISO_8859_1).replace(text, other).getBytes(ISO_8859_1);
    return replaced(lines, 1, "extra " + Base64.getEncoder().encodeToString(extra));
  }

  /** The lines as a text, with others in the place of one. */
  static String replaced(List<String> lines, int index, String... others) {
    List<String> copy = new ArrayList<>(lines);
    copy.remove(index);
    copy.addAll(index, List.of(others));
    return String.join("\n", copy) + "\n";
  }

  /** These two digits are also hexadecimal and base64. */
  static String changed(String text, int at) {
    return text.substring(0, at) + (text.charAt(at) == '1' ? '2' : '1') + text.substring(at + 1);
  }

  private static String withOtherByte(String line, int at) {
    byte[] bytes = bytesOf(line);
    bytes[at] ^= 2;
    return line.substring(0, line.lastIndexOf(' ') + 1) + Base64.getEncoder().encodeToString(bytes);
  }

  private static byte[] bytesOf(String line) {
    return Base64.getDecoder().decode(line.substring(line.lastIndexOf(' ') + 1));
  }
}
