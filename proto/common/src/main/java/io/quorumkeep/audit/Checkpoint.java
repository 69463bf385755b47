// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import java.time.Instant;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a cluster says of its audit trail at one record: the text of a signed note. Nobody changes
 * the arrays.
 *
 * @param origin names the cluster
 * @param size the leaves of the Merkle tree, one for each record
 * @param sequence the last record that is covered
 * @param chainHead the head of the chain after that record
 * @param stateDigest covers all events since the tree began
 * @param time log time
 */
public record Checkpoint(
    String origin,
    long size,
    byte[] root,
    long sequence,
    byte[] chainHead,
    byte[] stateDigest,
    Instant time) {
  private static final Pattern TEXT =
      Pattern.compile(
          """
          (\\S+)
          (\\d+)
          (\\S+)
          sequence (\\d+)
          chain ([0-9a-f]{64})
          state ([0-9a-f]{64})
          time (\\d+)
          """);

  public Checkpoint {
    if (size < 1 || size > sequence || root.length != MerkleProofs.HASH_BYTES) {
      throw new IllegalArgumentException("the checkpoint has an invalid size or root");
    }
  }

  /** The name under which a cluster signs. */
  public static String originOf(String clusterId) {
    return "quorumkeep/" + clusterId;
  }

  /**
   * Reads the text of a note.
   *
   * @throws IllegalArgumentException if it is no checkpoint of Quorumkeep
   */
  public static Checkpoint parse(String text) {
    Matcher lines = TEXT.matcher(text);
    if (!lines.matches()) {
      throw new IllegalArgumentException("this is not a checkpoint of a Quorumkeep cluster");
    }
    return new Checkpoint(
        lines.group(1),
        NoteText.number(lines.group(2)),
        NoteText.bytes(lines.group(3)),
        NoteText.number(lines.group(4)),
        HexFormat.of().parseHex(lines.group(5)),
        HexFormat.of().parseHex(lines.group(6)),
        Instant.ofEpochMilli(NoteText.number(lines.group(7))));
  }

  /** The record that is the first leaf of the tree. */
  public long firstSequence() {
    return sequence - size + 1;
  }

  /** Whether both say the same of the same records, though perhaps at different times. */
  public boolean hasTrailOf(Checkpoint other) {
    return equals(
        new Checkpoint(
            other.origin,
            other.size,
            other.root,
            other.sequence,
            other.chainHead,
            other.stateDigest,
            time));
  }

  /** What is signed. */
  public String text() {
    return String.join(
        "\n",
        origin,
        Long.toString(size),
        NoteText.base64(root),
        "sequence " + sequence,
        "chain " + HexFormat.of().formatHex(chainHead),
        "state " + HexFormat.of().formatHex(stateDigest),
        "time " + time.toEpochMilli(),
        "");
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Checkpoint that && text().equals(that.text());
  }

  @Override
  public int hashCode() {
    return text().hashCode();
  }
}
