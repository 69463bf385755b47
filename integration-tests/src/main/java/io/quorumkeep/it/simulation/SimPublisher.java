// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.Replica;
import io.quorumkeep.node.audit.export.AuditChainId;
import io.quorumkeep.node.audit.export.AuditJsonEncoder;
import io.quorumkeep.node.audit.export.AuditPublisher;
import io.quorumkeep.node.audit.export.PublisherListener;
import io.quorumkeep.node.audit.export.PublisherSettings;
import io.quorumkeep.node.audit.export.SinkException;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.commit.InternalCommands;
import java.time.Duration;

/** The publisher of one process. */
final class SimPublisher {
  private static final PublisherSettings SETTINGS =
      new PublisherSettings(
          20,
          1 << 16,
          Duration.ofMillis(20),
          Duration.ofMillis(200),
          Duration.ofMillis(300),
          50,
          Duration.ofMillis(20),
          Duration.ofMillis(500),
          Duration.ofMinutes(10),
          Long.MAX_VALUE);

  private final SimNode node;
  private final SimEnvironment world;
  private final InternalCommands commands;
  private final AuditPublisher publisher;

  SimPublisher(
      SimNode node, SimEnvironment world, SeededRandom random, Scope life, Replica replica) {
    this.node = node;
    this.world = world;
    this.commands = replica.commands();
    SimSerialExecutor thread =
        new SimSerialExecutor(world.loop(), life, random.split(), 50_000, node.cpuQuota());
    this.publisher =
        new AuditPublisher(
            new AuditPublisher.Source(
                node.store(),
                replica.stateMachine().recentRecords(),
                new JcaSha256(),
                new AuditJsonEncoder(new AuditChainId(Simulation.CLUSTER, 0)),
                () ->
                    world.bug() == SeededBug.PUBLISHED_UNCONFIRMED
                        ? node.facts().auditHead()
                        : replica.confirmations().confirmed().auditHead()),
            BugInjector.sink(world.bug(), world.topic().sink(node)),
            new AuditPublisher.Drive(
                thread,
                (delay, task) -> world.loop().after(delay.toNanos(), life, task),
                random.generator(),
                SETTINGS),
            this::advance,
            new Listener());
  }

  void start(long term) {
    publisher.start(term);
  }

  void stop() {
    var unused = publisher.stop();
  }

  void wake() {
    publisher.wake();
  }

  long readUpTo() {
    return publisher.readUpTo();
  }

  private void advance(long sequence) {
    var unused = commands.submit(new CommandBody.AdvanceCursor(sequence), Duration.ofSeconds(1));
  }

  private final class Listener implements PublisherListener {
    @Override
    public void published(int records, long sequence) {}

    @Override
    public void failed(SinkException failure, int attempt) {
      world.journal().note(() -> node + " cannot publish: " + failure.getMessage());
    }

    @Override
    public void halted(RuntimeException cause) {
      if (!node.healer().isCorrupt()) {
        world.journal().violated("A2", node + " gave up publishing: " + cause);
      }
    }

    @Override
    public void settled() {}
  }
}
