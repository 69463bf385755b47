// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Three nodes in a temporary directory, and callers who are at work until the end. */
final class ChaosCluster implements AutoCloseable {
  /** What all callers ask for. */
  static final String KEY = "namespaces/pay/keys/card";

  private final Path directory;
  private final LocalCluster cluster;
  private final QuorumkeepClient client;
  private final RetrievalLoad traffic;
  private final KeyCreationLoad creating;
  private boolean isProven;

  private ChaosCluster(Path directory, LocalCluster cluster, Duration rest, Duration creatorRest) {
    this.directory = directory;
    this.cluster = cluster;
    this.client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
    client.admin().createKey(CommonRequests.createKey(KEY));
    this.traffic =
        RetrievalLoad.trickle(List.of(client, client, client, client), List.of(KEY), rest);
    this.creating = KeyCreationLoad.start(client, creatorRest);
  }

  /**
   * Starts the three nodes and the callers.
   *
   * @param reserves how many more nodes callers are to know; they do not run yet
   * @param rest of each caller between two requests
   */
  static ChaosCluster open(int reserves, Duration rest) throws IOException {
    return open(reserves, rest, KeyCreationLoad.USUAL_REST, ClusterOptions.threeNodes());
  }

  /**
   * As {@link #open(int, Duration)}, with nodes that differ from the usual.
   *
   * @param creatorRest of the one who creates keys, between two of them
   */
  static ChaosCluster open(
      int reserves, Duration rest, Duration creatorRest, ClusterOptions options)
      throws IOException {
    Path directory = Files.createTempDirectory("quorumkeep-chaos-");
    LocalCluster cluster = LocalCluster.create(directory, options).start();
    for (int i = 0; i < reserves; i++) {
      var unused = cluster.addNode(options);
    }
    return new ChaosCluster(directory, cluster, rest, creatorRest);
  }

  /** For whatever else a trial needs on disk. */
  Path directory() {
    return directory;
  }

  LocalCluster cluster() {
    return cluster;
  }

  QuorumkeepClient client() {
    return client;
  }

  RetrievalLoad traffic() {
    return traffic;
  }

  /** Ends the callers, and checks all that they got. Returns a sentence about it. */
  String prove() {
    creating.stop();
    traffic.stop();
    ChaosInvariants.require(
        traffic.refusals().isEmpty(), "callers were refused: " + traffic.refusals());
    List<String> created = creating.acknowledged();
    ChaosInvariants.everyKeyIsThere(client, created);
    long records = ChaosInvariants.everyReleaseIsRecorded(traffic.releases(), client);
    ChaosInvariants.replicasAreEqual(cluster);
    isProven = true;
    return String.format(
        Locale.ROOT,
        "%d releases and %d new keys, all of them recorded; no request failed;"
            + " %d audit records verified",
        traffic.released(),
        created.size(),
        records);
  }

  /** Keeps what the nodes wrote, although callers got all that they should. */
  void keepLogs() {
    isProven = false;
  }

  /** Ends all processes. If something was wrong, what they wrote stays for a look. */
  @Override
  public void close() throws IOException {
    cluster.close();
    client.close();
    if (isProven) {
      LocalCluster.delete(directory);
    } else {
      System.err.println("the nodes' logs are in " + directory);
    }
  }
}
