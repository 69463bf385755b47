// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.v1.ErasurePhase;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.GetErasureRequest;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevocationReason;
import java.time.Duration;

/** One key after the other is created, rotated, revoked, destroyed and erased. */
final class KeyLifecycleLoad implements AutoCloseable {
  private static final String APPROVER = "approver";
  private static final String PARENT = "namespaces/lives/keys/life-";
  private static final Duration REST = Duration.ofSeconds(2);

  /** An erasure covers all keys that were destroyed before it. */
  private static final int LIVES_FOR_EACH_ERASURE = 30;

  private final QuorumkeepAdmin admin;
  private final QuorumkeepClient second;
  private final BackgroundLoops loops;

  private KeyLifecycleLoad(LocalCluster cluster, QuorumkeepClient client) {
    this.admin = client.admin();
    cluster.addClient(APPROVER);
    this.second = cluster.client(APPROVER, ChaosInvariants.TIMEOUT);
    admin.createGrant(CommonRequests.allow(APPROVER, "*", Permission.PERMISSION_APPROVE_PROPOSAL));
    this.loops = BackgroundLoops.start(1, (thread, turn) -> live(turn));
  }

  static KeyLifecycleLoad start(LocalCluster cluster, QuorumkeepClient client) {
    return new KeyLifecycleLoad(cluster, client);
  }

  private void live(int number) {
    String key = PARENT + number;
    admin.createKey(CommonRequests.createKey(key));
    admin.rotateKey(CommonRequests.rotateKey(key));
    admin.revokeKey(CommonRequests.revokeKey(key, RevocationReason.REVOCATION_REASON_SUPERSEDED));
    String proposal =
        admin
            .createProposal(
                CommonRequests.propose(
                    "end-" + number, GuardedOperation.GUARDED_OPERATION_DESTROY_KEY, key))
            .getProposal()
            .getName();
    var unused = second.admin().approveProposal(CommonRequests.approve(proposal));
    admin.destroyKey(CommonRequests.destroyKey(key, proposal));
    if (number % LIVES_FOR_EACH_ERASURE == LIVES_FOR_EACH_ERASURE - 1) {
      erase();
    }
    Await.pause(REST);
  }

  /** The one before may still wait for a member that was away. */
  private void erase() {
    var now = admin.getErasure(GetErasureRequest.getDefaultInstance()).getErasure();
    if (now.getPhase() == ErasurePhase.ERASURE_PHASE_IDLE) {
      admin.finalizeDestruction(
          FinalizeDestructionRequest.newBuilder().setReason("their time is over").build());
    }
  }

  /** Ends the keys, and fails if one of these requests failed. */
  void stop() {
    loops.stop();
  }

  @Override
  public void close() {
    try {
      stop();
    } finally {
      second.close();
    }
  }
}
