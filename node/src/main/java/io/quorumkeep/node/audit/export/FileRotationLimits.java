// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

/**
 * When an audit file is rotated, and how many rotated files are kept.
 *
 * @param bytes a file ends after so many, and with the day (UTC); 0 if somebody else sees to that
 * @param files so many ended files stay; the oldest are deleted. 0 for all
 */
public record FileRotationLimits(long bytes, int files) {
  /** Files never end by themselves. */
  public static final FileRotationLimits NONE = new FileRotationLimits(0, 0);

  /** What a file may have more than it should, because an append is not divided. */
  private static final long LAST_APPEND_BYTES = 16 << 20;

  private static final long LEAST_RECORD_BYTES = 1_024;

  /** How many records are in all files together, at most. */
  long capacity() {
    return bytes == 0 || files == 0
        ? Long.MAX_VALUE
        : (files + 1L) * ((bytes + LAST_APPEND_BYTES) / LEAST_RECORD_BYTES);
  }
}
