// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import com.google.protobuf.FieldMask;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.UseAmount;
import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.admin.ScanProgress;
import io.quorumkeep.client.admin.Scans;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.v1.CancelDestructionRequest;
import io.quorumkeep.v1.CheckAccessRequest;
import io.quorumkeep.v1.CheckAccessResponse;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetKeyAtRequest;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.Moment;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.ProposalState;
import io.quorumkeep.v1.ReactivateKeyRequest;
import io.quorumkeep.v1.Recipient;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RotationPolicy;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import io.quorumkeep.v1.ScheduleDestructionResponse;
import io.quorumkeep.v1.SuspendKeyRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import io.quorumkeep.v1.UsageBudget;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The life of a few keys, from their creation to their destruction. */
final class LifecycleDemo {
  /** The service that uses the keys. */
  static final String SERVICE = "checkout";

  /** The second person. */
  static final String APPROVER = "officer";

  /** Where its keys are. */
  static final String NAMESPACE = "namespaces/shop";

  private static final String CARD = NAMESPACE + "/keys/card";
  private static final String BATCH = NAMESPACE + "/keys/batch";
  private static final com.google.protobuf.Duration EVERY = Times.duration(Duration.ofSeconds(3));
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long POLL_NANOS = Duration.ofMillis(200).toNanos();
  private static final int BUDGET = 5;

  private final DemoSteps steps;
  private final QuorumkeepAdmin admin;
  private final QuorumkeepClient service;
  private final QuorumkeepAdmin approver;

  LifecycleDemo(
      DemoSteps steps, QuorumkeepAdmin admin, QuorumkeepClient service, QuorumkeepAdmin approver) {
    this.steps = steps;
    this.admin = admin;
    this.service = service;
    this.approver = approver;
  }

  void run() {
    create();
    rotatesByItself();
    budget();
    suspend();
    long before = recipients();
    deactivate();
    find();
    past(before);
    planDestruction();
    destroyAtOnce();
  }

  private void create() {
    steps.step("a key with an owner, labels, and a rotation every three seconds");
    Key key =
        admin
            .createKey(
                CommonRequests.newKey(CARD)
                    .putLabels("team", "shop")
                    .setOwner("team-shop")
                    .setDescription("card numbers")
                    .setRotationPolicy(RotationPolicy.newBuilder().setPeriod(EVERY))
                    .build())
            .getKey();
    steps.show(
        key.getName() + " is " + DemoSteps.name(key.getState()) + ", owned by " + key.getOwner());
    steps.show(
        "cryptoperiod: OUP "
            + Times.duration(key.getOriginatorUsagePeriod()).toDays()
            + " days, RUP "
            + Times.duration(key.getRecipientUsagePeriod()).toDays()
            + " days, as NIST SP 800-57 suggests");
    admin.createGrant(
        CommonRequests.allow(
            SERVICE,
            "*",
            Permission.PERMISSION_RETRIEVE_KEY,
            Permission.PERMISSION_RETRIEVE_KEY_VERSION));
  }

  private void rotatesByItself() {
    steps.step("the cluster rotates it on schedule");
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    Key key = admin.getKey(CommonRequests.getKey(CARD)).getKey();
    while (key.getCurrentVersion() < 2 && System.nanoTime() < deadline) {
      LockSupport.parkNanos(POLL_NANOS);
      key = admin.getKey(CommonRequests.getKey(CARD)).getKey();
    }
    steps.expect(
        key.getCurrentVersion() >= 2, "version " + key.getCurrentVersion() + " is current");
    // From here on the steps say which version they mean.
    admin.updateKey(
        UpdateKeyRequest.newBuilder()
            .setKey(Key.newBuilder().setName(CARD).setEtag(key.getEtag()))
            .setUpdateMask(FieldMask.newBuilder().addPaths("rotation_policy"))
            .setReason("the demonstration goes on")
            .build());
    steps.show("automatic rotation is now off");
  }

  private void budget() {
    steps.step("a key with a usage budget of five operations");
    admin.createKey(
        CommonRequests.newKey(BATCH)
            .putLabels("team", "batch")
            .setUsageBudget(UsageBudget.newBuilder().setMaxOperations(BUDGET))
            .build());
    service.retrieve(BATCH, new UseAmount(BUDGET, 0)).close();
    steps.show("the service retrieved it for " + BUDGET + " operations");
    String refusal = DemoSteps.reasonOf(() -> service.retrieve(BATCH).close());
    steps.expect(refusal.equals("USAGE_BUDGET_EXHAUSTED"), "one more is refused: " + refusal);
    admin.rotateKey(CommonRequests.rotateKey(BATCH));
    service.retrieve(BATCH).close();
    steps.show("after a rotation it is available again: the new version has a full budget");
  }

  private void suspend() {
    steps.step("suspend the key, then reactivate it");
    admin.suspendKey(SuspendKeyRequest.newBuilder().setName(CARD).build());
    String refusal = DemoSteps.reasonOf(() -> service.retrieve(CARD).close());
    steps.expect(refusal.equals("KEY_STATE_FORBIDS"), "the service is refused: " + refusal);
    admin.reactivateKey(ReactivateKeyRequest.newBuilder().setName(CARD).build());
    try (RetrievedKey key = service.retrieve(CARD)) {
      steps.show("version " + key.version() + " is available again");
    }
  }

  /** Returns the audit sequence of a release before the revocation. */
  private long recipients() {
    steps.step("blast radius: who received the current version?");
    RetrievedKey last = service.retrieve(CARD);
    long sequence = last.auditSequence();
    String version = last.name();
    last.close();
    List<Recipient> all = Scans.recipients(admin, version, ScanProgress.NONE);
    for (Recipient who : all) {
      steps.show(
          who.getPrincipal()
              + " "
              + who.getCount()
              + " times, last under audit record "
              + who.getLastSequence());
    }
    steps.expect(
        all.stream().anyMatch(who -> who.getPrincipal().equals(LocalCluster.principal(SERVICE))),
        "the audit trail shows no other recipient");
    return sequence;
  }

  private void deactivate() {
    steps.step("a deactivated key decrypts old data, but protects nothing new");
    admin.revokeKey(CommonRequests.revokeKey(CARD, RevocationReason.REVOCATION_REASON_SUPERSEDED));
    String refusal = DemoSteps.reasonOf(() -> service.retrieve(CARD).close());
    steps.expect(refusal.equals("KEY_STATE_FORBIDS"), "the current version: " + refusal);
    try (RetrievedKey old = service.retrieve(CARD, 1)) {
      steps.show("version " + old.version() + " can still be retrieved by number, to decrypt");
    }
  }

  private void find() {
    steps.step("search keys by state and label");
    String filter = "state = DEACTIVATED AND labels.team = \"shop\"";
    ListKeysRequest.Builder request =
        ListKeysRequest.newBuilder().setParent(NAMESPACE).setFilter(filter);
    List<String> names =
        Pages.of(
                token -> admin.listKeys(request.setPageToken(token).build()),
                ListKeysResponse::getNextPageToken)
            .flatMap(page -> page.getKeysList().stream())
            .map(Key::getName)
            .toList();
    steps.show(filter);
    steps.expect(names.equals(List.of(CARD)), "matches " + names);
  }

  private void past(long before) {
    steps.step("point-in-time queries: state and access before the revocation");
    KeyState then =
        admin
            .getKeyAt(GetKeyAtRequest.newBuilder().setName(CARD).setAt(after(before)).build())
            .getKey()
            .getState();
    steps.expect(
        then == KeyState.KEY_STATE_ACTIVE,
        "after audit record " + before + " it was " + DemoSteps.name(then));
    steps.expect(access(before).getAllowed(), "the service could have retrieved it");
    long now =
        admin.getClusterStatus(GetClusterStatusRequest.getDefaultInstance()).getAuditSequence();
    CheckAccessResponse can = access(now);
    steps.expect(
        !can.getAllowed(), "after audit record " + now + " it could not: " + can.getReason());
  }

  private CheckAccessResponse access(long sequence) {
    return admin.checkAccess(
        CheckAccessRequest.newBuilder()
            .setPrincipal(LocalCluster.principal(SERVICE))
            .setName(CARD)
            .setAt(after(sequence))
            .build());
  }

  private static Moment after(long sequence) {
    return Moment.newBuilder().setSequence(sequence).build();
  }

  private void planDestruction() {
    steps.step("schedule a destruction, get a warning, and cancel it");
    ScheduleDestructionResponse planned =
        admin.scheduleDestruction(
            ScheduleDestructionRequest.newBuilder()
                .setName(BATCH)
                .setAfter(Times.duration(Duration.ofDays(7)))
                .setReason("no longer used")
                .build());
    String user = planned.getVersion().getLastUsePrincipal();
    steps.expect(user.equals(LocalCluster.principal(SERVICE)), "warning: " + user + " used it");
    steps.expect(
        planned.getKey().hasScheduledDestructionTime(),
        "scheduled for " + Times.instant(planned.getKey().getScheduledDestructionTime()));
    String refusal = DemoSteps.reasonOf(() -> service.retrieve(BATCH).close());
    steps.expect(refusal.equals("DESTRUCTION_SCHEDULED"), "blocked until then: " + refusal);
    admin.cancelDestruction(
        CancelDestructionRequest.newBuilder()
            .setName(BATCH)
            .setReason("the service needs it")
            .build());
    service.retrieve(BATCH).close();
    steps.show("canceled: the service can retrieve it again");
  }

  private void destroyAtOnce() {
    steps.step("immediate destruction requires dual control");
    admin.createGrant(CommonRequests.allowToApprove(APPROVER));
    String alone = DemoSteps.reasonOf(() -> admin.destroyKey(CommonRequests.destroyKey(CARD, "")));
    steps.expect(alone.equals("APPROVAL_REQUIRED"), "without approval: " + alone);
    String proposal =
        admin
            .createProposal(
                CommonRequests.propose(
                    "destroy-card", GuardedOperation.GUARDED_OPERATION_DESTROY_KEY, CARD))
            .getProposal()
            .getName();
    String self = DemoSteps.reasonOf(() -> admin.approveProposal(CommonRequests.approve(proposal)));
    steps.expect(self.equals("SELF_APPROVAL"), "approving one's own proposal: " + self);
    ProposalState state =
        approver.approveProposal(CommonRequests.approve(proposal)).getProposal().getState();
    steps.expect(
        state == ProposalState.PROPOSAL_STATE_APPROVED,
        LocalCluster.principal(APPROVER) + " approves");
    Key gone = admin.destroyKey(CommonRequests.destroyKey(CARD, proposal)).getKey();
    steps.expect(
        gone.getState() == KeyState.KEY_STATE_DESTROYED,
        gone.getName() + " is " + DemoSteps.name(gone.getState()));
    String retrieval = DemoSteps.reasonOf(() -> service.retrieve(CARD, 1).close());
    steps.expect(retrieval.equals("KEY_STATE_FORBIDS"), "retrieval now fails: " + retrieval);
    String again = DemoSteps.reasonOf(() -> admin.createKey(CommonRequests.createKey(CARD)));
    steps.expect(again.equals("KEY_ALREADY_EXISTS"), "its name cannot be reused: " + again);
  }
}
