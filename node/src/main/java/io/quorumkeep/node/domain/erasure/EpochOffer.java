// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.erasure;

import java.util.regex.Pattern;

/**
 * A secret for the next epoch, known to the log by its fingerprint only.
 *
 * @param fingerprint 64 hexadecimal digits in lower case; tells secrets apart and reveals none
 * @param member the node that made it
 */
public record EpochOffer(String fingerprint, String member) {
  private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");

  public EpochOffer {
    if (!isFingerprint(fingerprint) || member.isEmpty()) {
      throw new IllegalArgumentException("an offer needs a fingerprint and a member");
    }
  }

  /** Whether a text has the form of a fingerprint. */
  public static boolean isFingerprint(String text) {
    return FINGERPRINT.matcher(text).matches();
  }
}
