// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import java.util.List;
import java.util.Optional;

/**
 * What an archiver says about its archive, beside how far it reaches. Archivers of dea80474 say
 * nothing, nor does any below feature level 16.
 *
 * @param localDisk whether it is a directory on a disk of the archiver's machine
 * @param baseIndex of the newest base; 0 if the archiver does not say
 * @param recoveryKeys each of them opens all that a restore from that base needs
 * @param minBaseIndex no earlier base counts. The log raises it when damage is found, when a key's
 *     name is reused, when an archiver announces a base for other recovery keys, and when an
 *     archive registers again
 * @param baseChecked whether the archiver has checked the size of that base, and rereads it
 * @param highestSequence the last audit record that the archive has ever claimed to hold. The log
 *     keeps it when the mark is withdrawn, so that a rolled-back archive fails every check
 * @param sweepIndex the log index of the last report of damage, until an archiver that knew of it
 *     has searched the store for old secrets; else 0. An archiver reports the one it has swept for
 */
public record ArchiveReport(
    String location,
    boolean localDisk,
    long baseIndex,
    List<String> recoveryKeys,
    long minBaseIndex,
    boolean baseChecked,
    long highestSequence,
    long sweepIndex) {
  public static final ArchiveReport NONE =
      new ArchiveReport("", false, 0, List.of(), 0, false, 0, 0);

  public ArchiveReport {
    recoveryKeys = recoveryKeys.stream().distinct().sorted().toList();
  }

  public ArchiveReport withMinBaseIndex(long index) {
    return new ArchiveReport(
        location,
        localDisk,
        baseIndex,
        recoveryKeys,
        index,
        baseChecked,
        highestSequence,
        sweepIndex);
  }

  /** After the archive has claimed to hold this audit record. */
  public ArchiveReport reaching(long sequence) {
    long highest = Math.max(highestSequence, sequence);
    return new ArchiveReport(
        location,
        localDisk,
        baseIndex,
        recoveryKeys,
        minBaseIndex,
        baseChecked,
        highest,
        sweepIndex);
  }

  public ArchiveReport withSweepIndex(long index) {
    return new ArchiveReport(
        location,
        localDisk,
        baseIndex,
        recoveryKeys,
        minBaseIndex,
        baseChecked,
        highestSequence,
        index);
  }

  /** Whether the archiver has yet to name a base that counts. One of 0.3 never will. */
  public boolean awaitsNewBase() {
    return baseIndex < minBaseIndex && (baseIndex > 0 || !isFromOldArchiver());
  }

  /** Only an archiver of 0.3 reports no location. */
  boolean isFromOldArchiver() {
    return location.isEmpty();
  }

  /** Whether some bases no longer count, and the archiver does not say which one it has. */
  public boolean omitsRequiredBase() {
    return baseIndex == 0 && minBaseIndex > 0;
  }

  /** Why nobody may rely on a restore from this archive, or empty if there is no known reason. */
  public Optional<String> problem(RecoveryKeys configured) {
    if (baseIndex == 0) {
      return configured.removed().isEmpty()
          ? Optional.empty()
          : Optional.of("it may open only with a removed recovery key");
    }
    if (baseIndex < minBaseIndex) {
      return configured.reused().isEmpty() && configured.ofAllMembers().equals(configured.exposed())
          ? Optional.of("a check or a drill found it damaged, or it has registered again")
          : Optional.of("the recovery keys changed, it was found damaged, or it registered again");
    }
    return configured.members().isEmpty() || recoveryKeys.stream().anyMatch(configured::hasKeyOf)
        ? Optional.empty()
        : Optional.of("no configured recovery key opens it");
  }
}
