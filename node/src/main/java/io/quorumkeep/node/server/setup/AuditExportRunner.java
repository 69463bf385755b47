// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.audit.export.AuditChainId;
import io.quorumkeep.node.audit.export.AuditJsonEncoder;
import io.quorumkeep.node.audit.export.AuditPublisher;
import io.quorumkeep.node.audit.export.AuditSink;
import io.quorumkeep.node.audit.export.AuditVolume;
import io.quorumkeep.node.audit.export.FileAuditSink;
import io.quorumkeep.node.audit.export.FileRotationLimits;
import io.quorumkeep.node.audit.export.PublisherListener;
import io.quorumkeep.node.audit.export.PublisherSettings;
import io.quorumkeep.node.audit.export.SinkException;
import io.quorumkeep.node.audit.export.kafka.KafkaAuditSink;
import io.quorumkeep.node.audit.export.kafka.KafkaSinkSettings;
import io.quorumkeep.node.domain.Restore;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.ThreadScheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.commit.confirm.Confirmations;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the publisher of audit records, to a topic or to a file of this node. It begins when the
 * cluster has an id, which names the chain. A new leader's file first catches up from its own end,
 * so the leader's file is always complete. Restores rely on that, so only a topic has a {@link
 * PublisherLease}.
 */
public final class AuditExportRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AuditExportRunner.class);
  private static final String ZSTD = "zstd";
  private static final Duration CURSOR_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final int FIRST_GROUP = 0;

  private static final String RESUME_FILE = "audit.position";

  private final NodeConfig config;
  private final KeyValueStore store;
  private final ClusterStateMachine state;
  private final Confirmations confirmations;
  private final InternalCommands commands;
  private final PublisherListener listener;
  private final ReplicatedLog log;
  private final PublisherLease lease;

  /** The publisher's thread blocks while the brokers are silent. */
  private final ThreadScheduler leaseThread = new ThreadScheduler("publisher-lease");

  private final ThreadScheduler thread = new ThreadScheduler("publisher");
  private volatile @Nullable AuditPublisher publisher;
  private volatile boolean publishes;
  private volatile boolean closed;

  public AuditExportRunner(
      NodeConfig config,
      KeyValueStore store,
      ClusterStateMachine state,
      Confirmations confirmations,
      InternalCommands commands,
      RaftNode raft,
      TimeSource time,
      PublisherListener listener) {
    this.config = config;
    this.store = store;
    this.state = state;
    this.confirmations = confirmations;
    this.commands = commands;
    this.listener = listener;
    this.log = raft.log();
    NodeConfig.Kafka kafka = config.audit().kafka();
    String destination =
        kafka != null && kafka.publishFromFollower()
            ? kafka.bootstrapServers() + "/" + kafka.topic()
            : "";
    this.lease =
        new PublisherLease(
            new PublisherLease.Dependencies(
                ByteString.copyFromUtf8(destination),
                config.audit().outboxMaxRecords(),
                log::status,
                this::progress,
                raft.channel(),
                this::setPublishing,
                this::warnOf),
            time);
    if (!destination.isEmpty()) {
      new PollingLoop(leaseThread, PublisherLease.RENEWAL).start(lease::tick);
    }
  }

  private void warnOf(PeerId holder) {
    listener.failed(
        new SinkException(
            SinkException.Kind.RETRYABLE, holder + " did not publish them in time", null),
        1);
  }

  private PublisherLease.Progress progress() {
    ClusterFacts facts = state.facts();
    return new PublisherLease.Progress(facts.auditHead().sequence(), facts.publishedSequence());
  }

  /** Answers {@link PublisherLease#METHOD}. */
  public ByteString onOffer(PeerId caller, ByteString offer) {
    return closed || confirmations.problem().isPresent()
        ? ByteString.EMPTY
        : lease.onOffer(caller, offer);
  }

  /** An entry was applied or confirmed. Cheap. */
  public void applied() {
    AuditPublisher running = publisher;
    if (running != null) {
      running.wake();
    } else if (!state.facts().clusterId().isEmpty() && !hasTopicOfSource()) {
      create();
    }
  }

  private boolean hasTopicOfSource() {
    NodeConfig.Kafka kafka = config.audit().kafka();
    return kafka != null
        && new StateReader(store)
            .ancestors()
            .cloneSources()
            .contains(Restore.TOPIC + kafka.topic());
  }

  /** The publisher of this node will not read this record again, nor any before it. */
  public long readUpTo() {
    AuditPublisher running = publisher;
    return running == null ? 0 : running.readUpTo();
  }

  /** This node became, or ceased to be, the leader. */
  public void role(boolean leader) {
    lease.role(leader);
  }

  private synchronized void setPublishing(boolean wanted) {
    publishes = wanted && !closed;
    state.recentRecords().setEnabled(publishes);
    AuditPublisher running = publisher;
    if (running == null) {
      return;
    }
    if (publishes) {
      running.start(log.status().term());
    } else {
      var unused = running.stop();
    }
  }

  /** Stops publishing for good, without waiting for the sink. */
  public synchronized void fence() {
    closed = true;
    setPublishing(false);
  }

  private synchronized void create() {
    if (publisher != null || closed) {
      return;
    }
    AuditChainId chain = new AuditChainId(state.facts().clusterId(), FIRST_GROUP);
    AuditPublisher made =
        new AuditPublisher(
            new AuditPublisher.Source(
                store,
                state.recentRecords(),
                new JcaSha256(),
                new AuditJsonEncoder(chain),
                () -> confirmations.confirmed().auditHead()),
            sink(chain),
            new AuditPublisher.Drive(
                thread,
                thread::after,
                new SplittableRandom(),
                PublisherSettings.standard(config.audit().outboxMaxRecords())),
            this::advance,
            listener);
    publisher = made;
    if (publishes) {
      made.start(log.status().term());
    }
  }

  private AuditSink sink(AuditChainId chain) {
    NodeConfig.Kafka kafka = config.audit().kafka();
    if (kafka == null) {
      NodeConfig.AuditFile file = config.audit().file();
      return new FileAuditSink(
          file.path(),
          config.dataDirectory().resolve(RESUME_FILE),
          chain,
          new FileRotationLimits(file.maxBytes(), file.maxFiles()));
    }
    return new KafkaAuditSink(settings(kafka, kafka.topic()), chain);
  }

  public static AuditVolume volume(NodeConfig config) {
    NodeConfig.AuditFile file = config.audit().file();
    return AuditVolume.of(file.path(), new FileRotationLimits(file.maxBytes(), file.maxFiles()));
  }

  /** How to reach a topic at the configured brokers. */
  public static KafkaSinkSettings settings(NodeConfig.Kafka kafka, String topic) {
    return new KafkaSinkSettings(
        kafka.bootstrapServers(), topic, ZSTD, kafka.properties(), creation(kafka.createTopic()));
  }

  private static KafkaSinkSettings.@Nullable TopicCreation creation(
      NodeConfig.@Nullable NewTopic topic) {
    return topic == null
        ? null
        : new KafkaSinkSettings.TopicCreation((short) topic.replicas(), topic.minInSyncReplicas());
  }

  private void advance(long sequence) {
    if (!publishes) {
      return;
    }
    var unused =
        commands
            .submit(new CommandBody.AdvanceCursor(sequence), CURSOR_TIMEOUT)
            .exceptionally(failure -> {
              LOG.debug("the audit cursor was not advanced this time", failure);
              return null;
            });
  }

  @Override
  public void close() {
    leaseThread.close();
    AuditPublisher running;
    synchronized (this) {
      closed = true;
      running = publisher;
    }
    if (running != null) {
      try {
        running.stop().get(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (ExecutionException | TimeoutException e) {
        LOG.warn("the audit publisher did not stop in time", e);
      }
    }
    thread.close();
  }
}
