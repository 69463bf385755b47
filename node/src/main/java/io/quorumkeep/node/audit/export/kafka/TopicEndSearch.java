// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export.kafka;

import io.quorumkeep.node.audit.export.AuditChainId;
import io.quorumkeep.node.audit.export.ChainPosition;
import io.quorumkeep.node.audit.export.SinkException;
import io.quorumkeep.node.audit.export.SinkException.Kind;
import io.quorumkeep.node.domain.audit.ChainHead;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Finds the last committed record of a partition.
 *
 * <p>The last offsets may belong to markers and to transactions that were aborted, which a consumer
 * does not show. So it goes back from the end in growing steps until it sees a record. What it sees
 * on the way has to be a chain.
 *
 * <p>Some brokers have offsets at the end that no consumer gets past. So when nothing more comes,
 * what was seen counts, and whoever writes next has to look at what is between.
 */
final class TopicEndSearch {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final int SILENT_POLLS = 50;
  private static final long FIRST_STEP = 64;
  private static final long STEP_GROWTH = 16;

  private final Consumer<byte[], byte[]> consumer;
  private final TopicPartition partition;
  private final AuditChainId chain;

  TopicEndSearch(Consumer<byte[], byte[]> consumer, TopicPartition partition, AuditChainId chain) {
    this.consumer = consumer;
    this.partition = partition;
    this.chain = chain;
  }

  /**
   * Looks for the last record before {@code end}.
   *
   * @throws SinkException fatal, if there are records that are not a piece of the chain
   */
  TopicEnd find(long end) {
    consumer.assign(List.of(partition));
    long beginning = consumer.beginningOffsets(List.of(partition)).getOrDefault(partition, 0L);
    long step = FIRST_STEP;
    while (true) {
      long from = Math.max(beginning, end - step);
      ChainPosition last = lastBetween(from, end);
      if (last != null || from <= beginning) {
        ChainHead head = last == null ? ChainHead.start() : last.after();
        return new TopicEnd(head, Math.min(end, consumer.position(partition)), beginning);
      }
      step = Math.multiplyExact(step, STEP_GROWTH);
    }
  }

  private @Nullable ChainPosition lastBetween(long from, long end) {
    consumer.seek(partition, from);
    ChainPosition last = null;
    int silent = 0;
    while (consumer.position(partition) < end && silent < SILENT_POLLS) {
      long before = consumer.position(partition);
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL).records(partition)) {
        last = next(last, record);
      }
      silent = consumer.position(partition) == before ? silent + 1 : 0;
    }
    return last;
  }

  private ChainPosition next(@Nullable ChainPosition last, ConsumerRecord<byte[], byte[]> record) {
    ChainPosition tail;
    try {
      byte[] value = record.value();
      tail = ChainPosition.parse(value == null ? new byte[0] : value, chain);
    } catch (IllegalArgumentException e) {
      throw new SinkException(Kind.FATAL, at(record) + " holds " + e.getMessage(), e);
    }
    if (last != null && !last.after().equals(tail.before())) {
      throw new SinkException(
          Kind.FATAL, at(record) + " does not continue the record before it", null);
    }
    return tail;
  }

  private String at(ConsumerRecord<byte[], byte[]> record) {
    return partition + ", offset " + record.offset();
  }
}
