// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of a signed note that tells a witness that a restore has replaced a cluster. It is
 * signed with that cluster's checkpoint keys. Its first line has spaces, so it is never a valid
 * checkpoint.
 *
 * @param origin of the cluster that was replaced
 * @param successor the name of the new cluster with its trust domain
 */
public record SuccessorNotice(String origin, String successor, Instant time) {
  private static final Pattern TEXT =
      Pattern.compile(
          """
          quorumkeep successor notice 1
          origin ([!-~]{1,400})
          successor ([!-~]{1,400})
          time (\\d+)
          """);

  /**
   * Reads the text of a note.
   *
   * @throws IllegalArgumentException if it is anything else
   */
  public static SuccessorNotice parse(String text) {
    Matcher lines = TEXT.matcher(text);
    if (!lines.matches()) {
      throw new IllegalArgumentException("this is not a successor notice");
    }
    return new SuccessorNotice(
        lines.group(1), lines.group(2), Instant.ofEpochMilli(NoteText.number(lines.group(3))));
  }

  /** What is signed. */
  public String text() {
    return String.join(
        "\n",
        "quorumkeep successor notice 1",
        "origin " + origin,
        "successor " + successor,
        "time " + time.toEpochMilli(),
        "");
  }
}
