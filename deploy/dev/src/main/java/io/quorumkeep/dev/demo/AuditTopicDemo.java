// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.audit.AuditChainVerifier;
import io.quorumkeep.client.audit.AuditTopic;
import io.quorumkeep.client.audit.ChainBreak;
import io.quorumkeep.client.audit.ChainSummary;
import io.quorumkeep.client.audit.ClaimedRecord;
import io.quorumkeep.client.audit.JsonAuditRecords;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.KafkaBroker;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.VerifiedAuditTrail;
import io.quorumkeep.v1.AuditRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Consumes the audit topic, verifies its hash chain, and compares the head with the cluster's. */
final class AuditTopicDemo {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final DemoSteps steps;
  private final AuditTopic topic;

  AuditTopicDemo(DemoSteps steps, KafkaBroker broker) {
    this.steps = steps;
    this.topic =
        new AuditTopic(
            AuditTopic.DEFAULT_NAME, Map.of("bootstrap.servers", broker.bootstrapServers()));
  }

  void run(QuorumkeepAdmin admin) {
    steps.step("a Kafka consumer reads the audit trail from " + AuditTopic.DEFAULT_NAME);
    ChainSummary expected = VerifiedAuditTrail.read(admin, unused -> {});
    long count = expected.records();
    Await.until("all records are published", TIMEOUT, () -> consume(count).size() == count);
    AuditChainVerifier verifier = new AuditChainVerifier();
    for (ClaimedRecord claimed : consume(count)) {
      Optional<ChainBreak> broken = verifier.accept(claimed);
      if (broken.isPresent()) {
        throw new IllegalStateException("the topic's hash chain is broken: " + broken.get());
      }
      print(claimed.record());
    }
    steps.show("hash chain verified: " + count + " records from Kafka, no gaps or duplicates");
    String head = verifier.summary().head();
    steps.expect(head.equals(expected.head()), "same head as in the cluster: " + head);
  }

  private List<ClaimedRecord> consume(long limit) {
    JsonAuditRecords parser = new JsonAuditRecords();
    List<ClaimedRecord> records = new ArrayList<>();
    topic.read(json -> {
      records.add(parser.read(json));
      return records.size() < limit;
    });
    return records;
  }

  private void print(AuditRecord record) {
    String version = record.getVersion() == 0 ? "" : " v" + record.getVersion();
    String line =
        String.format(
            Locale.ROOT,
            "%4d  %-8s %-20s %-28s %s %s",
            record.getSequence(),
            DemoSteps.name(record.getDecision()),
            record.getOperation(),
            record.getResource() + version,
            record.getPrincipal().replace(LocalCluster.principal(""), ""),
            record.getReason());
    steps.show(line.stripTrailing());
  }
}
