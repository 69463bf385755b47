// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.recovery.OpenedEscrowCopy;
import io.quorumkeep.client.recovery.RecoveryKey;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.v1.ArchiveImage;
import io.quorumkeep.v1.Attestation;
import io.quorumkeep.v1.Erasure;
import io.quorumkeep.v1.ErasureCertificate;
import io.quorumkeep.v1.ErasureMember;
import io.quorumkeep.v1.ErasurePhase;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.GetErasureRequest;
import io.quorumkeep.v1.GetImageRequest;
import io.quorumkeep.v1.GetImageResponse;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.ListErasuresRequest;
import io.quorumkeep.v1.ListImagesRequest;
import io.quorumkeep.v1.ProposalState;
import io.quorumkeep.v1.RecoverKeyVersionRequest;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.VerifyImageRequest;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * What comes after a destruction: it is made final, and undone by those who have the escrow copy.
 */
final class ErasureDemo {
  private static final String NAMESPACE = LifecycleDemo.NAMESPACE;
  private static final String VAULT = NAMESPACE + "/keys/vault";
  private static final String SECOND = VAULT + "/versions/2";
  private static final String FIRST = VAULT + "/versions/1";
  private static final String SHORT = NAMESPACE + "/keys/short";
  private static final String SHORT_VERSION = SHORT + "/versions/1";
  private static final Duration SHORT_PERIOD = Duration.ofSeconds(5);
  private static final List<String> MEMBERS = List.of("node-1", "node-2", "node-3");
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();

  private final DemoSteps steps;
  private final Path recoveryKey;
  private final QuorumkeepAdmin admin;
  private final QuorumkeepClient service;
  private final QuorumkeepAdmin approver;

  /**
   * Makes the demonstration.
   *
   * @param recoveryKey the file that opens escrow copies, which no node has
   */
  ErasureDemo(
      DemoSteps steps,
      Path recoveryKey,
      QuorumkeepAdmin admin,
      QuorumkeepClient service,
      QuorumkeepAdmin approver) {
    this.steps = steps;
    this.recoveryKey = recoveryKey;
    this.admin = admin;
    this.service = service;
    this.approver = approver;
  }

  /** What takes its time by itself is begun before all else. */
  void prepare() {
    steps.step("two mirrored keys: each version is escrowed before it goes out of use");
    admin.createKey(CommonRequests.newKey(VAULT).setMirrored(true).build());
    var period = Times.duration(SHORT_PERIOD);
    admin.createKey(
        CommonRequests.newKey(SHORT)
            .setMirrored(true)
            .setOriginatorUsagePeriod(period)
            .setRecipientUsagePeriod(period)
            .build());
    steps.show(VAULT);
    steps.show(SHORT + ", for " + SHORT_PERIOD.toSeconds() + " seconds");
  }

  /** Goes on when the approver may approve. */
  void run() {
    deactivatedByDate();
    byte[] fingerprint = deactivated();
    destroyed();
    erased();
    recovered(fingerprint);
  }

  private void deactivatedByDate() {
    steps.step("the first key expires: the leader escrows and deactivates it");
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (stateOf(SHORT_VERSION) == KeyState.KEY_STATE_ACTIVE && System.nanoTime() < deadline) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    expectState(SHORT_VERSION, KeyState.KEY_STATE_DEACTIVATED);
    steps.expect(
        admin
            .verifyImage(VerifyImageRequest.newBuilder().setName(SHORT_VERSION).build())
            .getIntact(),
        "its escrow copy is intact");
  }

  /** Returns a digest of the material of the first version, to compare and not to show. */
  private byte[] deactivated() {
    steps.step("version 1 of the second key is escrowed, then superseded");
    byte[] fingerprint;
    try (RetrievedKey key = service.retrieve(VAULT)) {
      fingerprint = fingerprintOf(key);
    }
    admin.rotateKey(CommonRequests.rotateKey(VAULT));
    steps.expect(imagesOf(VAULT).isEmpty(), "no escrow copy while it is in use");
    admin.revokeKey(CommonRequests.revokeKey(FIRST, RevocationReason.REVOCATION_REASON_SUPERSEDED));
    List<ArchiveImage> images = imagesOf(VAULT);
    expectState(FIRST, KeyState.KEY_STATE_DEACTIVATED);
    steps.expect(
        images.size() == 1 && images.get(0).getName().equals(FIRST),
        "its escrow copy has " + images.get(0).getSizeBytes() + " bytes");
    return fingerprint;
  }

  private List<ArchiveImage> imagesOf(String key) {
    return admin.listImages(ListImagesRequest.newBuilder().setParent(key).build()).getImagesList();
  }

  private void destroyed() {
    steps.step("destroy that version under dual control");
    String proposal = approved("destroy", GuardedOperation.GUARDED_OPERATION_DESTROY_KEY);
    admin.destroyKey(CommonRequests.destroyKey(FIRST, proposal));
    expectState(FIRST, KeyState.KEY_STATE_DESTROYED);
    steps.expect(stateOf(SECOND) == KeyState.KEY_STATE_ACTIVE, "version 2 is still active");
  }

  private void erased() {
    steps.step("erasure (crypto-shredding): all nodes drop the secret that wraps old copies");
    Erasure before = erasure();
    steps.expect(
        before.getDestroyedVersions() > 0,
        "destroyed but not yet erased: " + before.getDestroyedVersions() + " versions");
    admin.finalizeDestruction(
        FinalizeDestructionRequest.newBuilder().setReason("the contract ended").build());
    Erasure after = awaitErased();
    steps.expect(
        after.getPhase() == ErasurePhase.ERASURE_PHASE_IDLE
            && after.getEpoch() == before.getEpoch() + 1,
        "new material is wrapped in epoch " + after.getEpoch());
    ErasureCertificate certificate =
        admin.listErasures(ListErasuresRequest.getDefaultInstance()).getCertificates(0);
    steps.expect(
        certificate.getEpoch() == before.getEpoch(),
        "certificate "
            + certificate.getNumber()
            + ": the secret of epoch "
            + certificate.getEpoch()
            + " is gone");
    steps.expect(
        certificate.getDestroyedVersions() == before.getDestroyedVersions()
            && after.getDestroyedVersions() == 0,
        "it covers all " + certificate.getDestroyedVersions() + " versions that were destroyed");
    for (Attestation attestation : certificate.getAttestationsList()) {
      steps.show(attestation.getNode() + " attested at " + Times.instant(attestation.getTime()));
    }
    List<String> members =
        certificate.getAttestationsList().stream().map(Attestation::getNode).sorted().toList();
    steps.expect(members.equals(MEMBERS), "every member has attested");
    service.retrieve(VAULT).close();
    steps.show("other versions are still available");
  }

  private Erasure erasure() {
    return admin.getErasure(GetErasureRequest.getDefaultInstance()).getErasure();
  }

  /** Shows how it goes on, each change once. */
  private Erasure awaitErased() {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    String shown = "";
    Erasure erasure = erasure();
    while (erasure.getPhase() != ErasurePhase.ERASURE_PHASE_IDLE && System.nanoTime() < deadline) {
      String line = DemoSteps.name(erasure.getPhase()) + progress(erasure);
      if (!line.equals(shown)) {
        steps.show(line);
        shown = line;
      }
      LockSupport.parkNanos(POLL_NANOS);
      erasure = erasure();
    }
    return erasure;
  }

  private static String progress(Erasure run) {
    int members = run.getMembersCount();
    long holding = run.getMembersList().stream().filter(ErasureMember::getHoldsSecret).count();
    long attested = run.getMembersList().stream().filter(ErasureMember::hasAttestation).count();
    return switch (run.getPhase()) {
      case ERASURE_PHASE_DISTRIBUTING ->
          ": the next secret is held by " + holding + " of " + members;
      case ERASURE_PHASE_REWRAPPING ->
          ": " + run.getRemaining() + " of " + run.getTotal() + " left to rewrap";
      case ERASURE_PHASE_PURGING ->
          ": the old secret is overwritten by " + attested + " of " + members;
      case ERASURE_PHASE_IDLE, ERASURE_PHASE_UNSPECIFIED, UNRECOGNIZED -> "";
    };
  }

  private void recovered(byte[] fingerprint) {
    steps.step("recover the version from escrow, with two separate approvals");
    String refusal = DemoSteps.reasonOf(() -> service.retrieve(VAULT, 1).close());
    steps.expect(refusal.equals("KEY_STATE_FORBIDS"), "retrieval fails: " + refusal);
    String alone = DemoSteps.reasonOf(() -> image(""));
    steps.expect(alone.equals("APPROVAL_REQUIRED"), "export without approval: " + alone);
    String export = approved("export", GuardedOperation.GUARDED_OPERATION_EXPORT_ARCHIVE);
    byte[] image = image(export).getContent().toByteArray();
    RecoveryKey key = RecoveryKey.read(recoveryKey, Optional.empty());
    try (OpenedEscrowCopy opened = key.open(image)) {
      steps.show("the recovery key, which no node has, decrypts the escrow copy");
      String one = DemoSteps.reasonOf(() -> recover(opened, ""));
      steps.expect(one.equals("APPROVAL_REQUIRED"), "recovery without approval: " + one);
      recover(opened, approved("recover", GuardedOperation.GUARDED_OPERATION_RECOVER_KEY));
    }
    expectState(FIRST, KeyState.KEY_STATE_DEACTIVATED);
    try (RetrievedKey back = service.retrieve(VAULT, 1)) {
      steps.expect(
          MessageDigest.isEqual(fingerprint, fingerprintOf(back)),
          "the recovered version has the original key material");
    }
  }

  private GetImageResponse image(String proposal) {
    return admin.getImage(
        GetImageRequest.newBuilder().setName(FIRST).setProposal(proposal).build());
  }

  private void recover(OpenedEscrowCopy opened, String proposal) {
    opened.mapPayload(payload ->
        admin.recoverKeyVersion(
            RecoverKeyVersionRequest.newBuilder()
                .setName(FIRST)
                .setPayload(UnsafeByteOperations.unsafeWrap(payload))
                .setProposal(proposal)
                .setReason("an old invoice")
                .build()));
  }

  private String approved(String what, GuardedOperation operation) {
    String proposal =
        admin
            .createProposal(CommonRequests.propose(what + "-vault-1", operation, FIRST))
            .getProposal()
            .getName();
    ProposalState state =
        approver.approveProposal(CommonRequests.approve(proposal)).getProposal().getState();
    steps.expect(
        state == ProposalState.PROPOSAL_STATE_APPROVED,
        LocalCluster.principal(LifecycleDemo.APPROVER) + " approves: " + what);
    return proposal;
  }

  private void expectState(String version, KeyState expected) {
    KeyState state = stateOf(version);
    steps.expect(state == expected, version + " is " + DemoSteps.name(state));
  }

  private KeyState stateOf(String version) {
    return admin.getKey(CommonRequests.getKey(version)).getVersion().getState();
  }

  private static byte[] fingerprintOf(RetrievedKey key) {
    return key.mapMaterial(Hashing::sha256);
  }
}
