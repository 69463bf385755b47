// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResponse;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The audit chain and the digests, as a caller gets them over the wire. */
class DigestsTest {
  private static ApiFixture api;
  private static KeyServiceGrpc.KeyServiceBlockingStub keys;
  private static RetrievalServiceGrpc.RetrievalServiceBlockingStub retrieval;
  private static AuditServiceGrpc.AuditServiceBlockingStub audit;

  @BeforeAll
  static void start() {
    api = ApiFixture.start();
    keys = KeyServiceGrpc.newBlockingStub(api.admin());
    retrieval = RetrievalServiceGrpc.newBlockingStub(api.admin());
    audit = AuditServiceGrpc.newBlockingStub(api.admin());
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static Key create(String id) {
    return keys.createKey(
            CreateKeyRequest.newBuilder()
                .setParent("namespaces/life")
                .setKeyId(id)
                .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
                .build())
        .getKey();
  }

  private static RetrieveKeyResponse retrieve(String name) {
    return retrieval.retrieveKey(RetrieveKeyRequest.newBuilder().setName(name).build());
  }

  @Test
  void givenRecords_whenListed_thenTheirChainCanBeRecomputed() throws NoSuchAlgorithmException {
    create("audited");
    RetrieveKeyResponse released = retrieve("namespaces/life/keys/audited");

    byte[] head = new byte[32];
    AuditRecord ofRelease = AuditRecord.getDefaultInstance();
    long next = 0;
    long last;
    do {
      ListAuditRecordsResponse page =
          audit.listAuditRecords(
              ListAuditRecordsRequest.newBuilder().setFromSequence(next).setPageSize(3).build());
      assertThat(page.getPreviousHead().toByteArray()).isEqualTo(head);
      for (AuditRecord record : page.getRecordsList()) {
        MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        byte[] leaf = sha256.digest(record.getCanonical().toByteArray());
        sha256.update(head);
        head = sha256.digest(leaf);
        assertThat(record.getChainHead().toByteArray()).isEqualTo(head);
        if (record.getSequence() == released.getAuditSequence()) {
          ofRelease = record;
        }
      }
      next = page.getNextSequence();
      last = page.getLastSequence();
    } while (next <= released.getAuditSequence());

    assertThat(last).isGreaterThanOrEqualTo(released.getAuditSequence());
    assertThat(ofRelease.getOperation()).isEqualTo("RETRIEVE_KEY");
    assertThat(ofRelease.getDecision()).isEqualTo(Decision.DECISION_ALLOWED);
    assertThat(ofRelease.getPrincipal()).isEqualTo(SingleNode.ADMIN.uri());
    assertThat(ofRelease.getSource()).startsWith("127.0.0.1:");
    assertThat(ofRelease.getResource()).isEqualTo("namespaces/life/keys/audited");
    assertThat(ofRelease.getVersion()).isEqualTo(1);
  }

  @Test
  void givenCluster_whenAskedForItsStatus_thenStateAndViewAreThere() {
    GetClusterStatusResponse status =
        ClusterServiceGrpc.newBlockingStub(api.admin())
            .getClusterStatus(GetClusterStatusRequest.newBuilder().setStateDigest(true).build());

    assertThat(status.getClusterId()).isEqualTo(SingleNode.CLUSTER_ID);
    assertThat(status.getLeader()).isEqualTo(SingleNode.NODE);
    assertThat(status.getMembersList()).extracting("node").isEqualTo(List.of(SingleNode.NODE));
    assertThat(status.getAuditSequence()).isPositive();
    assertThat(status.getAuditChainHead().size()).isEqualTo(32);
    assertThat(status.getStateDigest().size()).isEqualTo(32);
    assertThat(status.getDigestIndex()).isNotNegative();
  }
}
