// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.audit.export.AuditSink;
import io.quorumkeep.node.audit.export.AuditTrail;
import io.quorumkeep.node.audit.export.ClusterIdFinder;
import io.quorumkeep.node.audit.export.SinkException;
import io.quorumkeep.node.audit.export.kafka.KafkaAuditSink;
import io.quorumkeep.node.audit.export.kafka.KafkaCheckpointSink;
import io.quorumkeep.node.audit.export.kafka.TopicClusterIdFinder;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What others do to the topic: how they made it, what they delete from it and write to it. */
@Tag("kafka")
class KafkaTopicIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int MARKER_BYTES = 78;

  @RegisterExtension static final SharedBroker BROKER = new SharedBroker();

  private final TopicReader topic = BROKER.reader(BROKER.newTopic());
  private final AuditTrail trail = new AuditTrail();

  @Test
  void givenCompactedTopic_whenOpened_thenRefusedSinceItWouldLoseRecords() {
    topic.create(1, Map.of("cleanup.policy", "compact"));

    try (AuditSink sink = sink()) {
      assertThatThrownBy(sink::openAndFindTail)
          .isInstanceOfSatisfying(
              SinkException.class, e -> assertThat(e.kind()).isEqualTo(SinkException.Kind.FATAL))
          .hasMessageContaining("cleanup.policy=delete");
    }
  }

  @Test
  void givenTopic_whenEmptyDisksAskWhoseItIs_thenOnlyRecordsOfAClusterNameOne() {
    TopicClusterIdFinder owner =
        new TopicClusterIdFinder(BROKER.settings(topic.name()), ClusterIdFinder::ofRecord);
    assertThat(owner.find()).as("no topic").isEmpty();
    topic.create(1, Map.of());
    assertThat(owner.find()).as("an empty topic").isEmpty();

    trail.append(3);
    publishAll();
    assertThat(owner.find()).contains(AuditTrail.CHAIN.clusterId());

    Map<String, Object> servers = Map.of("bootstrap.servers", BROKER.broker().bootstrapServers());
    try (Producer<byte[], byte[]> stranger =
        new KafkaProducer<>(servers, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int i = 0; i < 100; i++) {
        var unused = stranger.send(new ProducerRecord<>(topic.name(), new byte[1]));
      }
    }
    assertThat(owner.find()).as("behind foreign messages").contains(AuditTrail.CHAIN.clusterId());
  }

  @Test
  void givenCheckpointTopic_whenEmptyDisksAskWhoseItIs_thenTheLastCheckpointCounts()
      throws IOException {
    try (KafkaCheckpointSink sink =
        new KafkaCheckpointSink(BROKER.settings(topic.name()), AuditTrail.CHAIN)) {
      sink.write("quorumkeep/first\n3\n");
      sink.write("quorumkeep/restored\n5\n");
    }

    assertThat(
            new TopicClusterIdFinder(BROKER.settings(topic.name()), ClusterIdFinder::ofCheckpoint)
                .find())
        .contains("restored");
  }

  @Test
  void givenAllRecordsExpired_whenALeaderStarts_thenItGoesOnAfterThem() throws Exception {
    trail.append(100);
    publishAll();
    topic.expire(-1);
    trail.append(5);

    publishAll();

    assertThat(topic.values()).isEqualTo(trail.lines().subList(100, 105));
  }

  @Test
  void givenSomeRecordsExpired_whenALeaderStarts_thenItGoesOnAfterTheLast() throws Exception {
    trail.append(100);
    publishAll();
    topic.expire(60);
    trail.append(5);

    publishAll();

    assertThat(topic.values()).isEqualTo(trail.lines().subList(60, 105));
  }

  @Test
  void givenClockAheadOfTheBrokers_whenTheTopicWasMadeHere_thenRecordsAreTaken() {
    AuditTrail ahead = aheadOfTheBrokers();
    try (AuditSink sink = sink()) {
      sink.openAndFindTail();
      sink.append(ahead.exported(1));
    }
    assertThat(topic.values()).isEqualTo(ahead.lines());
  }

  @Test
  void givenClockAheadOfTheBrokers_whenTheTopicRefusesThat_thenTheErrorNamesTheSetting() {
    topic.create(1, Map.of());
    try (AuditSink sink = sink()) {
      sink.openAndFindTail();
      assertThatThrownBy(() -> sink.append(aheadOfTheBrokers().exported(1)))
          .isInstanceOf(SinkException.class)
          .hasMessageContaining("message.timestamp.after.max.ms");
    }
  }

  @Test
  void givenTransactionOfAStrangerThatNeverEnds_whenOpened_thenTheErrorSaysHowToEndIt() {
    topic.create(1, Map.of());
    Map<String, Object> properties =
        Map.of(
            "bootstrap.servers",
            BROKER.broker().bootstrapServers(),
            "transactional.id",
            "stranger");
    try (Producer<byte[], byte[]> stranger =
            new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
        AuditSink sink = sink()) {
      stranger.initTransactions();
      stranger.beginTransaction();
      var unused = stranger.send(new ProducerRecord<>(topic.name(), 0, null, new byte[1]));
      stranger.flush();

      assertThatThrownBy(sink::openAndFindTail)
          .isInstanceOf(SinkException.class)
          .hasMessageContaining("kafka-transactions.sh")
          .hasMessageContaining("--start-offset 0");

      stranger.abortTransaction();
      assertThat(sink.openAndFindTail().sequence()).isZero();
    }
  }

  @Test
  void givenCommitWhoseMarkerWasNeverWritten_whenALeaderStarts_thenEachRecordIsThereOnce()
      throws IOException {
    trail.append(20);
    publishAll();
    trail.append(10);
    publishAll();
    loseLastMarker();

    trail.append(1);
    publishAll();

    assertThat(topic.values()).isEqualTo(trail.lines());
  }

  @Test
  void givenCommitWhoseMarkerWasNeverWritten_whenTheSameLeaderGoesOn_thenEachRecordIsThereOnce()
      throws IOException {
    trail.append(20);
    publishAll();
    trail.append(10);
    try (PublisherThread node = new PublisherThread(trail, sink())) {
      node.publisher().start(2);
      awaitAll(node);
      loseLastMarker();

      trail.append(1);
      awaitAll(node);
    }

    assertThat(topic.values()).isEqualTo(trail.lines());
  }

  @Test
  void givenOffsetsThatNobodySees_whenAppended_thenTheyDoNotMatter() throws Exception {
    trail.append(30);
    try (AuditSink sink = sink()) {
      sink.openAndFindTail();
      for (int i = 0; i < 30; i += 10) {
        topic.addMarker();
        sink.append(trail.exported(1).subList(i, i + 10));
      }
    }
    assertThat(topic.values()).isEqualTo(trail.lines());
  }

  /** Its first record is from a time that the brokers reach months later. */
  private static AuditTrail aheadOfTheBrokers() {
    Duration pause = Duration.ofDays(20_000);
    AuditTrail ahead =
        new AuditTrail(
            new InMemoryKeyValueStore(),
            "node-1",
            Feature.DENSE_AUDIT_ROWS.level() - 1,
            pause.toMillis());
    ahead.append(3);
    return ahead;
  }

  /** Leaves the topic as a broker does that restarts just before it writes that marker. */
  private void loseLastMarker() throws IOException {
    await().until(() -> !topic.hasOpenTransaction());
    BROKER.broker().kill();
    try (Stream<Path> files = Files.list(BROKER.broker().segments(topic.name()))) {
      Path last =
          files.filter(it -> it.toString().endsWith(".log")).max(Path::compareTo).orElseThrow();
      try (FileChannel segment = FileChannel.open(last, StandardOpenOption.WRITE)) {
        segment.truncate(segment.size() - MARKER_BYTES);
      }
    }
    BROKER.broker().start();
    assertThat(topic.hasOpenTransaction()).isTrue();
  }

  private void publishAll() {
    try (PublisherThread node = new PublisherThread(trail, sink())) {
      node.publisher().start(1);
      awaitAll(node);
    }
  }

  private void awaitAll(PublisherThread node) {
    await()
        .atMost(TIMEOUT)
        .until(() -> trail.published() == trail.head().sequence() || node.halted() != null);
    assertThat(node.halted()).isNull();
  }

  private KafkaAuditSink sink() {
    return new KafkaAuditSink(BROKER.settings(topic.name()), AuditTrail.CHAIN);
  }
}
