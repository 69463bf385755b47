// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.v1.RecordPath;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shows that one audit record is covered by a checkpoint. Its text is that of c2sp.org/tlog-proof.
 * Nobody changes the arrays.
 *
 * @param previousHead the head of the chain before the record
 * @param canonical the record
 * @param index of its leaf
 */
public record RecordProof(
    byte[] previousHead, byte[] canonical, long index, List<byte[]> path, SignedNote note) {
  private static final String HEADER = "c2sp.org/tlog-proof@v1\n";
  private static final Pattern START =
      Pattern.compile(HEADER.replace(".", "\\.") + "extra (\\S+)\nindex (\\d+)\n");

  public RecordProof {
    if (previousHead.length != MerkleProofs.HASH_BYTES || canonical.length <= Long.BYTES) {
      throw new IllegalArgumentException("a proof must have a chain head and a record");
    }
    path = List.copyOf(path);
  }

  /** The proof that the cluster answered with. */
  public static RecordProof of(RecordPath path, SignedNote note) {
    return new RecordProof(
        path.getPreviousHead().toByteArray(),
        path.getCanonical().toByteArray(),
        path.getIndex(),
        path.getHashesList().stream().map(ByteString::toByteArray).toList(),
        note);
  }

  /**
   * Reads a proof. Nothing is verified.
   *
   * @throws IllegalArgumentException if it is none
   */
  public static RecordProof parse(String text) {
    Matcher start = START.matcher(text);
    int end = text.indexOf("\n\n");
    if (!start.lookingAt() || end < 0) {
      throw new IllegalArgumentException(
          "a proof must start with the lines \"" + HEADER.strip() + "\", \"extra\" and \"index\"");
    }
    byte[] extra = NoteText.bytes(start.group(1));
    int split = Math.min(extra.length, MerkleProofs.HASH_BYTES);
    return new RecordProof(
        Arrays.copyOf(extra, split),
        Arrays.copyOfRange(extra, split, extra.length),
        NoteText.number(start.group(2)),
        NoteText.hashes(text.substring(start.end(), end + 1)),
        SignedNote.parse(text.substring(end + 2)));
  }

  /** The number of the record, which follows the byte of its format. */
  public long sequence() {
    return ByteBuffer.wrap(canonical).getLong(1);
  }

  /** The head of the chain after the record. */
  public byte[] head() {
    return Hashing.sha256(previousHead, Hashing.sha256(canonical));
  }

  /** Whether the path leads from the record to the root of a checkpoint that the caller trusts. */
  public boolean leadsTo(Checkpoint checkpoint) {
    return sequence() == checkpoint.firstSequence() + index
        && MerkleProofs.includes(checkpoint.size(), checkpoint.root(), index, head(), path);
  }

  @Override
  public String toString() {
    ByteBuffer extra = ByteBuffer.allocate(previousHead.length + canonical.length);
    return HEADER
        + ("extra " + NoteText.base64(extra.put(previousHead).put(canonical).array()) + "\n")
        + ("index " + index + "\n")
        + NoteText.lines(path)
        + "\n"
        + note;
  }
}
