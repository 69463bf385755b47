// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.erasure;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is kept of an erasure forever: that the attesting members have overwritten the secret of an
 * epoch, and so, unless a listener was skipped, that no material of it can be opened any more.
 *
 * @param number from 1, without gaps
 * @param epoch whose secret is gone, as are those of all epochs before it
 * @param startedAt log time
 * @param turnedAt log time: every version destroyed before is covered
 * @param completedAt log time
 * @param startedBy the principal that asked for it
 * @param reason in the words of who asked; may be empty
 * @param destroyedVersions how many versions were destroyed and not yet covered by a certificate
 * @param rewrapped how many materials were there to be moved
 * @param attestations one of each member that was not skipped, in the order of the log
 * @param skipped unreachable listeners and forgotten backup archives, which may still hold the old
 *     secret
 */
public record ErasureCertificate(
    long number,
    int epoch,
    Instant startedAt,
    Instant turnedAt,
    Instant completedAt,
    String startedBy,
    String reason,
    long destroyedVersions,
    long rewrapped,
    List<Attestation> attestations,
    List<String> skipped) {
  public ErasureCertificate {
    attestations = List.copyOf(attestations);
    skipped = List.copyOf(skipped);
    if (number < 1 || epoch < 1 || destroyedVersions < 0 || rewrapped < 0) {
      throw new IllegalArgumentException("certificates and epochs count from 1");
    }
    if (attestations.isEmpty()) {
      throw new IllegalArgumentException("a certificate needs attestations");
    }
  }

  /**
   * With the attestations of backup archives after those of the members, and the forgotten
   * archives.
   */
  public ErasureCertificate and(List<Attestation> archives, List<String> forgotten) {
    return new ErasureCertificate(
        number,
        epoch,
        startedAt,
        turnedAt,
        completedAt,
        startedBy,
        reason,
        destroyedVersions,
        rewrapped,
        Stream.concat(attestations.stream(), archives.stream()).toList(),
        Stream.concat(skipped.stream(), forgotten.stream()).toList());
  }
}
