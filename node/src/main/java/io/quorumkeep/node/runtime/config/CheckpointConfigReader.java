// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import io.quorumkeep.audit.VerifierKey;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the keys of the section {@code audit} that say who gets the checkpoints. */
final class CheckpointConfigReader {
  private static final int MAX_WITNESSES = 8;

  private CheckpointConfigReader() {}

  static NodeConfig.Evidence evidence(
      ConfigSection audit, Path data, NodeConfig.@Nullable Kafka kafka) {
    String standard = data.resolve("checkpoints").toString();
    Path file = audit.path("checkpointFile", "<dataDirectory>/checkpoints", standard);
    String topic = audit.optionalText("checkpointTopic", TextPattern.TOPIC);
    if (topic != null && (kafka == null || topic.equals(kafka.topic()))) {
      audit.problem("checkpointTopic", "expected a section audit.kafka with another topic");
    }
    List<NodeConfig.WitnessAddress> witnesses =
        audit.optionalSections("witnesses", CheckpointConfigReader::witness);
    long keys = witnesses.stream().map(NodeConfig.WitnessAddress::key).distinct().count();
    if (witnesses.size() > MAX_WITNESSES || keys < witnesses.size()) {
      audit.problem("witnesses", "expected at most " + MAX_WITNESSES + ", each with its own key");
    }
    int atStart = audit.integer("witnessesAtStart", 1, 0, MAX_WITNESSES);
    if (atStart > Math.max(1, witnesses.size())) {
      audit.problem("witnessesAtStart", "expected at most as many as there are witnesses");
    }
    return new NodeConfig.Evidence(file, topic, witnesses, atStart);
  }

  private static NodeConfig.WitnessAddress witness(ConfigSection section) {
    String url = section.text("url", TextPattern.WITNESS_URL);
    String key = section.text("key", TextPattern.VERIFIER_KEY);
    try {
      if (TextPattern.VERIFIER_KEY.pattern().matcher(key).matches()
          && VerifierKey.parse(key).type() != VerifierKey.Type.COSIGNATURE) {
        section.problem("key", "expected a witness key, found a cluster key");
      }
    } catch (IllegalArgumentException e) {
      section.problem("key", "" + e.getMessage());
    }
    return new NodeConfig.WitnessAddress(url, key, section.optionalFile("ca"));
  }
}
