// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.audit.AuditChainVerifier;
import io.quorumkeep.client.audit.AuditTopic;
import io.quorumkeep.client.audit.ChainSummary;
import io.quorumkeep.client.audit.JsonAuditRecords;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.KafkaBroker;
import java.time.Duration;
import java.util.Map;

/** An audit topic in which every record must continue the chain of the one before it. */
record VerifiedTopic(KafkaBroker broker, String name) {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** Creates the topic. */
  static VerifiedTopic create(KafkaBroker broker, String name) {
    broker.createTopic(name);
    return new VerifiedTopic(broker, name);
  }

  /** Returns the options of three nodes that publish here. */
  ClusterOptions threeNodes() {
    return ClusterOptions.threeNodes()
        .withKafka(broker.bootstrapServers())
        .withEnvironment("QUORUMKEEP_AUDIT_KAFKA_TOPIC", name);
  }

  /** Returns the line for the section {@code audit} of a node that publishes here. */
  String setting() {
    return "kafka: {bootstrapServers: \"" + broker.bootstrapServers() + "\", topic: " + name + "}";
  }

  /** Reads the topic to its end. */
  ChainSummary read() {
    AuditChainVerifier verifier = new AuditChainVerifier();
    JsonAuditRecords records = new JsonAuditRecords();
    new AuditTopic(name, Map.of("bootstrap.servers", broker.bootstrapServers()))
        .read(value -> {
          assertThat(verifier.accept(records.read(value))).isEmpty();
          return true;
        });
    return verifier.summary();
  }

  /** Reads the topic until it has this record. Each read needs a new consumer, so they are rare. */
  ChainSummary awaitRecord(long sequence) {
    return await("record " + sequence + " is in " + name)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .until(this::read, chain -> chain.lastSequence() >= sequence);
  }
}
