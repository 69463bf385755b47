// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.ApiClient;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.erasure.Attestation;
import io.quorumkeep.node.domain.erasure.EpochOffer;
import io.quorumkeep.node.domain.erasure.ErasureCertificate;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.domain.erasure.ErasurePhase;
import io.quorumkeep.node.domain.erasure.ErasureRun;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.GuardedOperation;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.keys.material.KeyRetriever;
import io.quorumkeep.node.keys.material.KeyUseResult;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import io.quorumkeep.node.state.machine.EventReplay;
import io.quorumkeep.node.state.machine.StateDigest;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.GetErasureRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyTraits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Erasures on three replicas in this process, with their coordinators, logs and disks. */
@Tag("slow")
class ErasureTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final Origin ADMIN = new Origin(LocalReplicas.ADMIN, "127.0.0.1:1");
  private static final Origin APPROVER =
      new Origin(new Principal("spiffe://quorumkeep.test/approver"), "127.0.0.1:2");
  private static final List<String> MEMBERS = List.of("node-1", "node-2", "node-3");

  @TempDir Path directory;
  private LocalReplicas replicas;
  private final AtomicLong ids = new AtomicLong();

  @BeforeEach
  void start() throws Exception {
    replicas = LocalReplicas.start(directory);
    await().until(() -> replicas.all().stream().noneMatch(r -> r.materials().isSealed()));
    await()
        .until(() ->
            replicas.all().stream()
                .allMatch(r -> Feature.KEY_TRAITS.isEnabledAt(r.api().featureLevel())));
  }

  @AfterEach
  void stop() {
    replicas.close();
  }

  @Test
  void givenKeys_whenErased_thenAllOpenUnderTheNextEpochAndNoNodeHasTheOldSecret()
      throws Exception {
    createAll(0, 710);
    destroyAll(700, 710);
    String before = retrieve(0, 5);
    String macSecret = macSecret(0, 6);

    assertThat(start(0).rejection()).isNull();
    Rejection second = start(1).rejection();
    // Meanwhile requests go on, whatever the epoch is when they are applied.
    createAll(710, 910);
    awaitErased(1, 0, 1, 2);
    createAll(910, 920);

    assertThat(second).extracting(Rejection::reason).isEqualTo(RejectionReason.ERASURE_RUNNING);
    for (int node = 0; node < 3; node++) {
      Replica replica = replicas.get(node);
      awaitMaterials(replica, 2, 910);
      awaitEpochs(node, 2);
      assertThat(retrieve(node, 5)).isEqualTo(before);
      assertThat(retrieve(node, 915)).hasSize(64);
      assertThat(retrieve(node, 705)).contains("KEY_STATE_FORBIDS");
      assertThat(macSecret(node, 6))
          .hasSize(64)
          .isEqualTo(macSecret)
          .isNotEqualTo(retrieve(node, 6));
      assertThat(macSecret(node, 706)).contains("KEY_STATE_FORBIDS");
    }
    ErasureCertificate certificate =
        new StateReader(replicas.get(0).store()).certificates(0, 5).get(0);
    assertThat(certificate.epoch()).isEqualTo(1);
    assertThat(certificate.reason()).isEqualTo("test");
    assertThat(certificate.destroyedVersions()).isEqualTo(10);
    assertThat(replicas.get(0).stateMachine().erasure().destroyed().total()).isZero();
    assertThat(certificate.rewrapped()).isBetween(700L, 900L);
    assertThat(certificate.attestations())
        .extracting(Attestation::member)
        .containsExactlyInAnyOrderElementsOf(MEMBERS);
    assertSameStateAndReplay();
  }

  @Test
  void givenMemberThatIsDown_whenErased_thenCompleteWhenItIsBack() throws Exception {
    createAll(0, 50);
    replicas.stop(2);

    assertThat(start(0).rejection()).isNull();
    await().until(() -> phase(0) == ErasurePhase.PURGING && run(0).attestations().size() == 2);
    createAll(50, 60);
    replicas.restart(2);
    awaitErased(1, 0, 1, 2);

    assertThat(retrieve(2, 7)).isEqualTo(retrieve(0, 7));
    assertThat(retrieve(2, 55)).isEqualTo(retrieve(1, 55));
    awaitEpochs(2, 2);
    assertSameStateAndReplay();
  }

  @Test
  void givenErasureThatWaitsForAPurge_whenOthersFollow_thenTheLastCoversAll() throws Exception {
    createAll(0, 5);
    destroyAll(4, 5);
    replicas.stop(2);

    for (int epoch = 2; epoch <= 3; epoch++) {
      assertThat(start(0).rejection()).isNull();
      await().until(() -> run(0).attestations().size() == 2);
      awaitEpochs(0, epoch);
    }
    replicas.restart(2);

    awaitErased(1, 0, 1, 2);
    awaitEpochs(2, 3);
    assertThat(
            new StateReader(replicas.get(0).store()).certificates(0, 5).get(0).destroyedVersions())
        .isOne();
    assertThat(retrieve(2, 1)).isEqualTo(retrieve(0, 1));
    assertSameStateAndReplay();
  }

  @Test
  void givenLeaderThatStopsInTheMiddle_whenErased_thenAnotherGoesOn() throws Exception {
    createAll(0, 2_000);
    int leader = leader();
    int other = (leader + 1) % 3;

    assertThat(start(other).rejection()).isNull();
    await().until(() -> replicas.get(other).stateMachine().erasure().epoch() == 2);
    replicas.stop(leader);
    await()
        .until(() -> phase(other) == ErasurePhase.PURGING && run(other).attestations().size() == 2);
    replicas.restart(leader);
    awaitErased(1, 0, 1, 2);

    assertThat(start(other).rejection()).isNull();
    awaitErased(2, 0, 1, 2);
    for (int node = 0; node < 3; node++) {
      awaitEpochs(node, 3);
      assertThat(retrieve(node, 1_999)).hasSize(64);
    }
    assertThat(new StateReader(replicas.get(0).store()).certificates(0, 5))
        .extracting(ErasureCertificate::epoch)
        .containsExactly(2, 1);
    assertSameStateAndReplay();
  }

  @Test
  void givenLeaderThatDisappearsWithTheSecretItOffered_whenErased_thenAnotherOneIsMadeAndTaken()
      throws Exception {
    createAll(0, 20);
    int lost = leader();
    int other = (lost + 1) % 3;
    replicas.stop(lost);
    // It made the secret, and offered it, and nobody fetched it.
    String offered = secretOf(lost);
    await().until(() -> replicas.get(other).raft().log().status().leader() != null);
    startWithOffer(other, new EpochOffer(offered, MEMBERS.get(lost)));

    assertThat(run(other).holders()).isEmpty();
    await().until(() -> replicas.get(other).stateMachine().erasure().epoch() == 2);
    EpochOffer taken = Objects.requireNonNull(run(other).offer());
    assertThat(taken.member()).isNotEqualTo(MEMBERS.get(lost));
    assertThat(taken.fingerprint()).isNotEqualTo(offered);
    replicas.restart(lost);
    awaitErased(1, 0, 1, 2);

    for (int node = 0; node < 3; node++) {
      awaitEpochs(node, 2);
      assertThat(retrieve(node, 7)).hasSize(64);
    }
    assertThat(retrieve(lost, 7)).isEqualTo(retrieve(other, 7));
    assertSameStateAndReplay();
  }

  private String secretOf(int stopped) {
    try (EpochKeyring keyring = replicas.vaultOf(stopped)) {
      keyring.create(2);
      return Objects.requireNonNull(keyring.fingerprint(2));
    }
  }

  /** In one entry, so that no leader that lives makes an offer in between. */
  private void startWithOffer(int node, EpochOffer offer) {
    Replica replica = replicas.get(node);
    // What comes while these are in progress is sent together.
    for (int i = 0; i < 20; i++) {
      var unused =
          replica
              .submissions()
              .submit(
                  request(),
                  ApiRequests.logged(GetErasureRequest.getDefaultInstance(), Settled.NOTHING));
    }
    CompletableFuture<CommandOutcome> started =
        replica
            .submissions()
            .submit(
                request(), new CommandBody.Erase(new ErasureCommand.Start(MEMBERS, "test", false)));
    CompletableFuture<CommandOutcome> made =
        replica
            .submissions()
            .submit(request(), new CommandBody.Erase(new ErasureCommand.OfferEpoch(2, offer, "")));
    assertThat(started.join().rejection()).isNull();
    assertThat(made.join().rejection()).isNull();
  }

  private void assertSameStateAndReplay() {
    await()
        .untilAsserted(() ->
            assertThat(replicas.all().stream().map(ErasureTest::digest).distinct()).hasSize(1));
    KeyValueStore again = EventReplay.check(replicas.get(0).store());
    assertThat(again.get(Table.ERASURE, RowKeys.single()))
        .isEqualTo(replicas.get(0).store().get(Table.ERASURE, RowKeys.single()));
  }

  private static String digest(Replica replica) {
    return HexFormat.of().formatHex(StateDigest.ofReplica(replica.store()));
  }

  private void awaitErased(long certificates, int... nodes) {
    for (int node : nodes) {
      await()
          .until(() -> replicas.get(node).stateMachine().erasure().certificates() == certificates);
    }
  }

  /** A node other than the one that responded may apply the last creation a moment later. */
  private static void awaitMaterials(Replica replica, int epoch, long count) {
    await()
        .untilAsserted(() ->
            assertThat(replica.stateMachine().erasure().materials().byEpoch())
                .containsOnlyKeys(epoch)
                .containsValue(count));
  }

  private void awaitEpochs(int node, Integer... epochs) {
    await()
        .untilAsserted(() -> assertThat(replicas.get(node).secretEpochs()).containsExactly(epochs));
  }

  private int leader() {
    for (int node = 0; node < 3; node++) {
      if (replicas.get(node).raft().log().status().isLeader()) {
        return node;
      }
    }
    throw new AssertionError("no leader");
  }

  private ErasureRun run(int node) {
    ErasureRun run = replicas.get(node).stateMachine().erasure().run();
    if (run == null) {
      throw new AssertionError("no erasure is under way");
    }
    return run;
  }

  private ErasurePhase phase(int node) {
    return run(node).phase();
  }

  private CommandOutcome start(int node) throws Exception {
    return LocalReplicas.client(replicas.get(node))
        .ask(request(), FinalizeDestructionRequest.newBuilder().setReason("test").build())
        .get();
  }

  private RequestSubmitter.Request request() {
    return new RequestSubmitter.Request(ADMIN, new RequestId(7, ids.incrementAndGet()), 1, TIMEOUT);
  }

  private static KeyName key(int number) {
    return new KeyName("pay", "card-" + number);
  }

  /** Those with an even number have a MAC secret. */
  private void createAll(int from, int to) {
    List<CompletableFuture<CommandOutcome>> answers = new ArrayList<>();
    for (int i = from; i < to; i++) {
      Replica replica = replicas.get(i % 2);
      ApiClient lifecycle = LocalReplicas.client(replica);
      CreateKeyRequest create =
          CreateKeyRequest.newBuilder()
              .setParent("namespaces/" + key(i).namespace())
              .setKeyId(key(i).key())
              .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
              .setWithoutEnd(true)
              .setTraits(KeyTraits.newBuilder().setMacSecret(i % 2 == 0))
              .build();
      answers.add(lifecycle.ask(request(), create));
    }
    answers.forEach(answer -> assertThat(answer.join().rejection()).isNull());
  }

  private void destroyAll(int from, int to) {
    Replica replica = replicas.get(0);
    ApiClient lifecycle = LocalReplicas.client(replica);
    grantApproval(replica);
    for (int i = from; i < to; i++) {
      String proposal = "destroy-" + i;
      GuardedAction action =
          GuardedAction.ofKey(GuardedOperation.DESTROY_KEY, key(i), /* version= */ 0);
      govern(replica, ADMIN, new GovernanceCommand.CreateProposal(proposal, action, "over", null));
      govern(replica, APPROVER, new GovernanceCommand.ApproveProposal(proposal, "seen"));
      CommandOutcome outcome =
          lifecycle.change(request(), new KeyCommand.Destroy(key(i), 0, proposal, "over")).join();
      assertThat(outcome.rejection()).isNull();
    }
  }

  private void grantApproval(Replica replica) {
    PolicyCommand grant =
        new PolicyCommand.Create(
            "approver-" + ids.incrementAndGet(),
            new PrincipalPattern(APPROVER.principal().uri()),
            ResourcePattern.EVERYTHING,
            List.of(Permission.APPROVE_PROPOSAL),
            GrantEffect.ALLOW);
    accept(replica, ADMIN, ApiRequests.of(grant));
  }

  private void govern(Replica replica, Origin who, GovernanceCommand command) {
    accept(replica, who, ApiRequests.of(command));
  }

  private void accept(Replica replica, Origin who, CommandBody body) {
    RequestSubmitter.Request request =
        new RequestSubmitter.Request(who, new RequestId(8, ids.incrementAndGet()), 1, TIMEOUT);
    assertThat(replica.submissions().submit(request, body).join().rejection()).isNull();
  }

  private String retrieve(int node, int number) {
    return retrieve(node, number, /* macSecret= */ false);
  }

  private String macSecret(int node, int number) {
    return retrieve(node, number, /* macSecret= */ true);
  }

  private String retrieve(int node, int number, boolean macSecret) {
    Replica replica = replicas.get(node);
    CompletableFuture<String> answer = new CompletableFuture<>();
    replica
        .retrieval()
        .retrieve(
            ADMIN,
            List.of(
                new KeyRetriever.Item(
                    new KeyVersionName(key(number), macSecret ? 1 : 0),
                    new RequestId(8, ids.incrementAndGet()),
                    macSecret ? 0 : 1,
                    0,
                    macSecret)),
            TIMEOUT,
            (results, material) ->
                answer.complete(
                    results.get(0) instanceof KeyUseResult.Allowed
                        ? HexFormat.of().formatHex(material.at(0))
                        : results.get(0).toString()));
    return answer.join();
  }
}
