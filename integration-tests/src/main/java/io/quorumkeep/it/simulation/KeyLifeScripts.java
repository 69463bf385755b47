// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static io.quorumkeep.it.simulation.ScriptRequests.KEY;
import static io.quorumkeep.it.simulation.ScriptRequests.OTHER;

import com.google.protobuf.Timestamp;
import io.quorumkeep.node.api.operations.TimeMessages;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.RevocationReason;
import io.quorumkeep.v1.RotationPolicy;
import io.quorumkeep.v1.UsageBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Scripts about the life of keys, from their activation to the erasure of their material. */
final class KeyLifeScripts {
  private KeyLifeScripts() {}

  /** Leads a key through the changes that need no approval. */
  static void changes(AimedRun run) {
    ScriptRequests requests = run.requests();
    run.allowed(
        requests
            .create(ScriptRequests.newKey(OTHER).setPreActive(true).setExportable(false))
            .inBatch());
    run.allowed(requests.change(SimOperation.ACTIVATE, new KeyCommand.Activate(OTHER)));
    run.refused(requests.retrieve(OTHER), RejectionReason.KEY_NOT_EXPORTABLE);
    run.allowed(
        requests.change(
            SimOperation.REVOKE,
            new KeyCommand.Revoke(OTHER, 0, RevocationReason.KEY_COMPROMISE, null)));
    run.allowed(requests.retrieve(KEY).inBatch());
    run.allowed(requests.suspend(KEY));
    run.allowed(requests.change(SimOperation.REACTIVATE, new KeyCommand.Reactivate(KEY, 0, "")));
    run.allowed(requests.scheduleDestruction(KEY));
    run.refused(requests.retrieve(KEY), RejectionReason.DESTRUCTION_SCHEDULED);
    run.allowed(
        requests.change(
            SimOperation.CANCEL_DESTRUCTION, new KeyCommand.CancelDestruction(KEY, 0, "")));
    run.generateUntil(SimOperation.UPDATE, "UPDATE_KEY");
  }

  /** Uses a budget up. Then it uses another key so often that the counts are written to rows. */
  static void budget(AimedRun run) {
    ScriptRequests requests = run.requests();
    run.allowed(
        requests.create(
            ScriptRequests.newKey(OTHER)
                .setUsageBudget(UsageBudget.newBuilder().setMaxOperations(3))));
    run.allowed(requests.retrieve(OTHER));
    run.refused(requests.retrieve(OTHER), RejectionReason.USAGE_BUDGET_EXHAUSTED);
    run.useKey(90);
  }

  /** Restarts all nodes, and then lets an activation and both usage periods of a key come due. */
  static void deadlines(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    ScriptRequests requests = run.requests();
    long tomorrow = run.world().calendar().now().plus(Duration.ofDays(1)).getEpochSecond();
    run.allowed(
        requests.create(
            ScriptRequests.newKey(OTHER)
                .setWithoutEnd(false)
                .setMirrored(true)
                .setActivationTime(Timestamp.newBuilder().setSeconds(tomorrow))
                .setOriginatorUsagePeriod(TimeMessages.of(Duration.ofDays(10)))
                .setRecipientUsagePeriod(TimeMessages.of(Duration.ofDays(20)))));
    cluster.nodes().forEach(cluster::restart);
    cluster.leapDays(2);
    run.clock().awaitEvents("ACTIVATE_KEY by itself");
    cluster.leapDays(11);
    run.clock().awaitEvents("WARN_OF_EXPIRY by itself");
    run.refused(requests.retrieve(OTHER), RejectionReason.OUTSIDE_CRYPTOPERIOD);
    cluster.leapDays(11);
    run.clock().awaitEvents("ARCHIVE_KEY by itself", "REVOKE_KEY by itself");
    run.refused(
        requests.change(SimOperation.REACTIVATE, new KeyCommand.Reactivate(OTHER, 1, "")),
        RejectionReason.OUTSIDE_CRYPTOPERIOD);
    run.allowed(
        requests.change(SimOperation.REACTIVATE, new KeyCommand.Extend(OTHER, 1, Instant.MAX, "")));
  }

  /** A node that has not applied one rotation makes the material for another. */
  static void racingRotations(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    ScriptRequests requests = run.requests();
    SimNode slow = cluster.follower();
    cluster.whileLagging(
        List.of(slow),
        200,
        () -> {
          run.allowed(requests.rotate(KEY));
          run.send(slow, requests.rotate(KEY));
        });
  }

  /** A new leader has not applied a scheduled rotation yet, so it asks for that rotation again. */
  static void rotationAtFailover(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    RotationPolicy.Builder daily =
        RotationPolicy.newBuilder().setPeriod(TimeMessages.of(Duration.ofDays(1)));
    run.allowed(run.requests().create(ScriptRequests.newKey(OTHER).setRotationPolicy(daily)));
    for (int i = 0; i < 3; i++) {
      SimNode slow = cluster.follower();
      cluster.whileLagging(
          List.of(slow),
          3_000,
          () -> {
            cluster.leapDays(2);
            run.clock().repeatUntilEvents(() -> run.clock().pass(10), "ROTATE_KEY by itself");
            run.world().log().elect(slow);
            run.clock().pass(1_500);
          });
      run.clock().pass(3_000);
    }
  }

  /** Erases once on request, with two keys and old checkpoints, and once after a destruction. */
  static void erasure(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    ScriptRequests requests = run.requests();
    run.allowed(requests.create(OTHER));
    cluster.nodes().forEach(cluster::checkpoint);
    cluster.whileLagging(
        List.of(cluster.follower()),
        200,
        () -> {
          run.allowed(requests.erase());
          run.refused(requests.erase(), RejectionReason.ERASURE_RUNNING);
        });
    run.clock()
        .awaitProgress("the erasure", () -> run.world().truth().state().erasure().run() == null);
    run.useKey(1);
    run.allowed(requests.scheduleDestruction(OTHER));
    cluster.leapDays(8);
    run.clock().awaitEvents("DESTROY_KEY by itself");
    cluster.leapDays(2);
    run.clock().awaitEvents("FINALIZE_DESTRUCTION by itself");
  }
}
