// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.SecretBytes;
import java.util.List;

/**
 * Encrypts a few small secrets under the root key: a port, with one provider per place where a root
 * key can live.
 *
 * <p>Sealed bytes open only with the same root and the same associated data. They are at most
 * {@value #MAX_OVERHEAD_BYTES} bytes longer than the plaintext. Safe from any thread. May be slow.
 */
public interface Seal extends AutoCloseable {
  /** How much longer than the plaintext sealed bytes may be. */
  int MAX_OVERHEAD_BYTES = 3584;

  /**
   * Does what takes long before it can seal. Call it before the plaintext is in memory: the GC may
   * leave copies of what lies on the heap for long.
   *
   * @throws UnsealException if the root key cannot be had
   */
  default void prepare() {}

  /**
   * Seals {@code plaintext}, which stays open and the caller's. Never gives the same twice.
   *
   * @throws UnsealException if the root key cannot be had
   */
  byte[] seal(SecretBytes plaintext, byte[] associatedData);

  /**
   * Opens sealed bytes; the caller closes the result.
   *
   * @throws UnsealException if they were changed, or sealed under another root or for other data
   */
  SecretBytes unseal(byte[] sealed, byte[] associatedData);

  /**
   * Whether what was unsealed should be sealed again, because other providers are configured now
   * than those that can open it.
   */
  default boolean isOutdated() {
    return false;
  }

  /**
   * Uses another root key for all that is sealed from now on, and reads files again that its owner
   * may have replaced.
   *
   * @throws UnsealException if that cannot be done now; the root key stays then
   */
  default void rotate() {}

  /**
   * Overwrites the root key in memory, if this keeps it there. It is asked for again when it is
   * needed.
   */
  default void forget() {}

  /** The names of all that can open the root key that was open last. Never waits. */
  default List<String> openers() {
    return List.of();
  }

  /** Forgets the root key permanently. */
  @Override
  void close();
}
