// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.audit.export.AuditSink;
import io.quorumkeep.node.audit.export.ExportedRecord;
import io.quorumkeep.node.audit.export.SinkException;
import io.quorumkeep.node.audit.export.SinkException.Kind;
import io.quorumkeep.node.domain.audit.ChainHead;
import java.util.List;

/**
 * The audit topic, as transactions with fencing make it: whoever opens it last is the only one who
 * can write, and finds what all earlier writers wrote. It takes anything that comes from it;
 * whether that is right is checked record by record.
 */
final class SimTopic {
  private final EventLoop loop;
  private final SimulationTrace journal;
  private final SeededRandom random;
  private final ReferenceReplica referenceReplica;
  private final boolean fenced;
  private ChainHead tail = ChainHead.start();
  private long writer;
  private long refusesUntilNanos;
  private long worksUntilNanos;

  SimTopic(
      EventLoop loop,
      SimulationTrace journal,
      SeededRandom random,
      ReferenceReplica referenceReplica,
      boolean fenced) {
    this.loop = loop;
    this.journal = journal;
    this.random = random;
    this.referenceReplica = referenceReplica;
    this.fenced = fenced;
  }

  long size() {
    return tail.sequence();
  }

  /**
   * Refuses everything for a while, and takes it again for as long: else callers would be refused
   * all the time, and no work be done.
   *
   * @return false if it is too early for that
   */
  boolean refuse(long nanos) {
    if (loop.nowNanos() < worksUntilNanos) {
      return false;
    }
    refusesUntilNanos = loop.nowNanos() + nanos;
    worksUntilNanos = refusesUntilNanos + nanos;
    return true;
  }

  /** What a process uses to write. */
  AuditSink sink(SimNode node) {
    return new Sink(node);
  }

  private void add(List<ExportedRecord> records) {
    for (ExportedRecord record : records) {
      referenceReplica.published(tail.sequence(), record);
      tail = record.head();
    }
  }

  private boolean refuses() {
    return !journal.isHealed() && loop.nowNanos() < refusesUntilNanos;
  }

  private final class Sink implements AuditSink {
    private final SimNode node;
    private long mine;

    Sink(SimNode node) {
      this.node = node;
    }

    @Override
    public ChainHead openAndFindTail() {
      if (refuses()) {
        throw new SinkException(Kind.RETRYABLE, "refused", null);
      }
      mine = ++writer;
      journal.note(() -> node + " opens the topic at " + tail.sequence());
      return tail;
    }

    @Override
    public void append(List<ExportedRecord> records) {
      if (mine == 0) {
        throw new IllegalStateException("the sink is not open");
      }
      if (refuses()) {
        mine = 0;
        throw new SinkException(Kind.RETRYABLE, "refused", null);
      }
      if (fenced && mine != writer) {
        mine = 0;
        throw new SinkException(Kind.FENCED, "another writer came", null);
      }
      if (journal.strikes(Fault.TOPIC_LATE_WRITE, 40)) {
        long then = mine;
        mine = 0;
        loop.after(
            random.between(0, 200_000_000L),
            node.world(),
            () -> {
              if (then == writer || !fenced) {
                add(records);
              }
            });
        throw new SinkException(Kind.RETRYABLE, "timed out", null);
      }
      add(records);
      journal.note(() -> node + " published up to " + tail.sequence());
      if (journal.strikes(Fault.TOPIC_ACK_LOST, 60)) {
        mine = 0;
        throw new SinkException(Kind.RETRYABLE, "no answer", null);
      }
    }

    @Override
    public void close() {
      mine = 0;
    }
  }
}
