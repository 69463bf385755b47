// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.checkpoint;

import io.quorumkeep.node.domain.Resource;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyVersion;
import java.time.Instant;
import java.util.List;

/**
 * The checkpoint that the log authorizes a node to sign. The record that allows it is the last leaf
 * of the tree.
 *
 * @param time log time
 */
public record CheckpointToSign(AuditTree tree, ChainHead head, Instant time, List<Signer> signers)
    implements Resource {
  /** A version of one of the two keys. */
  public record Signer(CheckpointKey kind, Key key, KeyVersion version) {}

  public CheckpointToSign {
    signers = List.copyOf(signers);
  }
}
