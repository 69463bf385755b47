// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.node.transport.kmip.KmipTestClient;
import io.quorumkeep.tls.Pem;
import io.quorumkeep.v1.AcceptGapRequest;
import io.quorumkeep.v1.ApproveProposalRequest;
import io.quorumkeep.v1.ArchiveServiceGrpc;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.CredentialServiceGrpc;
import io.quorumkeep.v1.DestroyKeyRequest;
import io.quorumkeep.v1.EvidenceServiceGrpc;
import io.quorumkeep.v1.ExtendKeyVersionRequest;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetNamespacePolicyRequest;
import io.quorumkeep.v1.GetNamespaceRequest;
import io.quorumkeep.v1.GovernanceServiceGrpc;
import io.quorumkeep.v1.GrantServiceGrpc;
import io.quorumkeep.v1.GuardedAction;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.HistoryServiceGrpc;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.KeyTraits;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.ListAliasesRequest;
import io.quorumkeep.v1.ListCredentialsRequest;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListKeptRecordsRequest;
import io.quorumkeep.v1.ListKeyEventsRequest;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListProposalsRequest;
import io.quorumkeep.v1.ListRolesRequest;
import io.quorumkeep.v1.NamespacePolicy;
import io.quorumkeep.v1.ProposalState;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RevokeKeyRequest;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import io.quorumkeep.v1.VerifyImageRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;

/**
 * Fills a cluster with keys of every kind in every state, and records what it computes with them.
 * {@code deploy/bin/released} runs it. It uses nothing but the client library, HTTP and KMIP.
 */
public final class SampleMain {
  private static final String NAMESPACE = "namespaces/released";

  /** The first use of an SLH-DSA key waits for its self-test, which is slow on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** The least that a policy can ask for, in bits. */
  private static final int WEAKEST = 112;

  private final QuorumkeepAdmin admin;
  private final QuorumkeepAdmin approver;
  private int proposals;

  private SampleMain(QuorumkeepAdmin admin, QuorumkeepAdmin approver) {
    this.admin = admin.withDeadline(TIMEOUT);
    this.approver = approver;
  }

  /**
   * Arguments: the addresses of the nodes, the directory of their cluster, the directory for the
   * samples, the URL of an HTTP plane, and the address of a KMIP plane.
   */
  public static void main(String[] arguments) throws IOException, GeneralSecurityException {
    Path cluster = Path.of(arguments[1]);
    Path pki = cluster.resolve("pki");
    Path directory = Path.of(arguments[2]);
    try (QuorumkeepClient admin = client(arguments[0], pki, "admin");
        QuorumkeepClient approver = client(arguments[0], pki, "approver")) {
      SampleMain sample = new SampleMain(admin.admin(), approver.admin());
      // So that the samples are in the log of the backup archive, and not in its base.
      sample.awaitArchive();
      sample.allowEveryAlgorithm();
      RecordedCalls uses = new RecordedCalls(sample.admin);
      new AlgorithmSamples(sample.admin, NAMESPACE, uses).make();
      uses.write(directory.resolve("uses.txt"));
      RecordedCalls traits = new RecordedCalls(sample.admin);
      new TraitSamples(sample.admin, NAMESPACE, traits).make();
      traits.write(directory.resolve(TraitSamples.FILE));
      useKmip(arguments[4], pki).write(directory.resolve(RecordedKmipCalls.FILE));
      HttpApiClient http =
          new HttpApiClient(arguments[3], pki.resolve("client-ca.pem"), Clock.systemUTC());
      sample
          .useHttp(http, cluster.resolve("issuer.jwks"))
          .write(directory.resolve(RecordedHttpCalls.FILE));
      sample.makeEveryState();
      sample.makeExceptions();
      sample.look().write(directory.resolve("state.txt"));
      sample.awaitArchive();
    }
  }

  /** Waits until the backup archive has all that has happened so far. */
  private void awaitArchive() {
    GetClusterStatusRequest request = GetClusterStatusRequest.getDefaultInstance();
    long sequence = admin.getClusterStatus(request).getAuditSequence();
    Await.until(
        "the backup archive has record " + sequence,
        TIMEOUT,
        () ->
            admin.getClusterStatus(request).getOffsite().getCopiesList().stream()
                .anyMatch(copy -> copy.getConfirmedSequence() >= sequence));
  }

  private static RecordedKmipCalls useKmip(String address, Path pki)
      throws GeneralSecurityException {
    Duration validity = Duration.ofHours(1);
    DevelopmentPki issuer = new DevelopmentPki(Clock.systemUTC(), validity, validity);
    try (KmipTestClient client = RecordedKmipCalls.connect(address, pki, issuer)) {
      RecordedKmipCalls calls = new RecordedKmipCalls(client);
      new KmipSamples(client, calls)
          .make(Pem.certificates("CA", pki.resolve("client-ca.pem")).get(0).getEncoded());
      return calls;
    }
  }

  private static QuorumkeepClient client(String nodes, Path pki, String name) {
    Path clients = pki.resolve("clients");
    return QuorumkeepClient.builder()
        .nodes(nodes)
        .identity(clients.resolve(name + ".pem"), clients.resolve(name + ".key"))
        .trust(pki.resolve("client-ca.pem"))
        .build();
  }

  private RecordedHttpCalls useHttp(HttpApiClient http, Path issuerKeys)
      throws IOException, GeneralSecurityException {
    RecordedHttpCalls calls = new RecordedHttpCalls(http);
    LoginSamples logins = new LoginSamples(admin, calls);
    new HttpApiSamples(calls, logins.token(), logins.credential("aws")).make();
    logins.ofCredentials();
    logins.ofCertificates();
    logins.ofIssuer(issuerKeys, http);
    return calls;
  }

  private void allowEveryAlgorithm() {
    NamespacePolicy policy =
        NamespacePolicy.newBuilder()
            .addAllAlgorithms(AlgorithmSamples.all())
            .setMinimumStrengthBits(WEAKEST)
            .build();
    String proposal =
        approved(
            GuardedAction.newBuilder()
                .setOperation(GuardedOperation.GUARDED_OPERATION_SET_NAMESPACE_POLICY)
                .setResource(NAMESPACE)
                .setPolicy(policy));
    admin.setNamespacePolicy(
        SetNamespacePolicyRequest.newBuilder()
            .setName(NAMESPACE)
            .setPolicy(policy)
            .setProposal(proposal)
            .build());
  }

  private String approved(GuardedAction.Builder action) {
    String name =
        admin
            .createProposal(
                CreateProposalRequest.newBuilder()
                    .setProposalId("sample-" + ++proposals)
                    .setAction(action)
                    .build())
            .getProposal()
            .getName();
    approver.approveProposal(ApproveProposalRequest.newBuilder().setName(name).build());
    return name;
  }

  private static CreateKeyRequest.Builder newKey(String id) {
    return CreateKeyRequest.newBuilder()
        .setParent(NAMESPACE)
        .setKeyId(id)
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
        .setWithoutEnd(true);
  }

  private String create(CreateKeyRequest.Builder key) {
    return admin.createKey(key.build()).getKey().getName();
  }

  /** Once for whole keys, and once for the versions of one key. */
  private void makeEveryState() {
    create(newKey("pre-active").setPreActive(true));
    change(
        create(newKey("suspended")),
        create(newKey("deactivated")),
        create(newKey("compromised")),
        create(newKey("destroyed")));
    String key = create(newKey("versions").putLabels("team", "pay").setOwner("Zoë"));
    for (int i = 0; i < 5; i++) {
      admin.rotateKey(RotateKeyRequest.newBuilder().setName(key).build());
    }
    change(key + "/versions/1", key + "/versions/2", key + "/versions/3", key + "/versions/4");
  }

  private void change(String suspended, String deactivated, String compromised, String destroyed) {
    admin.suspendKey(SuspendKeyRequest.newBuilder().setName(suspended).build());
    admin.revokeKey(
        RevokeKeyRequest.newBuilder()
            .setName(deactivated)
            .setReason(RevocationReason.REVOCATION_REASON_SUPERSEDED)
            .build());
    admin.revokeKey(
        RevokeKeyRequest.newBuilder()
            .setName(compromised)
            .setReason(RevocationReason.REVOCATION_REASON_KEY_COMPROMISE)
            .build());
    String proposal =
        approved(
            GuardedAction.newBuilder()
                .setOperation(GuardedOperation.GUARDED_OPERATION_DESTROY_KEY)
                .setResource(destroyed));
    admin.destroyKey(
        DestroyKeyRequest.newBuilder().setName(destroyed).setProposal(proposal).build());
  }

  /** Extends a version, ties a wrapping key to one import, and accepts a gap. */
  private void makeExceptions() {
    var decades =
        com.google.protobuf.Duration.newBuilder().setSeconds(Duration.ofDays(30_000).toSeconds());
    String key =
        create(
            newKey("extended")
                .clearWithoutEnd()
                .setOriginatorUsagePeriod(decades)
                .setRecipientUsagePeriod(decades));
    admin.extendKeyVersion(
        ExtendKeyVersionRequest.newBuilder()
            .setName(key + "/versions/1")
            .setWithoutEnd(true)
            .build());
    create(
        newKey("wrapping")
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_X25519)
            .addUsages(KeyUsage.KEY_USAGE_DECRYPT)
            .setTraits(KeyTraits.newBuilder().setImportOnly(true))
            .setImportTarget(NAMESPACE + "/keys/imported"));
    admin.acceptGap(
        AcceptGapRequest.newBuilder()
            .setGap("zones")
            .setReason("one machine")
            .setDuration(
                com.google.protobuf.Duration.newBuilder()
                    .setSeconds(Duration.ofDays(90).toSeconds()))
            .build());
  }

  /** What the cluster says of its keys, grants and all else. Nothing may change later. */
  private RecordedCalls look() {
    RecordedCalls state = new RecordedCalls(admin);
    state.ask(
        KeyServiceGrpc.getListKeysMethod(),
        ListKeysRequest.newBuilder().setParent(NAMESPACE).setPageSize(1_000).build());
    for (int version = 1; version <= 6; version++) {
      String name = NAMESPACE + "/keys/versions/versions/" + version;
      state.ask(KeyServiceGrpc.getGetKeyMethod(), GetKeyRequest.newBuilder().setName(name).build());
    }
    state.ask(
        HistoryServiceGrpc.getListKeyEventsMethod(),
        ListKeyEventsRequest.newBuilder().setName(NAMESPACE + "/keys/versions").build());
    state.ask(
        KeyServiceGrpc.getListAliasesMethod(),
        ListAliasesRequest.newBuilder().setParent("namespaces/aws").build());
    state.ask(
        CredentialServiceGrpc.getListCredentialsMethod(),
        ListCredentialsRequest.getDefaultInstance());
    state.ask(GrantServiceGrpc.getListGrantsMethod(), ListGrantsRequest.getDefaultInstance());
    state.ask(GrantServiceGrpc.getListRolesMethod(), ListRolesRequest.getDefaultInstance());
    state.ask(
        KeyServiceGrpc.getGetNamespaceMethod(),
        GetNamespaceRequest.newBuilder().setName("namespaces/storage").build());
    state.ask(
        GovernanceServiceGrpc.getGetNamespacePolicyMethod(),
        GetNamespacePolicyRequest.newBuilder().setName(NAMESPACE).build());
    state.ask(
        GovernanceServiceGrpc.getListProposalsMethod(),
        ListProposalsRequest.newBuilder().setState(ProposalState.PROPOSAL_STATE_CONSUMED).build());
    state.ask(
        KeyServiceGrpc.getGetKeyMethod(),
        GetKeyRequest.newBuilder().setName(NAMESPACE + "/keys/extended/versions/1").build());
    state.ask(
        EvidenceServiceGrpc.getListKeptRecordsMethod(),
        ListKeptRecordsRequest.newBuilder().setPageSize(1).build());
    // The node decrypts the stored escrow copy for this. The recipients follow its configuration.
    state.ask(
        ArchiveServiceGrpc.getVerifyImageMethod(),
        VerifyImageRequest.newBuilder()
            .setName("namespaces/files/keys/mirrored/versions/1")
            .build(),
        answer -> answer.toBuilder().clearRecipients().build());
    return state;
  }
}
