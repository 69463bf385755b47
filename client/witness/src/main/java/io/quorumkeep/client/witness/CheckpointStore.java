// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import java.io.IOException;
import java.util.List;

/** A place where a witness keeps what it has signed. Its {@code toString} names it for people. */
public interface CheckpointStore {
  /** The last checkpoint of each cluster. What is damaged is refused, and never left out. */
  List<CosignedCheckpoint> recall() throws IOException;

  /** Returns when the checkpoint is durable. After a failure, it may be kept or not. */
  void keep(CosignedCheckpoint checkpoint) throws IOException;
}
