// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

/**
 * How much the caller will protect with a key. It counts against the usage budget of the key.
 *
 * @param operations how often the caller will encrypt, wrap or make a MAC, from 1 to 2^31
 * @param bytes how many bytes the caller will protect; 0 if not known
 */
public record UseAmount(long operations, long bytes) {
  /** One operation of unknown size, which is the default. */
  public static final UseAmount ONE = new UseAmount(1, 0);

  public UseAmount {
    if (operations < 1 || bytes < 0) {
      throw new IllegalArgumentException("a use must count at least one operation");
    }
  }
}
