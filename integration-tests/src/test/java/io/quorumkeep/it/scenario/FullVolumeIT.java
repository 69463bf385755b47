// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeLauncher;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each node of a formed cluster restarts on a small volume in a mount namespace of its own. One
 * audit file fills that to the last block, as release 0.4 could leave it.
 */
@Tag("long")
class FullVolumeIT {
  @Test
  void givenVolumesSmallerThanTheTrail_whenKeysAreUsed_thenNodesServeAndSayWhatTheyDelete(
      @TempDir Path directory) throws IOException {
    ClusterOptions options =
        ClusterOptions.threeNodes()
            .withEnvironment("QUORUMKEEP_RAFT_ALLOW_NON_DURABLE_DIRECTORIES", "true");
    List<Path> homes = new CopyOnWriteArrayList<>();
    AtomicBoolean isFormed = new AtomicBoolean();
    NodeLauncher mounting =
        server -> {
          if (!isFormed.get()) {
            return server.start();
          }
          server
              .command()
              .addAll(
                  0,
                  List.of(
                      "unshare",
                      "-rm",
                      "sh",
                      "-c",
                      "mv data old && mkdir data && mount -t tmpfs -o size=250m,mode=700 v data"
                          + " && cp -a old/. data"
                          + " && ! yes $(seq 300) >data/audit.ndjson"
                          + " && wc -l <data/audit.ndjson >lines && exec \"$@\"",
                      "sh"));
          Process process = server.start();
          homes.add(Path.of("/proc/" + process.pid() + "/cwd"));
          return process;
        };
    try (LocalCluster cluster = LocalCluster.create(directory, options, mounting);
        QuorumkeepClient client =
            cluster.start().client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
      client
          .admin()
          .createKey(
              CreateKeyRequest.newBuilder()
                  .setParent("namespaces/pay")
                  .setKeyId("card")
                  .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
                  .build());
      cluster.stop();
      isFormed.set(true);
      cluster.start();

      for (int i = 0; i < 1_600; i++) {
        client
            .retrieveAll(Collections.nCopies(250, "pay/card"))
            .forEach(each -> each.orElseThrow().close());
      }
      NodeProcess leader = cluster.leader();
      await()
          .atMost(Duration.ofMinutes(3))
          .until(() -> leader.metric("quorumkeep_audit_outbox_records") == 0);

      assertThat(cluster.nodes()).allMatch(NodeProcess::isReady);
      assertThat(leader.readiness()).contains("deleted");
      for (Path home : homes) {
        assertThat(home.resolve("lines"))
            .hasContent(Long.toString(compressedLines(home.resolve("data"))));
      }
    }
  }

  private static long compressedLines(Path data) throws IOException {
    long count = 0;
    try (DirectoryStream<Path> pieces = Files.newDirectoryStream(data, "*.gz")) {
      for (Path piece : pieces) {
        try (var text =
            new BufferedReader(
                new InputStreamReader(
                    new GZIPInputStream(Files.newInputStream(piece)), StandardCharsets.UTF_8))) {
          count += text.lines().count();
        }
      }
    }
    return count;
  }
}
