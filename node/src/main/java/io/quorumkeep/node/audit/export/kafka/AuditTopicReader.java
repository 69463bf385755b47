// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export.kafka;

import io.quorumkeep.node.audit.export.AuditFileReader;
import io.quorumkeep.node.audit.export.PublishedRecord;
import io.quorumkeep.node.audit.export.SinkException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads the committed records of an audit topic back. */
public final class AuditTopicReader {
  private static final Duration POLL = Duration.ofSeconds(1);

  private AuditTopicReader() {}

  /**
   * Gives the records from a time on to a reader.
   *
   * @return whether there is such a topic
   * @throws SinkException if it cannot be read to its end
   */
  public static boolean read(
      KafkaSinkSettings settings, Instant from, Consumer<PublishedRecord> reader) {
    TopicPartition partition = new TopicPartition(settings.topic(), 0);
    List<TopicPartition> only = List.of(partition);
    try (var consumer =
        new KafkaConsumer<>(
            KafkaClientProperties.consumer(settings),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      if (consumer.partitionsFor(settings.topic()).isEmpty()) {
        return false;
      }
      consumer.assign(only);
      long end = consumer.endOffsets(only).getOrDefault(partition, 0L);
      OffsetAndTimestamp first =
          consumer
              .offsetsForTimes(Map.of(partition, Math.max(0, from.toEpochMilli())))
              .get(partition);
      consumer.seek(partition, first == null ? end : first.offset());
      long idlePolls = 0;
      for (long at = consumer.position(partition); at < end; at = consumer.position(partition)) {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
          reader.accept(
              AuditFileReader.parse(Objects.requireNonNullElse(record.value(), new byte[0])));
        }
        idlePolls = consumer.position(partition) > at ? 0 : idlePolls + 1;
        if (idlePolls > KafkaClientProperties.CALL_TIMEOUT.dividedBy(POLL)) {
          throw new KafkaException("it stopped at offset " + at + " of " + end);
        }
      }
      return true;
    } catch (KafkaException e) {
      throw new SinkException(SinkException.Kind.RETRYABLE, "cannot read the topic " + settings, e);
    }
  }
}
