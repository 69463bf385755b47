// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.audit;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.Hashing;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Follows the hash chain of the audit trail from record to record.
 *
 * <p>{@code head = SHA-256(previous head ‖ SHA-256(canonical encoding))}, from 32 zero bytes before
 * record 1, with sequence numbers 1, 2, 3 …. So a record that was changed, removed, added, repeated
 * or moved shows at its place, and whoever knows one head knows that nothing before it was touched.
 * What the chain alone cannot show is that records are missing at the end: compare the last head.
 *
 * <p>Not safe for use by many threads.
 */
public final class AuditChainVerifier {
  private static final int HEAD_BYTES = 32;

  /** The head before record 1. */
  private static final ByteString GENESIS = ByteString.copyFrom(new byte[HEAD_BYTES]);

  private final MessageDigest sha256 = Hashing.newSha256();
  private ByteString head = GENESIS;
  private long records;
  private long firstSequence;
  private long lastSequence;
  private boolean startTrusted;

  /** Where the files before this one end, and whether this one is yet to begin. */
  private long joint;

  private ByteString jointHead = GENESIS;
  private boolean joining;

  /**
   * Takes the next record.
   *
   * @return what is wrong with it; then the verifier must not be used further
   */
  public Optional<ChainBreak> accept(ClaimedRecord claimed) {
    long sequence = claimed.record().getSequence();
    Optional<String> problem;
    if (records == 0) {
      problem = begin(claimed);
    } else {
      problem = joining && sequence <= lastSequence ? beginAgain(claimed) : follow(claimed);
    }
    joining = false;
    if (problem.isEmpty()) {
      problem = link(claimed);
    }
    if (problem.isEmpty()
        && sequence == joint
        && !claimed.record().getChainHead().equals(jointHead)) {
      problem = Optional.of("differs from the same record in the previous file");
    }
    if (problem.isPresent()) {
      return Optional.of(new ChainBreak(sequence, problem.get()));
    }
    head = claimed.record().getChainHead();
    lastSequence = sequence;
    records += sequence > joint ? 1 : 0;
    return Optional.empty();
  }

  /**
   * Says that a file ends here. The next one may begin with records that were in this one, for a
   * file that is copied and then emptied gets some of them again; they must be the same.
   *
   * @return what is wrong with the file; then the verifier must not be used further
   */
  public Optional<ChainBreak> endOfFile() {
    if (lastSequence < joint) {
      return Optional.of(
          new ChainBreak(
              lastSequence + 1,
              "the file ends before the previous one: list the files in order, oldest first"));
    }
    joint = lastSequence;
    jointHead = head;
    joining = true;
    return Optional.empty();
  }

  /** What was verified so far. */
  public ChainSummary summary() {
    return new ChainSummary(
        records,
        firstSequence,
        lastSequence,
        HexFormat.of().formatHex(head.toByteArray()),
        startTrusted);
  }

  private Optional<String> begin(ClaimedRecord claimed) {
    long sequence = claimed.record().getSequence();
    if (sequence < 1) {
      return Optional.of("sequence numbers start at 1");
    }
    firstSequence = sequence;
    if (sequence == 1) {
      return sameAsHead(claimed);
    }
    startTrusted = true;
    return beginAgain(claimed);
  }

  /** Takes the head before the record on trust. */
  private Optional<String> beginAgain(ClaimedRecord claimed) {
    head = claimed.previousHead();
    return head.size() == HEAD_BYTES
        ? Optional.empty()
        : Optional.of("the records start here, without a valid previous head");
  }

  private Optional<String> follow(ClaimedRecord claimed) {
    long sequence = claimed.record().getSequence();
    long expected = lastSequence + 1;
    if (sequence == expected) {
      return sameAsHead(claimed);
    }
    if (sequence <= lastSequence) {
      return Optional.of("follows record " + lastSequence + ": repeated or out of order");
    }
    String missing =
        sequence == expected + 1
            ? "record " + expected + " is"
            : "records " + expected + " to " + (sequence - 1) + " are";
    return Optional.of("follows record " + lastSequence + ": " + missing + " missing");
  }

  private Optional<String> sameAsHead(ClaimedRecord claimed) {
    return claimed.previousHead().isEmpty() || claimed.previousHead().equals(head)
        ? Optional.empty()
        : Optional.of("its previous head does not match the previous record");
  }

  private Optional<String> link(ClaimedRecord claimed) {
    byte[] canonical;
    try {
      canonical = CanonicalEncoding.encode(claimed.record());
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    ByteString shown = claimed.record().getCanonical();
    if (!shown.isEmpty() && !shown.equals(ByteString.copyFrom(canonical))) {
      return Optional.of("its fields do not match its canonical encoding");
    }
    byte[] leaf = sha256.digest(canonical);
    sha256.update(head.toByteArray());
    ByteString computed = ByteString.copyFrom(sha256.digest(leaf));
    return computed.equals(claimed.record().getChainHead())
        ? Optional.empty()
        : Optional.of("its fields do not hash to its head: it was changed");
  }
}
