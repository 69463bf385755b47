// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

/**
 * Which versions of a key may be used.
 *
 * @param olderVersionsProtect whether a caller may name a version before the current one to protect
 * @param minProtect older versions do not protect; 0 for no minimum
 * @param minProcess older versions cannot be used at all; 0 for no minimum
 */
public record VersionLimits(boolean olderVersionsProtect, int minProtect, int minProcess) {
  /** Only the current version protects, and all process. */
  public static final VersionLimits DEFAULT = new VersionLimits(false, 0, 0);

  public VersionLimits {
    if (minProtect < 0 || minProcess < 0) {
      throw new IllegalArgumentException("a minimum version must not be negative");
    }
  }

  /** The oldest version that may protect, or process. */
  int minimum(boolean protects) {
    return protects ? Math.max(minProtect, minProcess) : minProcess;
  }
}
