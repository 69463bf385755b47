// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export.kafka;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Scans the gap between two offsets. Some brokers give an offset to what begins a transaction, so a
 * gap alone does not say that somebody else wrote.
 */
final class OffsetGapScanner implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(100);

  private final KafkaSinkSettings settings;
  private final TopicPartition partition;
  private @Nullable Consumer<byte[], byte[]> consumer;

  OffsetGapScanner(KafkaSinkSettings settings) {
    this.settings = settings;
    this.partition = new TopicPartition(settings.topic(), 0);
  }

  /**
   * Whether there is no record from offset {@code from} to the one at {@code to}, which exists.
   * Even those count that are not committed, since it is not known what will become of them.
   */
  boolean isEmpty(long from, long to) {
    Consumer<byte[], byte[]> open = consumer;
    if (open == null) {
      open =
          new KafkaConsumer<>(
              KafkaClientProperties.uncommittedConsumer(settings),
              new ByteArrayDeserializer(),
              new ByteArrayDeserializer());
      consumer = open;
    }
    open.assign(List.of(partition));
    open.seek(partition, from);
    long deadline = System.nanoTime() + KafkaClientProperties.CALL_TIMEOUT.toNanos();
    while (open.position(partition) < to) {
      for (ConsumerRecord<byte[], byte[]> record : open.poll(POLL)) {
        return record.offset() >= to;
      }
      if (System.nanoTime() > deadline) {
        throw new TimeoutException(partition + " cannot be read from offset " + from + " on");
      }
    }
    return true;
  }

  @Override
  public void close() {
    Consumer<byte[], byte[]> open = consumer;
    consumer = null;
    if (open != null) {
      open.close(CloseOptions.timeout(Duration.ZERO));
    }
  }
}
