// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.audit.checkpoint.AuditCheckpointer;
import io.quorumkeep.raft.RaftNode;

/** Signs checkpoints of the audit trail, and has witnesses check that it was not rolled back. */
public record CheckpointArea(ReplicaServiceFactory factory, AuditCheckpointer checkpointer)
    implements ReplicaArea {
  public static CheckpointArea of(ReplicaServiceFactory factory) {
    return new CheckpointArea(factory, factory.newCheckpointer());
  }

  @Override
  public void start(RaftNode raft) {
    factory.witnesses().start(factory.commands(), checkpointer);
    if (factory.settings().signsRegularly()) {
      checkpointer.start(raft.log());
    }
  }

  @Override
  public void stop() {
    factory.witnesses().stop();
    checkpointer.stop();
  }
}
