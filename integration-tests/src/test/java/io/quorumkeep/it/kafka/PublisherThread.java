// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.kafka;

import io.quorumkeep.node.audit.export.AuditPublisher;
import io.quorumkeep.node.audit.export.AuditSink;
import io.quorumkeep.node.audit.export.AuditTrail;
import io.quorumkeep.node.audit.export.PublisherListener;
import io.quorumkeep.node.audit.export.PublisherSettings;
import io.quorumkeep.node.audit.export.SinkException;
import io.quorumkeep.testing.Seeds;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A publisher as a node runs it: on a separate thread, by the machine's clock. */
final class PublisherThread implements PublisherListener, AutoCloseable {
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final AtomicLong published = new AtomicLong();
  private final AtomicInteger failures = new AtomicInteger();
  private final AtomicReference<@Nullable RuntimeException> halted = new AtomicReference<>();
  private final AuditPublisher publisher;

  PublisherThread(AuditTrail trail, AuditSink sink) {
    publisher =
        new AuditPublisher(
            trail.source(),
            sink,
            new AuditPublisher.Drive(
                thread,
                (delay, task) -> {
                  var unused = thread.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
                },
                new Random(Seeds.first()),
                PublisherSettings.standard(Long.MAX_VALUE)),
            trail::published,
            this);
  }

  AuditPublisher publisher() {
    return publisher;
  }

  /** The last sequence that the sink acknowledged. */
  long published() {
    return published.get();
  }

  int failures() {
    return failures.get();
  }

  @Nullable RuntimeException halted() {
    return halted.get();
  }

  @Override
  public void published(int records, long sequence) {
    published.set(sequence);
  }

  @Override
  public void failed(SinkException failure, int attempt) {
    failures.incrementAndGet();
  }

  @Override
  public void halted(RuntimeException cause) {
    halted.set(cause);
  }

  @Override
  public void settled() {}

  @Override
  public void close() {
    publisher.stop().join();
    thread.shutdownNow();
  }
}
