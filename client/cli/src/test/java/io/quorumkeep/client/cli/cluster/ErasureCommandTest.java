// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.Attestation;
import io.quorumkeep.v1.Erasure;
import io.quorumkeep.v1.ErasureCertificate;
import io.quorumkeep.v1.ErasureMember;
import io.quorumkeep.v1.ErasurePhase;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.FinalizeDestructionResponse;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.GetErasureRequest;
import io.quorumkeep.v1.GetErasureResponse;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.ListErasuresResponse;
import io.quorumkeep.v1.ListImagesResponse;
import io.quorumkeep.v1.ListKeyEventsResponse;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErasureCommandTest {
  private static final Erasure IDLE =
      Erasure.newBuilder()
          .setPhase(ErasurePhase.ERASURE_PHASE_IDLE)
          .setEpoch(3)
          .setMaterials(900)
          .setDestroyedVersions(100)
          .setCertificates(2)
          .build();

  private static final Erasure PURGING =
      IDLE.toBuilder()
          .setPhase(ErasurePhase.ERASURE_PHASE_PURGING)
          .setEpoch(4)
          .setFromEpoch(3)
          .setToEpoch(4)
          .setStartTime(Timestamp.newBuilder().setSeconds(1_800_000_000))
          .setStartedBy("spiffe://test/admin")
          .setReason("over")
          .setTotal(900)
          .addMembers(
              ErasureMember.newBuilder()
                  .setNode("node-1")
                  .setHoldsSecret(true)
                  .setAttestation(
                      Attestation.newBuilder()
                          .setNode("node-1")
                          .setTime(Timestamp.newBuilder().setSeconds(1_800_000_009))
                          .setSnapshotIndex(70)
                          .setFirstLogIndex(5)))
          .addMembers(ErasureMember.newBuilder().setNode("node-2").setHoldsSecret(true))
          .addMembers(ErasureMember.newBuilder().setNode("node-3"))
          .build();

  @TempDir Path directory;
  @TempDir Path home;
  private FakeCluster cluster;
  private CliRun cli;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    cli = CliRun.of(cluster, home);
    show(IDLE);
    cluster
        .node(0)
        .answer(
            "FinalizeDestruction",
            FinalizeDestructionResponse.newBuilder().setErasure(PURGING).build());
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void show(Erasure erasure) {
    cluster
        .node(0)
        .answer("GetErasure", GetErasureResponse.newBuilder().setErasure(erasure).build());
  }

  @Test
  void givenDryRun_whenFinalized_thenItTellsAndNothingIsAsked() {
    int exit = cli.run("erasure", "finalize", "--dry-run");

    assertThat(exit).isZero();
    assertThat(cli.err())
        .contains("100 destroyed versions")
        .contains("900 others")
        .contains("Nothing was done");
    assertThat(cluster.requests(FinalizeDestructionRequest.class)).isEmpty();
  }

  @Test
  void givenAnotherAnswer_whenAsked_thenNothingIsDone() {
    assertThat(cli.atTerminal("epoch-4\n").run("erasure", "finalize")).isEqualTo(1);
    assertThat(cli.err()).contains("registered archives then destroy the secret of epoch-3.");
    assertThat(cluster.requests(FinalizeDestructionRequest.class)).isEmpty();
    assertThat(CliRun.of(cluster, home).run("erasure", "finalize")).isEqualTo(1);
    assertThat(cluster.requests(FinalizeDestructionRequest.class)).isEmpty();
  }

  @Test
  void givenNameOfTheEpoch_whenAsked_thenItBegins() {
    int exit = cli.atTerminal("epoch-3\n").run("erasure", "finalize", "--reason", "over");

    assertThat(exit).isZero();
    FinalizeDestructionRequest request = cluster.requests(FinalizeDestructionRequest.class).get(0);
    assertThat(request.getReason()).isEqualTo("over");
    assertThat(request.getRequestId()).hasSize(36);
    assertThat(cli.out())
        .contains("PURGING")
        .containsPattern("remaining +0")
        .containsPattern("node-1 +true +2027-01-15T08:00:09Z")
        .containsPattern("node-3 +false +-");
  }

  @Test
  void givenJson_whenShown_thenOneObjectWithItsMembers() {
    show(PURGING);

    assertThat(cli.run("erasure", "status", "-o", "json")).isZero();

    assertThat(cli.out())
        .startsWith("{\"phase\":\"ERASURE_PHASE_PURGING\",\"epoch\":4,\"materials\":\"900\",")
        .contains("{\"node\":\"node-1\",\"holdsSecret\":true,\"attestation\":{")
        .endsWith("{\"node\":\"node-3\",\"holdsSecret\":false}],\"skippedListeners\":[]}\n");
  }

  @Test
  @Tag("slow")
  void givenErasureUnderWay_whenWatched_thenUntilItIsDone() {
    AtomicInteger looks = new AtomicInteger();
    cluster
        .node(0)
        .on(
            "GetErasure",
            request ->
                Optional.of(
                    GetErasureResponse.newBuilder()
                        .setErasure(looks.incrementAndGet() == 1 ? PURGING : IDLE)
                        .build()));

    assertThat(cli.run("erasure", "status", "--watch")).isZero();

    assertThat(cluster.requests(GetErasureRequest.class)).hasSize(2);
    assertThat(cli.out()).contains("PURGING").contains("IDLE");
  }

  @ParameterizedTest
  @CsvSource({
    "table, Erasure certificate 2 covers the key., 'Checked: ', 'Not checked: '",
    "json, \"places\":\"[]\", \"checked\":\"the key, \"notChecked\":\"backups"
  })
  void givenErasedKey_whenChecked_thenTheSavedResultSaysWhatWasNotChecked(
      String format, String verdict, String checked, String notChecked) {
    GetKeyResponse.Builder key = GetKeyResponse.newBuilder();
    key.getKeyBuilder().setState(KeyState.KEY_STATE_DESTROYED);
    ListKeyEventsResponse.Builder history = ListKeyEventsResponse.newBuilder();
    history.addEventsBuilder().setType("DESTROYED");
    ListErasuresResponse.Builder erasures = ListErasuresResponse.newBuilder();
    erasures.addCertificatesBuilder().setNumber(2).getTurnTimeBuilder().setSeconds(1);
    cluster.node(0).answer("GetKey", key.build());
    cluster.node(0).answer("ListKeyEvents", history.build());
    cluster.node(0).answer("ListErasures", erasures.build());
    cluster.node(0).answer("ListImages", ListImagesResponse.getDefaultInstance());
    cluster.node(0).answer("GetClusterStatus", GetClusterStatusResponse.getDefaultInstance());

    assertThat(cli.run("erasure", "check", "pay/card", "-o", format)).isZero();

    assertThat(cli.out())
        .contains(verdict)
        .containsSubsequence(checked, "registered archives", notChecked, "delayed writes");
  }

  @Test
  void givenCertificates_whenListed_thenEachIsARow() {
    cluster
        .node(0)
        .answer(
            "ListErasures",
            ListErasuresResponse.newBuilder()
                .addCertificates(
                    ErasureCertificate.newBuilder()
                        .setNumber(2)
                        .setEpoch(2)
                        .setDestroyedVersions(7)
                        .setRewrapped(11)
                        .addAttestations(Attestation.newBuilder().setNode("node-1")))
                .build());

    assertThat(cli.run("erasure", "list", "--no-headers")).isZero();
    assertThat(cli.out()).isEqualTo("2  2  -  -  7  11  1  -\n");
    assertThat(cli.run("erasure", "list", "-o", "json")).isZero();
    assertThat(cli.out()).contains("\"number\":\"2\"").contains("\"destroyedVersions\":\"7\"");
  }
}
