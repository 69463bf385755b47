// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.KeyCreationLoad;
import io.quorumkeep.it.chaos.RetrievalLoad;
import io.quorumkeep.v1.AddMemberRequest;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An upgrade, as docs/operations/upgrades.md describes it: an older and a newer build side by side.
 */
class TwoBuildsIT {
  /** The last level that the schema names; {@link #something} came with it. */
  private static final int LEVEL = 6;

  private static final String KEY = "namespaces/pay/keys/card";
  private static final Duration NO_RETRY = Duration.ofSeconds(10);

  /** With Java 25 and later, no client could connect to the older build without this. */
  private static final String MEMORY_ACCESS = "-Dio.grpc.netty.shaded.io.netty.noUnsafe=false";

  /** Long, because nodes that start need the CPUs. */
  private static final Duration REST = Duration.ofMillis(200);

  private static final int RELEASES_IN_EACH_STEP = 15;

  private final String present = System.getProperty("java.class.path");
  private final long seed = Long.getLong("two.builds.seed", System.nanoTime());
  private final Random random = new Random(seed);

  @Test
  void givenLoad_whenNodesAreUpgradedInAnyOrderAndTheLevelIsRaised_thenNothingIsLost(
      @TempDir Path directory) throws Exception {
    System.err.println("the order of restarts: -Dtwo.builds.seed=" + seed);
    String older = OlderBuild.before(LEVEL, directory.resolve("older")).classPath();
    ClusterOptions three = new ClusterOptions(3, null, List.of(MEMORY_ACCESS), Map.of());
    try (LocalCluster cluster = LocalCluster.create(directory.resolve("cluster"), three)) {
      cluster.nodes().forEach(node -> node.install(older));
      cluster.start();
      try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN)) {
        admin
            .withDeadline(ChaosInvariants.TIMEOUT)
            .admin()
            .createKey(CommonRequests.createKey(KEY));
        List<RetrievalLoad.Release> releases;
        List<String> created;
        try (RetrievalLoad traffic = RetrievalLoad.trickle(List.of(admin), List.of(KEY), REST);
            KeyCreationLoad creating = KeyCreationLoad.start(admin, REST)) {
          upgrade(cluster, older, admin, traffic);
          raise(admin, traffic);
          refuseOlderBuild(cluster.nodes().get(random.nextInt(3)), older, traffic);
          creating.stop();
          traffic.stop();
          created = creating.acknowledged();
          releases = traffic.releases();
        }

        assertThat(created).isNotEmpty();
        ChaosInvariants.everyKeyIsThere(admin, created);
        assertThat(releases.stream().map(RetrievalLoad.Release::materialHash).distinct())
            .hasSize(1);
        ChaosInvariants.everyReleaseIsRecorded(releases, ChaosInvariants.verifiedTrail(admin));
        ChaosInvariants.replicasAreEqual(cluster);
      }
    }
  }

  /** Each node gets the present build; one goes back to the older one for a while. */
  private void upgrade(
      LocalCluster cluster, String older, QuorumkeepClient admin, RetrievalLoad traffic) {
    List<NodeProcess> order = new ArrayList<>(cluster.nodes());
    Collections.shuffle(order, random);
    restart(order.get(0), present, traffic);
    restart(order.get(1), present, traffic);
    assertThat(refusal(() -> raiseTo(admin, LEVEL))).isEqualTo("FEATURE_LEVEL_NOT_SUPPORTED");
    NodeProcess back = order.get(random.nextInt(2));
    restart(back, older, traffic);
    restart(order.get(2), present, traffic);
    restart(back, present, traffic);
    assertThat(refusal(() -> something(admin))).isEqualTo("FEATURE_NOT_ENABLED");
  }

  private static void restart(NodeProcess node, String classPath, RetrievalLoad traffic) {
    node.stop();
    node.install(classPath);
    node.start();
    LocalCluster.awaitReady(node);
    traffic.awaitMore(RELEASES_IN_EACH_STEP);
  }

  private static void raise(QuorumkeepClient admin, RetrievalLoad traffic) {
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .ignoreExceptionsMatching(
            e ->
                e instanceof QuorumkeepException refused
                    && refused.reason().equals("FEATURE_LEVEL_NOT_SUPPORTED"))
        .until(() -> raiseTo(admin, LEVEL) != null);

    traffic.awaitMore(RELEASES_IN_EACH_STEP);
    assertThat(something(admin)).isNotNull();
    assertThat(
            admin
                .admin()
                .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
                .getFeatureLevel())
        .isEqualTo(LEVEL);
  }

  /**
   * After the level was raised, there is no way back to the older build. What that build says at
   * its end was settled when it was made; the present one names the level, as a test of node shows.
   */
  private void refuseOlderBuild(NodeProcess node, String older, RetrievalLoad traffic) {
    node.stop();
    node.install(older);
    node.start();
    assertThat(node.awaitExit(ChaosInvariants.TIMEOUT)).isNotZero();
    restart(node, present, traffic);
  }

  private static Message raiseTo(QuorumkeepClient admin, int level) {
    return admin
        .withDeadline(NO_RETRY)
        .admin()
        .raiseFeatureLevel(RaiseFeatureLevelRequest.newBuilder().setLevel(level).build());
  }

  /** The administrator may do everything, so it may do what is new as well. */
  private static Message something(QuorumkeepClient admin) {
    return admin
        .withDeadline(NO_RETRY)
        .admin()
        .addMember(AddMemberRequest.newBuilder().setName("node-4").build());
  }

  private static String refusal(Supplier<Message> call) {
    QuorumkeepException refused = catchThrowableOfType(QuorumkeepException.class, call::get);
    return refused == null ? "" : refused.reason();
  }
}
