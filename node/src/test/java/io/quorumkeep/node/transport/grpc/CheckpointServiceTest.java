// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static io.quorumkeep.node.transport.grpc.ApiFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.RecordProof;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.v1.CheckpointServiceGrpc;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.GetCheckpointRequest;
import io.quorumkeep.v1.GrantServiceGrpc;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.ListCheckpointKeysRequest;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.ProveAuditRecordsRequest;
import io.quorumkeep.v1.ProveUseRequest;
import io.quorumkeep.v1.RecordPath;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RevokeKeyRequest;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CheckpointServiceTest {
  private static final String SIGNING_KEY = "namespaces/quorumkeep-system/keys/checkpoint-ed25519";
  private static final String CARD = "namespaces/pay/keys/card";

  private final ApiFixture api = ApiFixture.start();
  private final CheckpointServiceGrpc.CheckpointServiceBlockingStub checkpoints =
      CheckpointServiceGrpc.newBlockingStub(api.admin());
  private final KeyServiceGrpc.KeyServiceBlockingStub keys =
      KeyServiceGrpc.newBlockingStub(api.admin());

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void givenAdministrator_whenCallerTriesToForgeOrStopCheckpoints_thenEachWayIsRefused() {
    List<ThrowingCallable> ways =
        List.of(
            () -> create("quorumkeep-system", "checkpoint-ed25519"),
            () ->
                CryptoServiceGrpc.newBlockingStub(api.admin())
                    .sign(
                        SignRequest.newBuilder()
                            .setName(SIGNING_KEY)
                            .setMessage(ByteString.copyFromUtf8("a"))
                            .build()),
            () -> retrieve("admin", SIGNING_KEY),
            () -> keys.suspendKey(SuspendKeyRequest.newBuilder().setName(SIGNING_KEY).build()),
            () -> compromise(SIGNING_KEY),
            () -> compromise(SIGNING_KEY + "/versions/1"));

    assertThat(refusal(ways.get(0)).reason()).isEqualTo("KEY_RESERVED");
    fresh();

    assertThat(ways).allSatisfy(way -> assertThat(refusal(way).reason()).isEqualTo("KEY_RESERVED"));
  }

  @Test
  void givenRotatedKey_whenTheNextIsSigned_thenBothVersionsAreListedUntilOneIsCompromised() {
    SignedNote before = fresh();
    keys.rotateKey(RotateKeyRequest.newBuilder().setName(SIGNING_KEY).build());
    SignedNote after = fresh();

    List<VerifierKey> listed = verifierKeys();
    compromise(SIGNING_KEY + "/versions/1");

    assertThat(listed).hasSize(3);
    assertThat(isSignedBy(listed.get(0), after)).isTrue();
    assertThat(isSignedBy(listed.get(0), before)).isFalse();
    assertThat(isSignedBy(listed.get(1), before)).isTrue();
    assertThat(verifierKeys()).containsExactly(listed.get(0), listed.get(2));
  }

  @Test
  void givenEventsOrOnlyReads_whenCheckpointsAreCompared_thenOnlyEventsChangeTheStateDigest() {
    Checkpoint first = Checkpoint.parse(fresh().text());
    Checkpoint afterRead = Checkpoint.parse(fresh().text());
    create("pay", "card");
    Checkpoint afterChange = Checkpoint.parse(fresh().text());

    assertThat(afterRead.stateDigest()).isEqualTo(first.stateDigest());
    assertThat(afterChange.stateDigest()).isNotEqualTo(first.stateDigest());
    assertThat(afterChange.sequence()).isEqualTo(api.node().auditSequence());
  }

  @Test
  void givenCheckpointThatTheCallerHas_whenCallerAsksByItsSize_thenOnlyItsRecordsAreProved() {
    SignedNote note = fresh();
    Checkpoint held = Checkpoint.parse(note.text());
    fresh();

    List<RecordPath> paths =
        checkpoints
            .proveAuditRecords(
                ProveAuditRecordsRequest.newBuilder()
                    .addAllSequences(
                        List.of(
                            held.firstSequence() - 1,
                            held.firstSequence(),
                            held.sequence(),
                            held.sequence() + 1))
                    .setTreeSize(held.size())
                    .build())
            .getPathsList();

    assertThat(paths)
        .extracting(
            path -> !path.getCanonical().isEmpty() && RecordProof.of(path, note).leadsTo(held))
        .containsExactly(false, true, true, false);
  }

  @Test
  void givenCallerWhoMayNotReadTheTrail_whenHeAsksForProofs_thenHeGetsOnlyThatOfHisOwnUse() {
    create("pay", "card");
    GrantServiceGrpc.newBlockingStub(api.admin())
        .createGrant(
            CreateGrantRequest.newBuilder()
                .setGrantId("payments")
                .setPrincipal("spiffe://quorumkeep.test/payments")
                .setResource(CARD)
                .addPermissions(Permission.PERMISSION_RETRIEVE_KEY)
                .addPermissions(Permission.PERMISSION_PROVE_USE)
                .setEffect(Effect.EFFECT_ALLOW)
                .build());
    long foreign = retrieve("admin", CARD);
    long own = retrieve("payments", CARD);

    RecordProof proof = proveUse(own);

    assertThat(proof.sequence()).isEqualTo(own);
    assertThat(proof.leadsTo(Checkpoint.parse(proof.note().text()))).isTrue();
    assertThat(refusal(() -> proveUse(foreign)).reason()).isEqualTo("RECORD_NOT_FOUND");
    assertThat(refusal(() -> proveUse(own + 1_000)).reason()).isEqualTo("RECORD_NOT_FOUND");
  }

  @Test
  void givenSealedNode_whenAskedForANewCheckpoint_thenItSaysSoAndKeepsTheLast() {
    SignedNote last = fresh();
    api.node().seal();

    assertThat(refusal(this::fresh).reason()).isEqualTo("SEALED");
    assertThat(checkpoints.getCheckpoint(GetCheckpointRequest.getDefaultInstance()).getCheckpoint())
        .isEqualTo(last.toString());
  }

  private SignedNote fresh() {
    return SignedNote.parse(
        checkpoints
            .getCheckpoint(GetCheckpointRequest.newBuilder().setFresh(true).build())
            .getCheckpoint());
  }

  private List<VerifierKey> verifierKeys() {
    return checkpoints
        .listCheckpointKeys(ListCheckpointKeysRequest.getDefaultInstance())
        .getKeysList()
        .stream()
        .map(VerifierKey::parse)
        .toList();
  }

  private static boolean isSignedBy(VerifierKey key, SignedNote note) {
    return note.signatures().stream()
        .anyMatch(
            line -> key.isNamedBy(line) && key.verifiesEd25519(note.text(), line.signature()));
  }

  private RecordProof proveUse(long sequence) {
    return RecordProof.parse(
        CheckpointServiceGrpc.newBlockingStub(api.client("payments"))
            .proveUse(ProveUseRequest.newBuilder().setName(CARD).setSequence(sequence).build())
            .getProof());
  }

  private long retrieve(String caller, String name) {
    return RetrievalServiceGrpc.newBlockingStub(api.client(caller))
        .retrieveKey(RetrieveKeyRequest.newBuilder().setName(name).build())
        .getAuditSequence();
  }

  private void create(String namespace, String key) {
    keys.createKey(
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/" + namespace)
            .setKeyId(key)
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
            .build());
  }

  private void compromise(String name) {
    keys.revokeKey(
        RevokeKeyRequest.newBuilder()
            .setName(name)
            .setReason(RevocationReason.REVOCATION_REASON_KEY_COMPROMISE)
            .build());
  }
}
