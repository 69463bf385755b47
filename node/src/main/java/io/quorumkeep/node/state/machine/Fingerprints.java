// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.Sha256;
import io.quorumkeep.node.domain.batch.AppliedState;
import io.quorumkeep.node.domain.batch.Fingerprint;
import io.quorumkeep.node.domain.checkpoint.AuditTree;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.StorageCodec;

/**
 * Computes the fingerprint of the state between two entries. Different builds compare the result,
 * so its input may change only with a new feature level.
 */
final class Fingerprints {
  private Fingerprints() {}

  static AppliedState of(WorkingState state, Digest rowDigest, Sha256 sha256) {
    ClusterFacts facts = state.facts();
    byte[] digest = sha256.digest(rowDigest.bytes(), state.outcomes().value());
    digest = sha256.digest(digest, StorageCodec.CLUSTER.encode(facts));
    AuditTree tree = state.tree();
    if (tree != null) {
      digest = sha256.digest(digest, StorageCodec.TREE.encode(tree));
    }
    return new AppliedState(
        new Fingerprint(
            facts.appliedIndex(),
            facts.appliedTerm(),
            facts.logTime().toEpochMilli(),
            new Digest(digest)),
        facts.auditHead(),
        state.features().level());
  }
}
