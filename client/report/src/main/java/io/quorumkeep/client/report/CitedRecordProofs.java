// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.RecordProof;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.v1.ProveAuditRecordsRequest;
import io.quorumkeep.v1.RecordPath;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;

/**
 * The proofs of the records that a report names, under one checkpoint.
 *
 * @param bytes as docs/guides/report.md describes them
 * @param gaps say why records have no proof
 */
@SuppressWarnings("ArrayRecordComponent") // They are never compared.
record CitedRecordProofs(byte[] bytes, Set<Long> proven, List<String> gaps) {
  private static final int RECORDS_IN_A_CALL = 100;
  private static final int MOST_BYTES = 32 << 20;

  static CitedRecordProofs fetch(
      QuorumkeepAdmin admin, SignedNote note, SortedSet<Long> cited, Consumer<String> progress) {
    Checkpoint checkpoint = Checkpoint.parse(note.text());
    List<Long> wanted =
        List.copyOf(cited.subSet(checkpoint.firstSequence(), checkpoint.sequence() + 1));
    String ending = note.toString();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(ending.getBytes(StandardCharsets.UTF_8));
    Set<Long> proven = new HashSet<>();
    int asked = 0;
    while (asked < wanted.size() && out.size() < MOST_BYTES) {
      List<Long> next = wanted.subList(asked, Math.min(wanted.size(), asked + RECORDS_IN_A_CALL));
      for (RecordPath path : paths(admin, checkpoint, next)) {
        asked++;
        if (!path.getCanonical().isEmpty()) {
          RecordProof proof = leadingTo(checkpoint, RecordProof.of(path, note));
          String text = proof.toString();
          out.write(0);
          out.writeBytes(
              text.substring(0, text.length() - ending.length()).getBytes(StandardCharsets.UTF_8));
          proven.add(proof.sequence());
        }
      }
      progress.accept("got the proofs of " + asked + " of " + wanted.size() + " records");
    }
    int unasked = wanted.size() - asked;
    // Record 1 precedes the Merkle tree in every cluster, so it is no gap.
    int first = cited.contains(1L) && checkpoint.firstSequence() > 1 ? 1 : 0;
    return new CitedRecordProofs(
        out.toByteArray(), proven, gaps(cited.size() - proven.size() - unasked - first, unasked));
  }

  private static List<RecordPath> paths(
      QuorumkeepAdmin admin, Checkpoint checkpoint, List<Long> sequences) {
    List<RecordPath> paths =
        admin
            .proveAuditRecords(
                ProveAuditRecordsRequest.newBuilder()
                    .addAllSequences(sequences)
                    .setTreeSize(checkpoint.size())
                    .build())
            .getPathsList();
    if (paths.isEmpty()) {
      throw new ReportException("the cluster returned nothing for record " + sequences.get(0));
    }
    return paths;
  }

  private static RecordProof leadingTo(Checkpoint checkpoint, RecordProof proof) {
    if (!proof.leadsTo(checkpoint)) {
      throw new ReportException(
          "the proof of record " + proof.sequence() + " does not lead to the signed checkpoint");
    }
    return proof;
  }

  private static List<String> gaps(int unprovable, int unasked) {
    List<String> gaps = new ArrayList<>();
    if (unprovable > 0) {
      gaps.add("Records in parentheses have no proof here (" + unprovable + " in all).");
    }
    if (unasked > 0) {
      gaps.add(
          "The newest "
              + unasked
              + " records are in parentheses and have no proof here, because the file would be too"
              + " large. Ask for fewer requirements, lines or days.");
    }
    return gaps;
  }
}
