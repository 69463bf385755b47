// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.node.audit.export.ClusterIdFinder;
import io.quorumkeep.node.audit.export.kafka.TopicClusterIdFinder;
import io.quorumkeep.node.audit.witness.HttpWitnessClient;
import io.quorumkeep.node.cluster.formation.PreviousClusterSources;
import io.quorumkeep.node.cluster.formation.PreviousClusterSources.Content;
import io.quorumkeep.node.cluster.formation.PreviousClusterSources.Source;
import io.quorumkeep.node.runtime.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The topics, files and witnesses of a configuration that are asked before a cluster forms. */
public final class AuditTrailSources {
  private static final Logger LOG = LoggerFactory.getLogger(AuditTrailSources.class);

  private AuditTrailSources() {}

  /** Opens nothing: a source is read only when it is asked. */
  public static PreviousClusterSources of(NodeConfig config) {
    NodeConfig.Kafka kafka = config.audit().kafka();
    NodeConfig.Evidence evidence = config.audit().evidence();
    Path records = config.audit().file().path();
    List<Source> sources = new ArrayList<>();
    if (kafka == null) {
      sources.add(
          new Source(
              "the audit file " + records,
              Content.RECORDS,
              () -> read(() -> ClusterIdFinder.ofAuditFile(records))));
    } else {
      sources.add(topic(kafka, kafka.topic(), Content.RECORDS, ClusterIdFinder::ofRecord));
      if (evidence.topic() != null) {
        sources.add(
            topic(kafka, evidence.topic(), Content.CHECKPOINTS, ClusterIdFinder::ofCheckpoint));
      }
    }
    sources.add(
        new Source(
            "the checkpoint file " + evidence.file(),
            Content.CHECKPOINTS,
            () -> read(() -> ClusterIdFinder.ofCheckpointFile(evidence.file()))));
    evidence.witnesses().forEach(address -> sources.add(witness(address, config)));
    return new PreviousClusterSources(
        sources,
        config.bootstrap().abandoned(),
        kafka == null && !records.startsWith(config.dataDirectory()));
  }

  private static Source topic(
      NodeConfig.Kafka kafka,
      String topic,
      Content content,
      Function<String, Optional<String>> owner) {
    TopicClusterIdFinder search =
        new TopicClusterIdFinder(AuditExportRunner.settings(kafka, topic), owner);
    return new Source(
        "the topic " + topic + " at " + kafka.bootstrapServers(),
        content,
        () -> CompletableFuture.supplyAsync(search::find, AuditTrailSources::inBackground));
  }

  private static Source witness(NodeConfig.WitnessAddress address, NodeConfig config) {
    String name = "the witness " + address.url();
    boolean isOptional = config.audit().evidence().witnessesAtStart() == 0;
    HttpWitnessClient witness = NodeSettings.witness(address, config.cluster().fullName());
    return new Source(
        name,
        Content.CHECKPOINTS,
        () ->
            witness
                .lastOfThisName()
                .thenApply(
                    note -> note.flatMap(found -> ClusterIdFinder.ofCheckpoint(found.text())))
                .exceptionallyCompose(failure -> {
                  if (!isOptional) {
                    return CompletableFuture.failedFuture(failure);
                  }
                  LOG.warn("{} is skipped, as audit.witnessesAtStart is 0", name, failure);
                  return CompletableFuture.completedFuture(Optional.empty());
                }));
  }

  private static CompletableFuture<Optional<String>> read(FileSearch search) {
    try {
      return CompletableFuture.completedFuture(search.find());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Each source has one search at a time, which ends by the timeouts of its client. */
  private static void inBackground(Runnable search) {
    DaemonThreads.create("topic-owner", search).start();
  }

  private interface FileSearch {
    Optional<String> find() throws IOException;
  }
}
