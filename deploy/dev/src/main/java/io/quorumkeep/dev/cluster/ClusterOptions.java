// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import io.quorumkeep.client.audit.AuditTopic;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How a local cluster differs from the usual.
 *
 * @param nodes how many, from 1
 * @param kafka the brokers of the audit topic, or null for a file on each node
 * @param jvmFlags for each node, after the usual ones
 * @param environment for each node: configuration by variables
 */
public record ClusterOptions(
    int nodes, @Nullable String kafka, List<String> jvmFlags, Map<String, String> environment) {
  /**
   * For nodes that live long, or whose speed is measured. By default the second compiler is off: in
   * the first minutes it takes more than it gives, and most clusters here do not live longer.
   */
  public static final List<String> FULL_SPEED = List.of("-XX:TieredStopAtLevel=4");

  public ClusterOptions {
    jvmFlags = List.copyOf(jvmFlags);
    environment = new TreeMap<>(environment);
  }

  /** Three nodes that write their audit records to files. */
  public static ClusterOptions threeNodes() {
    return new ClusterOptions(3, null, List.of(), Map.of());
  }

  /** One node that writes its audit records to a file. */
  public static ClusterOptions oneNode() {
    return new ClusterOptions(1, null, List.of(), Map.of());
  }

  public ClusterOptions withKafka(String bootstrapServers) {
    return new ClusterOptions(nodes, bootstrapServers, jvmFlags, environment);
  }

  /**
   * Has the nodes create the audit topic on a local broker, and publish to it. Unlike {@link
   * #withKafka}, this leaves their configuration files alone, so the next start may omit it.
   */
  public ClusterOptions publishingTo(KafkaBroker broker) {
    return withEnvironment("QUORUMKEEP_AUDIT_KAFKA_BOOTSTRAP_SERVERS", broker.bootstrapServers())
        .withEnvironment("QUORUMKEEP_AUDIT_KAFKA_TOPIC", AuditTopic.DEFAULT_NAME)
        .withEnvironment("QUORUMKEEP_AUDIT_KAFKA_CREATE_TOPIC_REPLICAS", "1")
        .withEnvironment("QUORUMKEEP_AUDIT_KAFKA_CREATE_TOPIC_MIN_IN_SYNC_REPLICAS", "1");
  }

  public ClusterOptions withEnvironment(String name, String value) {
    Map<String, String> more = new TreeMap<>(environment);
    more.put(name, value);
    return new ClusterOptions(nodes, kafka, jvmFlags, more);
  }

  public ClusterOptions withJvmFlags(List<String> flags) {
    return new ClusterOptions(nodes, kafka, flags, environment);
  }
}
