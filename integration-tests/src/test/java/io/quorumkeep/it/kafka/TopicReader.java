// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.kafka;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.awaitility.Awaitility;

/** Reads a topic as a SIEM does: committed records, from the beginning. */
final class TopicReader {
  private static final Duration POLL = Duration.ofMillis(200);
  private static final int MAX_IDLE_POLLS = 100;

  private final String bootstrapServers;
  private final String topic;
  private final TopicPartition partition;

  TopicReader(String bootstrapServers, String topic) {
    this.bootstrapServers = bootstrapServers;
    this.topic = topic;
    this.partition = new TopicPartition(topic, 0);
  }

  String name() {
    return topic;
  }

  List<ConsumerRecord<byte[], byte[]>> records() {
    // A commit returns before the broker has marked its records. This waits for them too.
    long end = end("read_uncommitted");
    try (Consumer<byte[], byte[]> consumer = consumer("read_committed")) {
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      List<ConsumerRecord<byte[], byte[]>> all = new ArrayList<>();
      for (int idle = 0; consumer.position(partition) < end; idle++) {
        long before = consumer.position(partition);
        all.addAll(consumer.poll(POLL).records(partition));
        if (consumer.position(partition) > before) {
          idle = 0;
        }
        if (idle > MAX_IDLE_POLLS) {
          throw new IllegalStateException(topic + " cannot be read up to " + end);
        }
      }
      return all;
    }
  }

  boolean hasOpenTransaction() {
    return end("read_committed") < end("read_uncommitted");
  }

  private long end(String isolation) {
    try (Consumer<byte[], byte[]> consumer = consumer(isolation)) {
      return consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
    }
  }

  private Consumer<byte[], byte[]> consumer(String isolation) {
    Map<String, Object> properties =
        Map.of(
            "bootstrap.servers",
            bootstrapServers,
            "isolation.level",
            isolation,
            "auto.offset.reset",
            "none",
            "enable.auto.commit",
            false);
    return new KafkaConsumer<>(
        properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  List<String> values() {
    return records().stream()
        .map(record -> new String(record.value(), StandardCharsets.UTF_8))
        .toList();
  }

  boolean exists() throws ExecutionException, InterruptedException {
    try (Admin admin = admin()) {
      return admin.listTopics().names().get().contains(topic);
    }
  }

  /** Creates the topic as somebody does who does not ask what the records need. */
  void create(int partitions, Map<String, String> configs) {
    try (Admin admin = admin()) {
      NewTopic made = new NewTopic(topic, partitions, (short) 1).configs(configs);
      Awaitility.await()
          .ignoreExceptionsInstanceOf(ExecutionException.class)
          .until(() -> {
            admin.createTopics(List.of(made)).all().get();
            return true;
          });
    }
  }

  void delete() throws ExecutionException, InterruptedException {
    try (Admin admin = admin()) {
      admin.deleteTopics(List.of(topic)).all().get();
    }
  }

  /** Lets the records before an offset expire; before the end with -1. */
  void expire(long beforeOffset) throws ExecutionException, InterruptedException {
    try (Admin admin = admin()) {
      admin
          .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(beforeOffset)))
          .all()
          .get();
    }
  }

  /** Writes something that takes an offset and that no consumer sees. */
  void addMarker() throws ExecutionException, InterruptedException {
    try (Admin admin = admin()) {
      admin.abortTransaction(new AbortTransactionSpec(partition, 4_711, (short) 0, 0)).all().get();
    }
  }

  private Admin admin() {
    return Admin.create(Map.of("bootstrap.servers", bootstrapServers));
  }
}
