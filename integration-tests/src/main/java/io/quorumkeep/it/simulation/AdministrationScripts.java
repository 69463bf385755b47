// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static io.quorumkeep.it.simulation.ScriptRequests.KEY;

import com.google.protobuf.Message;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;

/** Scripts about what describes keys, and about the administration of the cluster. */
final class AdministrationScripts {
  private AdministrationScripts() {}

  /** Changes aliases, namespaces and Names. The last change of each shows in the final state. */
  static void catalog(AimedRun run) {
    CryptoScripts.create(run, KeyAlgorithm.HMAC_SHA256, KeyUsages.Purpose.AUTHENTICATION);
    run.generateUntil(SimOperation.CHANGE_ALIAS, "CHANGE_ALIASES INVALID_ARGUMENT");
    run.generateUntil(SimOperation.CHANGE_ALIAS, "served DeleteAliasRequest");
    run.generateUntil(SimOperation.CHANGE_NAMESPACE, "served DeleteNamespaceRequest");
    run.generateUntil(SimOperation.CHANGE_NAMESPACE, "served SetNamespaceRequest");
    run.generateUntil(SimOperation.SET_ATTRIBUTES, "SET_ATTRIBUTES NAME_TAKEN");
  }

  /** Asks what would become of a change that only the state forbids, and then tries it. */
  static void dryRun(AimedRun run) {
    SimRequest duplicate = run.requests().create(KEY);
    run.allowed(run.workload().validatedFirst(duplicate));
    run.refused(duplicate, RejectionReason.KEY_ALREADY_EXISTS);
  }

  /** Records each kind of evidence. */
  static void evidence(AimedRun run) {
    run.generateUntil(
        SimOperation.TESTIFY, "SIGN_REPORT", "END_CUSTODY", "RECORD_DRILL", "RECORD_ROOT_KEY");
  }

  /** Invites and removes a member, and has all members replace their root keys. */
  static void members(AimedRun run) {
    run.generateUntil(SimOperation.CHANGE_MEMBERS, "ADD_MEMBER", "REMOVE_MEMBER");
    run.generateUntil(SimOperation.ROTATE_ROOT_KEYS, "served RotateRootKeysRequest");
  }

  /**
   * Tries to raise the feature level before each node is upgraded, and raises it after the last.
   */
  static void upgrade(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    Message raise =
        RaiseFeatureLevelRequest.newBuilder()
            .setLevel(OperationRegistry.all().highestLevel())
            .build();
    Runnable tryToRaise =
        () -> {
          // A node announces its level some time after its start.
          run.clock().pass(3_000);
          run.send(cluster.leader(), run.requests().of(SimOperation.RAISE_LEVEL, raise));
          cluster.catchUp();
        };
    for (SimNode node : cluster.nodes()) {
      tryToRaise.run();
      node.upgrade();
    }
    run.clock().repeatUntilEvents(tryToRaise, "RAISE_FEATURE_LEVEL");
  }
}
