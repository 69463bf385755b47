// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Finds the cluster that wrote to a topic last. It creates, writes and fences nothing. Uncommitted
 * records count: they prove that a cluster existed, and an open transaction must not hide one.
 *
 * @param owner reads the id of the cluster from a message; empty for a foreign message
 */
public record TopicClusterIdFinder(
    KafkaSinkSettings settings, Function<String, Optional<String>> owner) {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final int SILENT_POLLS = 100;
  private static final long FIRST_STEP = 64;
  private static final long STEP_GROWTH = 16;

  /**
   * Empty if the topic does not exist, or has no message of a cluster.
   *
   * @throws org.apache.kafka.common.KafkaException if that is not known
   */
  public Optional<String> find() {
    Map<String, Object> properties = KafkaClientProperties.consumer(settings);
    properties.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_uncommitted");
    try (Consumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      return consumer.partitionsFor(settings.topic()).stream()
          .map(each -> search(consumer, new TopicPartition(each.topic(), each.partition())))
          .flatMap(Optional::stream)
          .findFirst();
    }
  }

  private Optional<String> search(Consumer<byte[], byte[]> consumer, TopicPartition partition) {
    List<TopicPartition> only = List.of(partition);
    consumer.assign(only);
    long beginning = consumer.beginningOffsets(only).getOrDefault(partition, 0L);
    long end = consumer.endOffsets(only).getOrDefault(partition, 0L);
    Optional<String> found = Optional.empty();
    for (long step = FIRST_STEP; found.isEmpty() && end > beginning; step *= STEP_GROWTH) {
      long from = Math.max(beginning, end - step);
      consumer.seek(partition, from);
      found = lastBefore(consumer, partition, end);
      end = from;
    }
    return found;
  }

  private Optional<String> lastBefore(
      Consumer<byte[], byte[]> consumer, TopicPartition partition, long end) {
    Optional<String> last = Optional.empty();
    int silent = 0;
    while (consumer.position(partition) < end && silent < SILENT_POLLS) {
      long before = consumer.position(partition);
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
        byte[] value = record.value();
        Optional<String> id =
            value == null ? Optional.empty() : owner.apply(new String(value, UTF_8));
        last = id.isPresent() ? id : last;
      }
      silent = consumer.position(partition) == before ? silent + 1 : 0;
    }
    if (last.isEmpty() && silent == SILENT_POLLS) {
      throw new TimeoutException("the brokers do not deliver the messages before offset " + end);
    }
    return last;
  }
}
