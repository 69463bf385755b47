// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import io.quorumkeep.node.domain.Principal;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one copy holds durably.
 *
 * @param copy as a policy names it
 * @param archiveId tells backup archives with the same name apart; empty for a listener
 * @param sequence the last audit record that it holds together with the epoch secrets
 * @param index the log index of that state
 * @param confirmedAt log time; null if it has confirmed nothing
 * @param epochs whose secrets it holds; empty if that is unknown
 * @param offer the fingerprint of the next epoch's secret, if a listener holds it; else empty
 * @param principal who reports for an archive; empty for a listener, and at lower feature levels
 * @param archive {@link ArchiveReport#NONE} for a listener
 */
public record OffsiteMark(
    String copy,
    String archiveId,
    long sequence,
    long index,
    @Nullable Instant confirmedAt,
    List<Integer> epochs,
    String offer,
    String principal,
    ArchiveReport archive) {
  public OffsiteMark {
    epochs = epochs.stream().distinct().sorted().toList();
  }

  /** A report, before the log has said whose it is. */
  public OffsiteMark(
      String copy,
      String archiveId,
      long sequence,
      long index,
      @Nullable Instant confirmedAt,
      List<Integer> epochs,
      String offer) {
    this(copy, archiveId, sequence, index, confirmedAt, epochs, offer, "", ArchiveReport.NONE);
  }

  public static OffsiteMark none(String copy) {
    return new OffsiteMark(copy, "", 0, 0, null, List.of(), "");
  }

  public boolean isArchive() {
    return copy.startsWith(OffsitePolicy.ARCHIVES);
  }

  /** An archive without known epochs is writing its first base or is damaged, and may hold any. */
  public boolean mayHoldEpochBefore(int epoch) {
    return knownEpochs().isEmpty() || epochs.get(0) < epoch;
  }

  /**
   * An archiver reports the epochs in its catalog. After a rollback the store may have older ones,
   * so the list is complete only once the archiver has swept the store.
   */
  public List<Integer> knownEpochs() {
    return archive.sweepIndex() > 0 ? List.of() : epochs;
  }

  /** A copy has the same ID, but its sweep says nothing about a damaged original elsewhere. */
  public boolean supersedes(OffsiteMark forgotten) {
    return archiveId.equals(forgotten.archiveId)
        && principal.equals(forgotten.principal)
        && (forgotten.archive.sweepIndex() == 0
            || archive.location().equals(forgotten.archive.location()));
  }

  OffsiteMark at(long nextSequence, long nextIndex, @Nullable Instant time) {
    return new OffsiteMark(
        copy, archiveId, nextSequence, nextIndex, time, epochs, offer, principal, archive);
  }

  public OffsiteMark withdrawn() {
    return at(0, 0, null);
  }

  /**
   * A damaged archive may have been rolled back, and then it has secrets again that it had
   * destroyed.
   */
  public OffsiteMark withUnknownEpochs() {
    return new OffsiteMark(
        copy, archiveId, sequence, index, confirmedAt, List.of(), offer, principal, archive);
  }

  /** No base before this log index counts from now on. */
  OffsiteMark requiringBase(long baseIndex) {
    return with(archive.withMinBaseIndex(Math.max(archive.minBaseIndex(), baseIndex)));
  }

  public OffsiteMark with(ArchiveReport next) {
    return new OffsiteMark(
        copy, archiveId, sequence, index, confirmedAt, epochs, offer, principal, next);
  }

  public OffsiteMark reportedBy(Principal reporter) {
    return new OffsiteMark(
        copy, archiveId, sequence, index, confirmedAt, epochs, offer, reporter.uri(), archive);
  }
}
