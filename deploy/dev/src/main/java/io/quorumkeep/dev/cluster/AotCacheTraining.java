// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.v1.TransferLeadershipRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A run in which Java watches a node at work, and writes what it has learned into a file. The node
 * first follows and then leads, in a cluster of two that is deleted afterwards.
 *
 * <p>The file gets classes, and how often each part of their code ran. It gets no value of the run,
 * so no key and no state of a random generator.
 *
 * @param classPath of the node; only jars
 * @param jvmFlags of both nodes, after the usual ones
 * @param writeFlags makes more flags for the node that is watched, which have Java write a file
 */
public record AotCacheTraining(
    String classPath, List<String> jvmFlags, Function<Path, List<String>> writeFlags) {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(1);
  private static final String KEY = "namespaces/training/keys/";

  /**
   * What the cluster is asked for. It is done twice: while the node follows, and while it leads.
   */
  @FunctionalInterface
  public interface TrainingWorkload {
    void give(LocalCluster cluster, boolean leads) throws InterruptedException;
  }

  public AotCacheTraining {
    jvmFlags = List.copyOf(jvmFlags);
  }

  /** Writes the file. Whoever reads it meanwhile finds the old one, or all of the new one. */
  public void run(Path file, TrainingWorkload lesson) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("quorumkeep-training-");
    Path made = file.toAbsolutePath().resolveSibling(directory.getFileName());
    ClusterOptions two = new ClusterOptions(2, null, List.of(), Map.of());
    try (LocalCluster cluster = LocalCluster.create(directory, two)) {
      NodeProcess pupil = cluster.nodes().get(0);
      NodeProcess other = cluster.nodes().get(1);
      pupil.start(
          classPath, Stream.concat(jvmFlags.stream(), writeFlags.apply(made).stream()).toList());
      other.start(classPath, jvmFlags);
      cluster.awaitReady();
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ANSWER_TIMEOUT)) {
        for (NodeProcess leader : List.of(other, pupil)) {
          Await.until(leader + " leads", ANSWER_TIMEOUT, () -> leads(leader, cluster, client));
          useKey(client, KEY + leader.name());
          lesson.give(cluster, leader.equals(pupil));
        }
      }
      // Java writes the file when the node ends.
      pupil.askToStop();
      var unused = pupil.awaitExit(TIMEOUT);
      if (!Files.exists(made)) {
        throw new IllegalStateException("Java wrote no file:\n" + pupil.lastOutput());
      }
      Files.move(made, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(made);
      LocalCluster.delete(directory);
    }
  }

  /** If the node does not lead yet, it is asked to. */
  private static boolean leads(NodeProcess node, LocalCluster cluster, QuorumkeepClient client) {
    if (cluster.leader().equals(node)) {
      return true;
    }
    client
        .admin()
        .transferLeadership(TransferLeadershipRequest.newBuilder().setNode(node.name()).build());
    return false;
  }

  /** What nearly every cluster is asked for. */
  private static void useKey(QuorumkeepClient client, String key) {
    byte[] nothing = {};
    client.admin().createKey(CommonRequests.createKey(key));
    client.admin().rotateKey(CommonRequests.rotateKey(key));
    client.admin().getKey(CommonRequests.getKey(key));
    client.retrieve(key).close();
    client.decrypt(client.encrypt(key, new byte[1], nothing), nothing);
  }
}
