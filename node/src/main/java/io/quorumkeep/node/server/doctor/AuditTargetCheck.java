// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.node.audit.export.ClusterIdFinder;
import io.quorumkeep.node.audit.export.kafka.TopicClusterIdFinder;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.server.setup.AuditExportRunner;
import io.quorumkeep.node.server.setup.NodeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Whether Kafka and the witnesses respond to this machine. A first start waits for all of them. */
record AuditTargetCheck(NodeConfig config) implements Doctor.Check {
  private static final int TIMEOUT_SECONDS = 15;

  @Override
  public List<Finding> findings() {
    List<CompletableFuture<Finding>> findings = new ArrayList<>();
    NodeConfig.Kafka kafka = config.audit().kafka();
    if (kafka != null) {
      findings.add(
          examine(
              "kafka",
              kafka.bootstrapServers(),
              "check audit.kafka, the brokers, and this node's access to the topic",
              () ->
                  new TopicClusterIdFinder(
                          AuditExportRunner.settings(kafka, kafka.topic()),
                          ClusterIdFinder::ofRecord)
                      .find()));
    }
    for (NodeConfig.WitnessAddress witness : config.audit().evidence().witnesses()) {
      findings.add(
          examine(
              "witness",
              witness.url(),
              "start the witness, and check its url and ca under audit.witnesses",
              () ->
                  NodeSettings.witness(witness, config.cluster().fullName())
                      .lastOfThisName()
                      .join()));
    }
    return findings.stream().map(CompletableFuture::join).toList();
  }

  private static CompletableFuture<Finding> examine(
      String subject, String address, String repair, Supplier<?> read) {
    return CompletableFuture.supplyAsync(
            read, task -> DaemonThreads.create("doctor-" + subject, task).start())
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .handle(
            (found, failure) ->
                failure == null
                    ? Finding.good(subject, address + " responds")
                    : Finding.broken(
                        subject,
                        address + ": " + describe(CompletionExceptions.unwrap(failure)),
                        repair));
  }

  private static String describe(Throwable failure) {
    return failure instanceof TimeoutException
        ? "no response within " + TIMEOUT_SECONDS + " s"
        : failure.toString();
  }
}
