// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.Requests;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.NamespacePolicy;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.Proposal;
import io.quorumkeep.v1.ProposalState;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/** What a newcomer sees first: a key is used, survives a crash, and is revoked. */
final class TourDemo {
  /** The service that uses the key. */
  static final String PAYMENTS = "payments";

  /** The second person. */
  static final String APPROVER = "approver";

  private static final String NAMESPACE = "namespaces/pay";
  private static final String KEY = NAMESPACE + "/keys/card";
  private static final String TEXT = "4111 1111 1111 1111";
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final DemoSteps steps;
  private final LocalCluster cluster;
  private final QuorumkeepClient administrator;
  private final QuorumkeepAdmin admin;
  private final QuorumkeepClient payments;
  private final QuorumkeepAdmin approver;

  TourDemo(
      DemoSteps steps,
      LocalCluster cluster,
      QuorumkeepClient administrator,
      QuorumkeepClient payments,
      QuorumkeepAdmin approver) {
    this.steps = steps;
    this.cluster = cluster;
    this.administrator = administrator;
    this.admin = administrator.admin();
    this.payments = payments;
    this.approver = approver;
  }

  void run() throws GeneralSecurityException {
    createAndGrant();
    rotate(encryptAndDecrypt());
    killLeader();
    revoke();
    dualControl();
  }

  private void createAndGrant() {
    steps.step("the administrator creates a key, and lets one service use it");
    Key key = admin.createKey(Requests.createKey(KEY)).getKey();
    steps.show(
        key.getName()
            + " is "
            + DemoSteps.name(key.getState())
            + ", "
            + DemoSteps.name(key.getAlgorithm()));
    admin.createGrant(Requests.allow(PAYMENTS, KEY, Permission.PERMISSION_RETRIEVE_KEY));
    steps.show(LocalCluster.principal(PAYMENTS) + " may retrieve its current version");
  }

  private Sealed encryptAndDecrypt() throws GeneralSecurityException {
    steps.step("the service retrieves the key over mutual TLS, encrypts a text, and decrypts it");
    try (RetrievedKey key = payments.retrieve(KEY)) {
      steps.show(
          "released version " + key.version() + " under audit record " + key.auditSequence());
      Sealed sealed = encrypt(key);
      steps.show("ciphertext of " + sealed.bytes().length + " bytes");
      steps.expect(decrypt(key, sealed).equals(TEXT), "the text comes back");
      return sealed;
    }
  }

  private void rotate(Sealed sealed) throws GeneralSecurityException {
    steps.step("the key is rotated: the current version is a new one, the old one has its number");
    admin.rotateKey(Requests.rotateKey(KEY));
    try (RetrievedKey current = payments.retrieve(KEY);
        RetrievedKey first = administrator.retrieve(KEY, 1)) {
      steps.expect(current.version() == 2, "without a number the service gets version 2");
      steps.expect(
          decrypt(first, sealed).equals(TEXT),
          "version 1, by its number, opens the old ciphertext");
    }
    String refusal = DemoSteps.reasonOf(() -> payments.retrieve(KEY, 1));
    steps.expect(
        refusal.equals("PERMISSION_DENIED"),
        "the service has no right to old versions: " + refusal);
  }

  private void killLeader() {
    steps.step("kill -9 of the leader");
    NodeProcess leader = cluster.leader();
    long start = System.nanoTime();
    leader.kill();
    QuorumkeepClient patient = payments.withDeadline(PATIENCE);
    try (RetrievedKey key = patient.retrieve(KEY)) {
      long milliseconds = (System.nanoTime() - start) / 1_000_000;
      steps.show(leader.name() + " is dead; next release after " + milliseconds + " ms");
      steps.expect(key.version() == 2, "still version 2");
    }
    leader.start();
    LocalCluster.awaitReady(leader);
    steps.show(leader.name() + " is back and caught up");
  }

  private void revoke() {
    steps.step("the key is revoked: from the acknowledgement on, no node releases it");
    admin.revokeKey(Requests.revokeKey(KEY, RevocationReason.REVOCATION_REASON_KEY_COMPROMISE));
    for (NodeProcess node : cluster.nodes()) {
      try (QuorumkeepClient one = cluster.client(PAYMENTS, node.clientAddress())) {
        String reason = DemoSteps.reasonOf(() -> one.withDeadline(PATIENCE).retrieve(KEY));
        steps.expect(reason.equals("KEY_STATE_FORBIDS"), node.name() + " refuses: " + reason);
      }
    }
  }

  private void dualControl() {
    steps.step("some things take two persons: here, to make the rules of a namespace less strict");
    admin.createGrant(Requests.allowToApprove(APPROVER));
    NamespacePolicy lax = NamespacePolicy.getDefaultInstance();
    admin.setNamespacePolicy(policy(lax.toBuilder().setMinimumStrengthBits(256).build(), ""));
    steps.show("keys of " + NAMESPACE + " have 256 bits from now on");
    String alone = DemoSteps.reasonOf(() -> admin.setNamespacePolicy(policy(lax, "")));
    steps.expect(
        alone.equals("APPROVAL_REQUIRED"), "the administrator cannot undo that alone: " + alone);
    CreateProposalRequest.Builder weaker =
        Requests.propose(
            "weaker-keys", GuardedOperation.GUARDED_OPERATION_SET_NAMESPACE_POLICY, NAMESPACE)
            .toBuilder();
    weaker.getActionBuilder().setPolicy(lax);
    String proposal = admin.createProposal(weaker.build()).getProposal().getName();
    String self = DemoSteps.reasonOf(() -> admin.approveProposal(Requests.approve(proposal)));
    steps.expect(self.equals("SELF_APPROVAL"), "nor approve of the own proposal: " + self);
    Proposal approved = approver.approveProposal(Requests.approve(proposal)).getProposal();
    steps.expect(
        approved.getState() == ProposalState.PROPOSAL_STATE_APPROVED,
        LocalCluster.principal(APPROVER) + " approves");
    admin.setNamespacePolicy(policy(lax, proposal));
    steps.show("the administrator carries it out, and the proposal is used up");
  }

  private static SetNamespacePolicyRequest policy(NamespacePolicy policy, String proposal) {
    return SetNamespacePolicyRequest.newBuilder()
        .setName(NAMESPACE)
        .setPolicy(policy)
        .setProposal(proposal)
        .build();
  }

  private record Sealed(byte[] nonce, byte[] bytes) {}

  private static Sealed encrypt(RetrievedKey key) throws GeneralSecurityException {
    byte[] nonce = new byte[NONCE_BYTES];
    new SecureRandom().nextBytes(nonce);
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(Cipher.ENCRYPT_MODE, key.asSecretKey(), new GCMParameterSpec(TAG_BITS, nonce));
    return new Sealed(nonce, cipher.doFinal(TEXT.getBytes(StandardCharsets.UTF_8)));
  }

  private static String decrypt(RetrievedKey key, Sealed sealed) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.DECRYPT_MODE, key.asSecretKey(), new GCMParameterSpec(TAG_BITS, sealed.nonce()));
    return new String(cipher.doFinal(sealed.bytes()), StandardCharsets.UTF_8);
  }
}
