// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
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
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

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
    steps.step("the administrator creates a key and grants one service access");
    Key key = admin.createKey(CommonRequests.createKey(KEY)).getKey();
    steps.show(
        key.getName()
            + " is "
            + DemoSteps.name(key.getState())
            + ", "
            + DemoSteps.name(key.getAlgorithm()));
    admin.createGrant(CommonRequests.allow(PAYMENTS, KEY, Permission.PERMISSION_RETRIEVE_KEY));
    steps.show(LocalCluster.principal(PAYMENTS) + " may retrieve its current version");
  }

  private Sealed encryptAndDecrypt() throws GeneralSecurityException {
    steps.step("the service retrieves the key over gRPC with mTLS, then encrypts and decrypts");
    try (RetrievedKey key = payments.retrieve(KEY)) {
      steps.show(
          "retrieved version "
              + key.version()
              + ", committed first as audit record "
              + key.auditSequence());
      Sealed sealed = encrypt(key);
      steps.show("ciphertext of " + sealed.bytes().length + " bytes");
      steps.expect(decrypt(key, sealed).equals(TEXT), "the plaintext matches");
      return sealed;
    }
  }

  private void rotate(Sealed sealed) throws GeneralSecurityException {
    steps.step("rotate the key");
    admin.rotateKey(CommonRequests.rotateKey(KEY));
    try (RetrievedKey current = payments.retrieve(KEY);
        RetrievedKey first = administrator.retrieve(KEY, 1)) {
      steps.expect(current.version() == 2, "the service now gets version 2");
      steps.expect(
          decrypt(first, sealed).equals(TEXT), "version 1 still decrypts the old ciphertext");
    }
    String refusal = DemoSteps.reasonOf(() -> payments.retrieve(KEY, 1));
    steps.expect(
        refusal.equals("PERMISSION_DENIED"), "its grant does not cover old versions: " + refusal);
  }

  private void killLeader() {
    steps.step("kill -9 the Raft leader");
    NodeProcess leader = cluster.leader();
    long start = System.nanoTime();
    leader.kill();
    QuorumkeepClient patient = payments.withDeadline(TIMEOUT);
    try (RetrievedKey key = patient.retrieve(KEY)) {
      long milliseconds = (System.nanoTime() - start) / 1_000_000;
      steps.show(
          leader.name() + " is down; the next retrieval succeeded after " + milliseconds + " ms");
      steps.expect(key.version() == 2, "still version 2");
    }
    leader.start();
    LocalCluster.awaitReady(leader);
    steps.show(leader.name() + " restarted and caught up");
  }

  private void revoke() {
    steps.step("revoke the key: once that is acknowledged, no node releases it");
    admin.revokeKey(
        CommonRequests.revokeKey(KEY, RevocationReason.REVOCATION_REASON_KEY_COMPROMISE));
    for (NodeProcess node : cluster.nodes()) {
      try (QuorumkeepClient one = cluster.client(PAYMENTS, node.clientAddress())) {
        String reason = DemoSteps.reasonOf(() -> one.withDeadline(TIMEOUT).retrieve(KEY));
        steps.expect(reason.equals("KEY_STATE_FORBIDS"), node.name() + " refuses: " + reason);
      }
    }
  }

  private void dualControl() {
    steps.step("dual control: weakening a namespace policy takes two people");
    admin.createGrant(CommonRequests.allowToApprove(APPROVER));
    NamespacePolicy lax = NamespacePolicy.getDefaultInstance();
    admin.setNamespacePolicy(policy(lax.toBuilder().setMinimumStrengthBits(256).build(), ""));
    steps.show(NAMESPACE + " now requires 256-bit keys");
    String alone = DemoSteps.reasonOf(() -> admin.setNamespacePolicy(policy(lax, "")));
    steps.expect(
        alone.equals("APPROVAL_REQUIRED"), "the administrator cannot undo that alone: " + alone);
    CreateProposalRequest.Builder weaker =
        CommonRequests.propose(
            "weaker-keys", GuardedOperation.GUARDED_OPERATION_SET_NAMESPACE_POLICY, NAMESPACE)
            .toBuilder();
    weaker.getActionBuilder().setPolicy(lax);
    String proposal = admin.createProposal(weaker.build()).getProposal().getName();
    String self = DemoSteps.reasonOf(() -> admin.approveProposal(CommonRequests.approve(proposal)));
    steps.expect(self.equals("SELF_APPROVAL"), "or approve their own proposal: " + self);
    Proposal approved = approver.approveProposal(CommonRequests.approve(proposal)).getProposal();
    steps.expect(
        approved.getState() == ProposalState.PROPOSAL_STATE_APPROVED,
        LocalCluster.principal(APPROVER) + " approves");
    admin.setNamespacePolicy(policy(lax, proposal));
    steps.show("the administrator applies the change, which consumes the proposal");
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
