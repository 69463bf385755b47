// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static io.quorumkeep.it.simulation.ScriptRequests.KEY;
import static io.quorumkeep.it.simulation.ScriptRequests.OTHER;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.CreateRoleRequest;
import io.quorumkeep.v1.DeleteRoleRequest;
import io.quorumkeep.v1.GrantConditions;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevokeCredentialRequest;
import io.quorumkeep.v1.SealRequest;
import io.quorumkeep.v1.UpdateRoleRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Scripts about who may use a key, and about how soon that ends. */
final class AccessScripts {
  private AccessScripts() {}

  /** Asks a node again for what it has released, after the grant was revoked. */
  static void revocation(AimedRun run) {
    ScriptRequests requests = run.requests();
    SimNode node = run.cluster().follower();
    SimRequest retrieval = requests.retrieve(KEY);
    run.allowed(node, retrieval);
    run.allowed(requests.revokeFirstGrant());
    run.resend(node, retrieval);
  }

  /** Reads and encrypts at a node that has not applied the change that decides the outcome. */
  static void staleNode(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    ScriptRequests requests = run.requests();
    SimNode slow = cluster.follower();
    cluster.whileLagging(
        List.of(slow),
        200,
        () -> {
          run.allowed(
              requests.grantEncryption(
                  "tenant", GrantConditions.newBuilder().addAssociatedData("tenant=a")));
          run.allowed(slow, requests.encrypt("tenant=a"));
          run.allowed(requests.suspend(KEY));
          run.send(slow, run.workload().nextOf(SimOperation.GET));
        });
  }

  /** Encrypts twice under each condition of a grant. At least the second time, it is not met. */
  static void conditions(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    ScriptRequests requests = run.requests();
    long tomorrow = run.world().calendar().now().plus(Duration.ofDays(1)).getEpochSecond();
    for (GrantConditions.Builder condition :
        List.of(
            GrantConditions.newBuilder().setExpireTime(Timestamp.newBuilder().setSeconds(tomorrow)),
            GrantConditions.newBuilder().addHours("Mon-Sun 01:00-02:00 +01:00"),
            GrantConditions.newBuilder().addNetworks("10.0.1.0/24"),
            GrantConditions.newBuilder().addAssociatedData("tenant=b"),
            GrantConditions.newBuilder().setUsesPerDay(1))) {
      run.allowed(requests.grantEncryption("conditional", condition));
      cluster.leapDays(2);
      run.send(cluster.follower(), requests.encrypt("tenant=a").inBatch());
      run.refused(requests.encrypt("tenant=a"), RejectionReason.PERMISSION_DENIED);
      run.allowed(requests.revokeGrant("conditional"));
    }
  }

  /** Creates, changes and deletes a role. */
  static void roles(AimedRun run) {
    for (Message.Builder change :
        List.<Message.Builder>of(
            CreateRoleRequest.newBuilder()
                .setRoleId("user")
                .addPermissions(Permission.PERMISSION_ENCRYPT),
            UpdateRoleRequest.newBuilder()
                .setName("roles/user")
                .addPermissions(Permission.PERMISSION_RETRIEVE_KEY),
            DeleteRoleRequest.newBuilder().setName("roles/user"))) {
      run.allowed(run.requests().of(SimOperation.CHANGE_CONDITIONS, change.build()));
    }
  }

  /** Begins and ends logins in every way, while one node learns of each step late. */
  static void logins(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    Runnable round =
        () -> {
          run.holder().beginOneRound();
          run.clock().await("the end of a login", run.holder()::isFinished);
        };
    cluster.whileLagging(
        List.of(cluster.follower()),
        50,
        () ->
            run.clock()
                .repeatUntilEvents(
                    round,
                    "RETRIEVE_KEY LOGIN_ENDED",
                    "served RenewTokenRequest",
                    "served RevokeTokenRequest",
                    "served RevokeTokensRequest",
                    "served ProlongCredentialRequest",
                    "served RotateCredentialRequest",
                    "served RevokeCredentialRequest"));
  }

  /**
   * Seals the cluster while one node lags, and asks for a key before and after the seal is lifted.
   */
  static void seal(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    ScriptRequests requests = run.requests();
    cluster.whileLagging(
        List.of(cluster.follower()),
        200,
        () -> {
          run.allowed(requests.of(SimOperation.SEAL, SealRequest.getDefaultInstance()));
        });
    run.refused(requests.retrieve(KEY), RejectionReason.SEALED);
    run.allowed(run.workload().liftSeal());
    run.allowed(requests.retrieve(KEY));
  }

  /** After the backup, makes one change of each kind that a restore must not undo. */
  static void restrictionsAfterBackup(AimedRun run) {
    ScriptRequests requests = run.requests();
    run.allowed(requests.create(OTHER));
    changeCredential(
        run,
        CreateCredentialRequest.newBuilder()
            .setCredentialId("revoked")
            .setPrincipal("spiffe://holders.example.org/revoked"));
    run.cluster().backUp();
    changeCredential(
        run, RevokeCredentialRequest.newBuilder().setName(Login.CREDENTIALS + "revoked"));
    run.allowed(requests.revokeFirstGrant());
    run.allowed(requests.suspend(KEY));
    run.allowed(requests.scheduleDestruction(OTHER));
    run.allowed(requests.create(ScriptRequests.named("late")));
  }

  /** The reference model knows no credentials, so this has the source of the client that does. */
  private static void changeCredential(AimedRun run, Message.Builder request) {
    CallerIdentity admin = new CallerIdentity(Simulation.ADMIN, null);
    SimApiEndpoint edge = run.cluster().leader().edge();
    CompletableFuture<String> done =
        edge.ask(admin, SimCredentialClient.SOURCE, AimedRun.TIMEOUT, request.build(), shown -> "");
    run.clock()
        .await("a changed credential", () -> done.isDone() && !done.isCompletedExceptionally());
  }
}
