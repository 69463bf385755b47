// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.audit.export.AuditTrail;
import io.quorumkeep.node.audit.export.ExportedRecord;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class TopicEndSearchTest {
  private static final TopicPartition PARTITION = new TopicPartition("audit", 0);

  @Test
  void givenMirrorThatRepeatsRecords_whenSearched_thenTheHighestCounts() {
    AuditTrail trail = new AuditTrail();
    trail.append(5);
    List<Integer> order = List.of(0, 1, 2, 1, 2, 3, 4, 2);
    try (MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none")) {
      consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
      consumer.schedulePollTask(() -> {
        for (int i = 0; i < order.size(); i++) {
          consumer.addRecord(
              new ConsumerRecord<>(
                  "audit", 0, i, new byte[0], trail.exported(1).get(order.get(i)).json()));
        }
      });

      assertThat(new TopicEndSearch(consumer, PARTITION, AuditTrail.CHAIN).find(8))
          .isEqualTo(new TopicEnd(trail.head(), 8, 0));
    }
  }

  @Test
  void givenOffsetsAtTheEndThatNoConsumerGetsPast_whenSearched_thenTheLastRecordBeforeThemCounts() {
    AuditTrail trail = new AuditTrail();
    trail.append(5);
    try (MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none")) {
      consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
      consumer.schedulePollTask(() -> {
        for (ExportedRecord record : trail.exported(1)) {
          long offset = record.head().sequence() - 1;
          consumer.addRecord(new ConsumerRecord<>("audit", 0, offset, new byte[0], record.json()));
        }
      });

      TopicEnd end = new TopicEndSearch(consumer, PARTITION, AuditTrail.CHAIN).find(7);

      assertThat(end).isEqualTo(new TopicEnd(trail.head(), 5, 0));
    }
  }
}
