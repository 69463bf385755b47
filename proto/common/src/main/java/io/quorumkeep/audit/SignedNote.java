// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A text with signatures, as c2sp.org/signed-note defines it. Nothing is verified here.
 *
 * @param text ends with a line feed
 */
public record SignedNote(String text, List<Line> signatures) {
  /** No note is longer, in characters. */
  public static final int MAX_LENGTH = 128 << 10;

  private static final int MAX_SIGNATURES = 32;
  private static final Pattern LINE = Pattern.compile("— ([^\\s+]+) (\\S+)\n");

  /**
   * One signature.
   *
   * @param name of the key
   */
  public record Line(String name, int keyId, byte[] signature) {
    @Override
    public String toString() {
      ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + signature.length);
      return "— " + name + " " + NoteText.base64(bytes.putInt(keyId).put(signature).array()) + "\n";
    }
  }

  public SignedNote {
    signatures = List.copyOf(signatures);
  }

  /**
   * Reads a note.
   *
   * @throws IllegalArgumentException if it is none
   */
  public static SignedNote parse(String note) {
    int end = note.lastIndexOf("\n\n");
    if (end < 0 || note.length() > MAX_LENGTH || note.chars().anyMatch(c -> c < ' ' && c != '\n')) {
      throw new IllegalArgumentException(
          "a signed note must have text, an empty line and signatures, and no control"
              + " characters");
    }
    return new SignedNote(note.substring(0, end + 1), parseLines(note.substring(end + 2)));
  }

  /** Reads signatures without their text, as a witness answers. */
  public static List<Line> parseLines(String lines) {
    List<Line> all = new ArrayList<>();
    Matcher line = LINE.matcher(lines);
    for (int at = 0; at < lines.length() || all.isEmpty(); at = line.end()) {
      byte[] bytes =
          line.region(at, lines.length()).lookingAt() ? NoteText.bytes(line.group(2)) : new byte[0];
      if (bytes.length <= Integer.BYTES || all.size() == MAX_SIGNATURES) {
        throw new IllegalArgumentException(
            "a note must end with 1 to " + MAX_SIGNATURES + " lines such as \"— name base64\"");
      }
      all.add(
          new Line(
              line.group(1),
              ByteBuffer.wrap(bytes).getInt(),
              Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length)));
    }
    return all;
  }

  /** The same text with more signatures. */
  public SignedNote and(List<Line> more) {
    return new SignedNote(text, Stream.concat(signatures.stream(), more.stream()).toList());
  }

  @Override
  public String toString() {
    return text + "\n" + signatures.stream().map(Line::toString).collect(Collectors.joining());
  }
}
