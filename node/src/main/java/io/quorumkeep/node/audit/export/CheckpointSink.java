// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import java.io.IOException;

/** Where signed checkpoints go, beside the audit records. One thread uses it. */
public interface CheckpointSink extends AutoCloseable {
  /** Returns when the note is durable there. After a failure it may be given again. */
  void write(String note) throws IOException;

  @Override
  default void close() {}
}
