// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.config.TopicConfig;

/** How a topic has to be set so that it keeps every record as it is. */
final class TopicSettings {
  private static final int SAFE_REPLICAS = 2;
  private static final String FOR_EVER = "-1";

  /** The records keep their own time, which may be ahead of that of the brokers. */
  static final Map<String, String> ANY_TIME =
      Map.of(
          TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG, Long.toString(Long.MAX_VALUE),
          TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG, Long.toString(Long.MAX_VALUE));

  private static final Map<String, String> WANTED =
      Map.of(
          TopicConfig.RETENTION_MS_CONFIG,
          FOR_EVER,
          TopicConfig.RETENTION_BYTES_CONFIG,
          FOR_EVER,
          TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
          "false",
          TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG,
          "CreateTime");

  private TopicSettings() {}

  /** For a new topic. */
  static Map<String, String> ofNew(int minInSyncReplicas) {
    return Map.of(
        TopicConfig.CLEANUP_POLICY_CONFIG,
        TopicConfig.CLEANUP_POLICY_DELETE,
        TopicConfig.RETENTION_MS_CONFIG,
        FOR_EVER,
        TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
        Integer.toString(minInSyncReplicas),
        TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG,
        "CreateTime");
  }

  /** Why a topic cannot hold the records, and what to do; empty if it can. */
  static Optional<String> refusal(int partitions, Map<String, String> found) {
    if (partitions != 1) {
      return Optional.of("has " + partitions + " partitions; ordering requires exactly one");
    }
    String cleanup = found.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "");
    return cleanup.contains(TopicConfig.CLEANUP_POLICY_COMPACT)
        ? Optional.of(
            "is compacted, so it loses all records but the last: create another topic with"
                + " cleanup.policy=delete, and name it in audit.kafka.topic")
        : Optional.empty();
  }

  /** What can lose, change or hold up records, with the value that cannot. */
  static List<String> weaknesses(Map<String, String> found) {
    List<String> weak = new ArrayList<>();
    String replicas = found.get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
    if (replicas != null && Integer.parseInt(replicas) < SAFE_REPLICAS) {
      weak.add(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG + "=" + replicas + " instead of 2");
    }
    Map<String, String> wanted = new TreeMap<>(WANTED);
    wanted.putAll(ANY_TIME);
    wanted.forEach((name, value) -> {
      String is = found.getOrDefault(name, value);
      if (!is.equals(value)) {
        weak.add(name + "=" + is + " instead of " + value);
      }
    });
    return weak;
  }
}
