// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import java.io.IOException;

/** The two slots of an epoch file as a disk has them: a port of {@link EpochFile}. */
interface EpochSlotStorage {
  /**
   * Both slots, one after the other; zeros where nothing was ever written. What a write left that
   * failed may be shown as if it were on the disk.
   */
  byte[] read() throws IOException;

  /**
   * Overwrites a slot in place. When it returns, the bytes are on the disk; if it fails, or the
   * power does, any part of them may be.
   *
   * @param slot 0 or 1
   */
  void write(int slot, byte[] bytes) throws IOException;
}
