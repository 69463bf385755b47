// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.recovery.OpenedEscrowCopy;
import io.quorumkeep.client.recovery.RecoveryKey;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.node.domain.checkpoint.CheckpointKey;
import io.quorumkeep.raft.testing.TestCluster;
import io.quorumkeep.v1.ArchiveKeyVersionRequest;
import io.quorumkeep.v1.Attestation;
import io.quorumkeep.v1.DeleteImageRequest;
import io.quorumkeep.v1.Erasure;
import io.quorumkeep.v1.ErasureCertificate;
import io.quorumkeep.v1.ErasurePhase;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetErasureRequest;
import io.quorumkeep.v1.GetImageRequest;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.ListErasuresRequest;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.ProposalState;
import io.quorumkeep.v1.RecoverKeyVersionRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is left of destroyed keys after an erasure, for somebody who has every file and secret. */
class ErasureIT {
  private static final String NAMESPACE = "forensic";
  private static final int KEYS = 1_000;
  private static final int DESTROYED = 100;
  private static final int CALLERS = 8;
  private static final String APPROVER = "approver";

  @Test
  void givenAllFilesOfBeforeAndAfter_whenSearchedWithEverySecretLeft_thenOnlyWhatLivesOpens(
      @TempDir Path directory) throws IOException {
    Path evidence = directory.resolve("evidence");
    ClusterOptions options =
        ClusterOptions.threeNodes().withEnvironment("QUORUMKEEP_RAFT_SNAPSHOT_THRESHOLD", "200");
    try (LocalCluster cluster = ReusedJvms.cluster(directory.resolve("cluster"), options).start();
        QuorumkeepClient client = cluster.client(LocalCluster.ADMIN)) {
      QuorumkeepClient patient = client.withDeadline(ChaosInvariants.TIMEOUT);
      QuorumkeepAdmin admin = patient.admin();
      cluster.addClient(APPROVER);
      QuorumkeepClient second = cluster.client(APPROVER, ChaosInvariants.TIMEOUT);
      QuorumkeepAdmin approver = second.admin();
      admin.createGrant(
          CommonRequests.allow(APPROVER, "*", Permission.PERMISSION_APPROVE_PROPOSAL));
      forEach(KEYS, number -> admin.createKey(CommonRequests.createKey(resource(number))));
      Map<Integer, String> doomed = new ConcurrentHashMap<>();
      forEach(
          DESTROYED,
          number -> {
            doomed.put(number, materialOf(patient, resource(number)));
            admin.archiveKeyVersion(
                ArchiveKeyVersionRequest.newBuilder().setName(version(number)).build());
          });
      String clusterId =
          admin.getClusterStatus(GetClusterStatusRequest.getDefaultInstance()).getClusterId();
      Set<String> all = names(0, KEYS);

      cluster.stop();
      try (KeyMaterialScanner before = new KeyMaterialScanner(clusterId, NAMESPACE)) {
        for (NodeProcess node : cluster.nodes()) {
          KeyMaterialScanner.copy(node.data(), evidence.resolve(node.name()));
          before.unseal(node);
        }
        assertThat(before.epochs()).containsExactly(1);
        // The search is worth something: it finds every key while the secret exists.
        assertThat(before.openFiles(evidence.resolve("node-1/raft"))).isEqualTo(all);
        assertThat(before.openRows(evidence.resolve("node-1"), directory.resolve("rows-before")))
            .isEqualTo(all);
      }
      cluster.start();

      forEach(
          DESTROYED,
          number -> {
            String proposal =
                approved(
                    admin,
                    approver,
                    GuardedOperation.GUARDED_OPERATION_DESTROY_KEY,
                    resource(number));
            Key gone =
                admin.destroyKey(CommonRequests.destroyKey(resource(number), proposal)).getKey();
            assertThat(gone.getState()).isEqualTo(KeyState.KEY_STATE_DESTROYED);
          });
      assertThat(erasure(admin).getDestroyedVersions()).isEqualTo(DESTROYED);
      admin.finalizeDestruction(FinalizeDestructionRequest.getDefaultInstance());
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .until(() -> erasure(admin).getPhase() == ErasurePhase.ERASURE_PHASE_IDLE);
      ErasureCertificate certificate =
          admin.listErasures(ListErasuresRequest.getDefaultInstance()).getCertificates(0);
      ChaosInvariants.replicasAreEqual(cluster);
      cluster.stop();

      Set<String> alive = names(DESTROYED, KEYS);
      assertThat(certificate.getEpoch()).isEqualTo(1);
      assertThat(certificate.getDestroyedVersions()).isEqualTo(DESTROYED);
      // Each destroyed key has left the DEK of its escrow copy.
      assertThat(certificate.getRewrapped()).isEqualTo(KEYS + CheckpointKey.values().length);
      assertThat(certificate.getAttestationsList())
          .extracting(Attestation::getNode)
          .containsExactlyInAnyOrder("node-1", "node-2", "node-3");
      for (Attestation attestation : certificate.getAttestationsList()) {
        // The node's turn for another snapshot may have come since.
        assertThat(KeyMaterialScanner.snapshots(cluster.node(attestation.getNode()).data()))
            .isNotEmpty()
            .allMatch(snapshot -> indexOf(snapshot) >= attestation.getSnapshotIndex());
      }
      try (KeyMaterialScanner after = new KeyMaterialScanner(clusterId, NAMESPACE)) {
        cluster.nodes().forEach(node -> after.unseal(node));
        assertThat(after.epochs()).containsExactly(2);
        for (NodeProcess node : cluster.nodes()) {
          Path old = evidence.resolve(node.name());
          assertThat(after.openFiles(old)).as("old files of %s", node.name()).isEmpty();
          assertThat(after.openRows(old, directory.resolve("old-" + node.name())))
              .as("old rows of %s", node.name())
              .isEmpty();
          assertThat(after.openRows(node.data(), directory.resolve("new-" + node.name())))
              .as("rows of %s", node.name())
              .isEqualTo(alive);
          assertThat(after.openFiles(node.data())).as("files of %s", node.name()).isSubsetOf(alive);
        }
      }

      cluster.start();
      try (RetrievedKey key = patient.retrieve(resource(KEYS - 1))) {
        assertThat(key.version()).isEqualTo(1);
      }
      Map<Integer, byte[]> exported = new ConcurrentHashMap<>();
      // What no file and no secret of the cluster gives back, the archive does.
      forEach(
          DESTROYED,
          number -> {
            exported.put(number, recover(cluster, admin, approver, number));
            assertThat(materialOf(patient, version(number))).isEqualTo(doomed.get(number));
          });
      assertErasedOnlyAfterItsEscrowCopy(cluster, admin, approver);
      second.close();
      cluster.stop();
      // The recovery key alone opens no file, so deleting a copy and erasing its DEK is enough.
      assertThat(filesWith(requireNonNull(exported.get(0)), directory)).isEmpty();
    }
  }

  private static void assertErasedOnlyAfterItsEscrowCopy(
      LocalCluster cluster, QuorumkeepAdmin admin, QuorumkeepAdmin approver) throws IOException {
    GuardedOperation destroy = GuardedOperation.GUARDED_OPERATION_DESTROY_KEY;
    String again =
        admin
            .createProposal(CommonRequests.propose("again", destroy, resource(0)))
            .getProposal()
            .getName();
    approver.approveProposal(CommonRequests.approve(again));
    admin.destroyKey(CommonRequests.destroyKey(resource(0), again));
    admin.deleteImage(
        DeleteImageRequest.newBuilder()
            .setName(version(0))
            .setProposal(approved(admin, approver, destroy, version(0)))
            .build());
    CommandRun before = CommandRun.ofClient(cluster, "erasure", "check", resource(0));
    assertThat(before.exitCode()).as(before.output()).isEqualTo(7);
    assertThat(erasure(admin).getDestroyedVersions()).as("the version, and the copy").isEqualTo(2);

    admin.finalizeDestruction(FinalizeDestructionRequest.getDefaultInstance());
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .until(() -> erasure(admin).getPhase() == ErasurePhase.ERASURE_PHASE_IDLE);

    CommandRun after = CommandRun.ofClient(cluster, "erasure", "check", resource(0));
    assertThat(after.exitCode()).as(after.output()).isZero();
    assertThat(after.output()).contains("Erasure certificate 2 covers the key");
  }

  /** Searches for the end of a CMS object. It is random, so compression leaves it as it is. */
  private static List<Path> filesWith(byte[] escrowCopy, Path directory) throws IOException {
    String end = new String(escrowCopy, escrowCopy.length - 48, 16, StandardCharsets.ISO_8859_1);
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(end)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  private static long indexOf(Path snapshot) {
    String name = snapshot.toString();
    return Long.parseLong(name.substring(name.lastIndexOf('-') + 1));
  }

  /** For the first keys, several at a time, so that their requests share log entries. */
  private static void forEach(int keys, IntConsumer action) {
    TestCluster.atOnce(
        IntStream.range(0, CALLERS).boxed().toList(),
        caller -> IntStream.range(0, keys).filter(key -> key % CALLERS == caller).forEach(action));
  }

  private static Erasure erasure(QuorumkeepAdmin admin) {
    return admin.getErasure(GetErasureRequest.getDefaultInstance()).getErasure();
  }

  /** Two persons, since nothing is destroyed or recovered at once by one alone. */
  private static String approved(
      QuorumkeepAdmin admin,
      QuorumkeepAdmin approver,
      GuardedOperation operation,
      String resource) {
    String id = operation.getNumber() + "-" + resource.replace('/', '.');
    String proposal =
        admin
            .createProposal(CommonRequests.propose(id, operation, resource))
            .getProposal()
            .getName();
    assertThat(approver.approveProposal(CommonRequests.approve(proposal)).getProposal().getState())
        .isEqualTo(ProposalState.PROPOSAL_STATE_APPROVED);
    return proposal;
  }

  private static String materialOf(QuorumkeepClient client, String name) {
    try (RetrievedKey key = client.retrieve(name)) {
      return key.mapMaterial(bytes -> HexFormat.of().formatHex(bytes));
    }
  }

  /** Returns the escrow copy. */
  private static byte[] recover(
      LocalCluster cluster, QuorumkeepAdmin admin, QuorumkeepAdmin approver, int number) {
    String version = version(number);
    RecoveryKey recoveryKey = RecoveryKey.read(cluster.recoveryKey(), Optional.empty());
    GetImageRequest export =
        GetImageRequest.newBuilder()
            .setName(version)
            .setProposal(
                approved(
                    admin, approver, GuardedOperation.GUARDED_OPERATION_EXPORT_ARCHIVE, version))
            .build();
    RecoverKeyVersionRequest.Builder recovery =
        RecoverKeyVersionRequest.newBuilder()
            .setName(version)
            .setProposal(
                approved(admin, approver, GuardedOperation.GUARDED_OPERATION_RECOVER_KEY, version));
    byte[] copy = admin.getImage(export).getContent().toByteArray();
    try (OpenedEscrowCopy image = recoveryKey.open(copy)) {
      Key back =
          image.mapPayload(payload ->
              admin
                  .recoverKeyVersion(recovery.setPayload(ByteString.copyFrom(payload)).build())
                  .getKey());
      assertThat(back.getState()).isEqualTo(KeyState.KEY_STATE_DEACTIVATED);
    }
    return copy;
  }

  private static Set<String> names(int from, int to) {
    Set<String> names = new TreeSet<>();
    IntStream.range(from, to).forEach(number -> names.add(name(number)));
    return names;
  }

  private static String name(int number) {
    return String.format(Locale.ROOT, "k-%04d", number);
  }

  private static String version(int number) {
    return resource(number) + "/versions/1";
  }

  private static String resource(int number) {
    return "namespaces/" + NAMESPACE + "/keys/" + name(number);
  }
}
