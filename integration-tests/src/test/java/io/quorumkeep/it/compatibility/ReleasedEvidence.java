// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.it.chaos.ChaosInvariants;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The checkpoint, proof, reports and audit file of a released build. All are checked against the
 * keys that an auditor saved then: those of the cluster and of its witness.
 */
record ReleasedEvidence(Path samples) {
  void assertIsVerifiedOffline() {
    run(List.of(), "audit", "check-checkpoint", file("checkpoint"), trust());
    run(List.of(), "audit", "check-proof", file("proof"), trust());
    run(List.of(), "audit", "verify", "--file", file("audit.ndjson"), checkpoints(), trust());
    for (String format : List.of("json", "csv", "html", "pdf")) {
      run(List.of(), "report", "check", file("report." + format), trust());
    }
  }

  /** The cluster goes on with the same trail and tree, and its witness with cosigning them. */
  void assertIsContinuedBy(LocalCluster cluster) {
    List<String> connection = new ArrayList<>(CommandRun.connection(cluster));
    connection.add("--timeout=" + ChaosInvariants.TIMEOUT.toSeconds() + "s");
    run(connection, "audit", "verify", checkpoints(), trust());
    // A witness that answers late is left out of a checkpoint.
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .untilAsserted(() -> {
          String proof = samples.resolve("proof-" + System.nanoTime()).toString();
          run(connection, "audit", "checkpoint", "--fresh");
          run(connection, "audit", "prove", "20", "--out", proof);
          run(List.of(), "audit", "check-proof", proof, trust());
        });
  }

  private String trust() {
    return "--trust=" + file("trusted.keys");
  }

  private String checkpoints() {
    return "--checkpoints=" + file("checkpoint");
  }

  private String file(String name) {
    return samples.resolve("evidence").resolve(name).toString();
  }

  private void run(List<String> connection, String... command) {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(connection);
    InProcessCli run = InProcessCli.run(Map.of(), samples, words);
    assertThat(run.exitCode()).as("%s: %s", words, run.printed()).isZero();
  }
}
