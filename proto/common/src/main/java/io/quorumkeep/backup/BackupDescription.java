// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import io.quorumkeep.common.Hashing;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a backup is of. It is no secret. The parts of the backup are bound to its text.
 *
 * @param clusterId the cluster's id
 * @param cluster the name of the cluster with its trust domain, as {@code example.org/production}
 * @param takenAt log time of the last entry that is in it
 * @param term of that entry
 * @param index of that entry
 * @param auditSequence the last audit record that is in it
 * @param auditHead the audit chain after that record, in lower-case hexadecimal
 * @param featureLevel of the cluster; an older build cannot restore it
 * @param epochs whose secrets are in it
 */
public record BackupDescription(
    String clusterId,
    String cluster,
    Instant takenAt,
    long term,
    long index,
    long auditSequence,
    String auditHead,
    int featureLevel,
    List<Integer> epochs) {
  /** Some backups have their numbers in digits of another script. All of Java reads those too. */
  private static final Pattern TEXT =
      Pattern.compile(
          """
          quorumkeep-backup 1
          cluster ([0-9a-f-]{36}) ([!-~]{3,400})
          time ([0-9TZ:.-]{1,40})
          position (\\p{Nd}{1,18}) (\\p{Nd}{1,18})
          audit (\\p{Nd}{1,18}) ([0-9a-f]{64})
          level (\\p{Nd}{1,9})
          epochs ([0-9]{1,9}(?: [0-9]{1,9}){0,7})
          """);

  public BackupDescription {
    epochs = List.copyOf(epochs);
  }

  /** Seven lines, each of which ends with a line feed. */
  public String text() {
    return String.format(
        Locale.ROOT,
        """
        quorumkeep-backup 1
        cluster %s %s
        time %s
        position %d %d
        audit %d %s
        level %d
        epochs %s
        """,
        clusterId,
        cluster,
        takenAt,
        term,
        index,
        auditSequence,
        auditHead,
        featureLevel,
        epochs.stream().map(String::valueOf).collect(Collectors.joining(" ")));
  }

  /**
   * Reads what {@link #text} wrote.
   *
   * @throws BackupException if it is anything else
   */
  public static BackupDescription parse(String text) {
    Matcher found = TEXT.matcher(text);
    if (!found.matches()) {
      throw new BackupException("not a backup description, or in a newer format");
    }
    try {
      return new BackupDescription(
          found.group(1),
          found.group(2),
          Instant.parse(found.group(3)),
          Long.parseLong(found.group(4)),
          Long.parseLong(found.group(5)),
          Long.parseLong(found.group(6)),
          found.group(7),
          Integer.parseInt(found.group(8)),
          List.of(found.group(9).split(" ", -1)).stream().map(Integer::valueOf).toList());
    } catch (DateTimeException e) {
      throw new BackupException("the backup has an invalid timestamp", e);
    }
  }

  /** What the parts are bound to: the associated data of each of them. */
  public byte[] digest() {
    return Hashing.sha256(text().getBytes(StandardCharsets.UTF_8));
  }
}
