// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.node.audit.export.AuditChainId;
import io.quorumkeep.node.audit.export.CheckpointSink;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** A topic with one signed note in each message. After a failure or an election one may repeat. */
public final class KafkaCheckpointSink implements CheckpointSink {
  private final KafkaSinkSettings settings;
  private final TopicAdmin admin;
  private @Nullable Producer<byte[], byte[]> producer;

  public KafkaCheckpointSink(KafkaSinkSettings settings, AuditChainId chain) {
    this.settings = settings;
    this.admin = new TopicAdmin(settings, chain);
  }

  @Override
  public void write(String note) throws IOException {
    try {
      if (producer == null) {
        admin.ensureExists();
        producer =
            new KafkaProducer<>(
                KafkaClientProperties.producer(settings),
                new ByteArraySerializer(),
                new ByteArraySerializer());
      }
      producer.send(new ProducerRecord<>(settings.topic(), note.getBytes(UTF_8))).get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while writing to " + settings, e);
    } catch (ExecutionException | KafkaException e) {
      close();
      throw new IOException("cannot write to " + settings + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    if (producer != null) {
      producer.close(Duration.ZERO);
      producer = null;
    }
  }
}
