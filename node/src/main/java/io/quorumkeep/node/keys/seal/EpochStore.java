// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.EpochSecrets;
import java.util.List;

/**
 * Where a node keeps its epoch secrets while it is down: a port of {@link EpochKeyring}, which
 * calls it from one thread at a time.
 *
 * <p>A change is durable when its method returns. If that throws {@link EpochFileException} the
 * change is there as a whole or not at all, and nobody knows which.
 */
public interface EpochStore {
  /** The cluster whose secrets these are, as a UUID in text form; empty if there are none. */
  String clusterId();

  /**
   * The secrets; the caller closes them.
   *
   * @throws UnsealException if the root key is another one
   */
  EpochSecrets load();

  /** Puts {@code secrets} in the place of all that is here. */
  void store(String clusterId, EpochSecrets secrets);

  /**
   * Destroys an epoch: overwrites what is here without it, then zeroizes it in {@code secrets}.
   *
   * @throws IllegalArgumentException if it is the only epoch
   */
  void forget(EpochSecrets secrets, int epoch);

  /**
   * Writes {@code secrets}, which are all that is here, under a new root key.
   *
   * @throws UnsealException if there can be none now; the old one stays
   */
  void rotateRootKey(EpochSecrets secrets);

  /** The providers that can open the root key; none before it was open. Safe from any thread. */
  default List<String> rootKeyProviders() {
    return List.of();
  }

  /** Overwrites the root key in memory. Providers are asked for it again when it is needed. */
  void forgetRootKey();

  /**
   * Keeps on disk that the keyring is locked.
   *
   * @param order by which it is; 0 if it is not locked any more
   */
  void lock(long order);

  /** The order by which the keyring was locked last, as it is on disk; 0 if it is not locked. */
  long lockedBy();
}
