// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.quorumkeep.node.audit.export.InMemoryAuditSink.Fault;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.runtime.time.ManualScheduler;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.testing.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

class AuditPublisherTest {
  private static final Duration LONG_ENOUGH = Duration.ofMinutes(2);
  private static final int BACKLOG_LIMIT = 6_000;
  private static final PublisherSettings SETTINGS =
      new PublisherSettings(
          10,
          1 << 20,
          Duration.ofMillis(20),
          Duration.ofSeconds(1),
          Duration.ofSeconds(1),
          100,
          Duration.ofMillis(100),
          Duration.ofSeconds(10),
          Duration.ofMinutes(10),
          BACKLOG_LIMIT);

  private final ManualScheduler scheduler = new ManualScheduler();
  private final AuditTrail trail = new AuditTrail();
  private final InMemoryTopic topic = new InMemoryTopic();
  private final InMemoryAuditSink sink = new InMemoryAuditSink(topic);
  private final List<Long> cursor = new ArrayList<>();
  private final List<CompletableFuture<Void>> stops = new ArrayList<>();
  private final Recorded recorded = new Recorded();
  private boolean reportsAreLost;

  /** Thousands of attempts fail here, and would fill the output with their stack traces. */
  @BeforeAll
  static void beQuiet() {
    logger().setLevel(Level.OFF);
  }

  @AfterAll
  static void speakAgain() {
    logger().setLevel(null);
  }

  /** SLF4J returns substitutes while another thread initializes it under this lock. */
  @SuppressWarnings("LockOnNonEnclosingClassLiteral")
  private static Logger logger() {
    synchronized (LoggerFactory.class) {
      return (Logger) LoggerFactory.getLogger(AuditPublisher.class);
    }
  }

  @Test
  void givenRecords_whenStarted_thenAllArePublishedInOrder() {
    trail.append(7);
    trail.append(30);
    AuditPublisher publisher = publisher(trail, sink);

    publisher.start(1);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.lines()).isEqualTo(trail.lines());
    assertThat(recorded.published).isEqualTo(37);
    assertThat(recorded.settled).isTrue();
  }

  @Test
  void givenUnconfirmedRecords_whenPublishing_thenTheyWaitForTheirConfirmation() {
    trail.append(7);
    trail.confirm(trail.head());
    trail.append(30);

    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);
    assertThat(topic.lines()).hasSize(7);

    trail.confirm(trail.head());
    scheduler.runFor(LONG_ENOUGH);
    assertThat(topic.lines()).isEqualTo(trail.lines());
  }

  @Test
  void givenChangedRowLargerThanABatch_whenPublishing_thenNoneOfItIsPublished() {
    AuditTrail changed = new AuditTrail(new InMemoryKeyValueStore(), "another-node");
    trail.append(30);
    changed.append(30);
    changed.confirm(trail.head());

    publisher(changed, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.lines()).isEmpty();
  }

  @Test
  void givenOnlySomeRecordsInMemory_whenTheSinkFails_thenEachIsPublishedOnceWithTheSameBytes() {
    trail.append(7);
    trail.recent.setEnabled(true);
    trail.append(25);
    trail.append(4);
    for (Fault fault : Fault.values()) {
      sink.plan(fault);
    }

    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.lines()).hasSize(36).isEqualTo(trail.lines());
  }

  @Test
  void givenUnconfirmedRecordsInMemory_whenPublishing_thenTheyWait() {
    trail.recent.setEnabled(true);
    trail.append(7);
    trail.confirm(trail.head());
    trail.append(30);

    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.lines()).hasSize(7);
  }

  @Test
  void givenNotStarted_whenWoken_thenNothingIsPublished() {
    trail.append(7);
    AuditPublisher publisher = publisher(trail, sink);

    publisher.wake();
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.lines()).isEmpty();
  }

  @Test
  void givenIdle_whenWoken_thenPublishesAtOnce() {
    AuditPublisher publisher = publisher(trail, sink);
    publisher.start(1);
    scheduler.runFor(Duration.ofMillis(100));
    trail.append(3);

    publisher.wake();
    scheduler.runFor(Duration.ZERO);

    assertThat(topic.lines()).hasSize(3);
  }

  @Test
  void givenIdle_whenNobodyWakesIt_thenFindsRecordsAllTheSame() {
    AuditPublisher publisher = publisher(trail, sink);
    publisher.start(1);
    scheduler.runFor(Duration.ofMillis(100));
    trail.append(3);

    scheduler.runFor(SETTINGS.poll());

    assertThat(topic.lines()).hasSize(3);
  }

  @Test
  void givenStopped_whenMoreIsWritten_thenStaysUntilStartedAgain() {
    trail.append(3);
    AuditPublisher publisher = publisher(trail, sink);
    publisher.start(1);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(publisher.stop()).isNotDone();
    scheduler.runFor(Duration.ZERO);
    trail.append(3);
    publisher.wake();
    scheduler.runFor(LONG_ENOUGH);
    assertThat(topic.lines()).hasSize(3);

    publisher.start(2);
    scheduler.runFor(LONG_ENOUGH);
    assertThat(topic.lines()).isEqualTo(trail.lines());
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void givenFault_whenItPasses_thenEveryRecordIsThereOnce(Fault fault) {
    trail.append(35);
    sink.plan(fault);
    sink.plan(fault);
    AuditPublisher publisher = publisher(trail, sink);

    publisher.start(1);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.lines()).isEqualTo(trail.lines());
    assertThat(recorded.failures).isEqualTo(2);
  }

  @Test
  void givenSinkDown_whenTried_thenWaitsLongerEachTimeUpToTheBound() {
    for (int i = 0; i < 20; i++) {
      sink.plan(Fault.FAIL_OPENING);
    }
    trail.append(1);
    publisher(trail, sink).start(1);

    scheduler.runFor(Duration.ofMinutes(10));

    List<Long> waits = recorded.waits();
    assertThat(waits).hasSize(19);
    for (int i = 0; i < waits.size(); i++) {
      long most = Math.min(10_000, 100L << i);
      assertThat(waits.get(i)).isBetween(most / 2, most);
    }
    assertThat(topic.lines()).hasSize(1);
  }

  @Test
  void givenPublished_whenAnIntervalPasses_thenCursorIsReportedOnce() {
    AuditPublisher publisher = publisher(trail, sink);
    publisher.start(1);
    for (int i = 0; i < 5; i++) {
      trail.append(2);
      publisher.wake();
      scheduler.runFor(Duration.ofMillis(100));
    }
    scheduler.runFor(LONG_ENOUGH);

    assertThat(cursor).containsExactly(10L);
  }

  @Test
  void givenManyPublished_whenTheStepIsReached_thenCursorIsReportedWithoutWaiting() {
    trail.append(250);

    publisher(trail, sink).start(1);
    scheduler.runFor(Duration.ofMillis(500));

    assertThat(cursor).containsExactly(100L, 200L);
  }

  @Test
  void givenReportThatIsLost_whenNothingIsWrittenAnyMore_thenItIsMadeAgain() {
    reportsAreLost = true;
    trail.append(3);
    publisher(trail, sink).start(1);
    scheduler.runFor(Duration.ofSeconds(2));

    reportsAreLost = false;
    scheduler.runFor(LONG_ENOUGH);

    assertThat(cursor).hasSizeBetween(2, 4).containsOnly(3L);
  }

  @Test
  void givenSinkThatHoldsAll_whenAnotherNodeStarts_thenItReportsThat() {
    reportsAreLost = true;
    trail.append(3);
    AuditPublisher old = publisher(trail, sink);
    old.start(1);
    scheduler.runFor(Duration.ofMillis(100));
    stop(old);
    scheduler.runFor(Duration.ZERO);
    cursor.clear();

    reportsAreLost = false;
    publisher(trail, new InMemoryAuditSink(topic)).start(2);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(cursor).containsExactly(3L);
  }

  @Test
  void givenTopicDeleted_whenStartedAgain_thenRebuiltByteForByte() {
    trail.append(25);
    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);
    List<String> before = topic.lines();
    topic.truncate(0);

    AuditTrail another = new AuditTrail();
    another.append(12);
    another.append(13);
    publisher(another, new InMemoryAuditSink(topic)).start(2);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.lines()).isEqualTo(before);
  }

  @Test
  void givenAllRecordsExpired_whenAnotherNodeStarts_thenGoesOnAfterThem() {
    trail.append(25);
    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);
    topic.expire();
    trail.append(5);

    publisher(trail, new InMemoryAuditSink(topic)).start(2);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.lines()).isEqualTo(trail.lines().subList(25, 30));
  }

  @Test
  void givenTopicMadeAnewWhileNothingIsWritten_whenAnHourPasses_thenFilledAgain() {
    trail.append(25);
    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);
    topic.replace();

    scheduler.runFor(Duration.ofMinutes(61));

    assertThat(topic.lines()).isEqualTo(trail.lines());
  }

  @Test
  void givenNewTopicThatHadOnlySomeRecordsYet_whenTheyExpired_thenFilledFromTheStart() {
    trail.append(25);
    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);
    topic.replace();
    topic.add(trail.exported(1).subList(0, 10));
    topic.expire();

    publisher(trail, new InMemoryAuditSink(topic)).start(2);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.lines()).isEqualTo(trail.lines());
  }

  @Test
  void givenAnotherHistory_whenStarted_thenAddsNothingUntilSomebodyActs() {
    trail.append(5);
    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);
    AuditTrail fork = new AuditTrail(new InMemoryKeyValueStore(), "node-of-another-past");
    fork.append(9);

    publisher(fork, new InMemoryAuditSink(topic)).start(2);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(recorded.halts).first().asString().contains("disagree", "record 5");
    assertThat(recorded.settled).isFalse();
    assertThat(topic.lines()).isEqualTo(trail.lines());

    topic.truncate(0);
    scheduler.runFor(SETTINGS.backOffMax().plusSeconds(1));

    assertThat(topic.lines()).isEqualTo(fork.lines());
    assertThat(recorded.settled).isTrue();
  }

  @Test
  void givenSinkAheadOfTheStore_whenTheStoreCatchesUp_thenGoesOn() {
    trail.append(5);
    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);
    AuditTrail late = new AuditTrail();
    late.append(3);

    publisher(late, new InMemoryAuditSink(topic)).start(2);
    scheduler.runFor(LONG_ENOUGH);
    assertThat(topic.lines()).hasSize(5);
    late.append(4);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.lines()).isEqualTo(late.lines());
  }

  @Test
  void givenSinkAheadOfTheStore_whenItStaysSo_thenHalts() {
    trail.append(5);
    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);

    publisher(new AuditTrail(), new InMemoryAuditSink(topic)).start(2);
    scheduler.runFor(Duration.ofMinutes(11));

    assertThat(recorded.halts).first().asString().contains("never wrote");
    assertThat(topic.lines()).hasSize(5);
  }

  @Test
  void givenOldRecordsGone_whenTheSinkNeedsThem_thenHalts() {
    trail.append(5);
    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);
    AuditTrail later = new AuditTrail();
    later.append(10);
    later.append(10);
    later.dropFirstRow();

    publisher(later, new InMemoryAuditSink(topic)).start(2);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(recorded.halts).first().asString().contains("are gone");
    assertThat(topic.lines()).hasSize(5);
  }

  @Test
  void givenOldRecordsGone_whenTheSinkIsAFile_thenANewOneBeginsAfterThem(@TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("audit.ndjson");
    AuditSink files =
        new FileAuditSink(
            file, directory.resolve("audit.position"), AuditTrail.CHAIN, FileRotationLimits.NONE);
    trail.append(5);
    AuditPublisher publisher = publisher(trail, files);
    publisher.start(1);
    scheduler.runFor(LONG_ENOUGH);
    stop(publisher);
    scheduler.runFor(Duration.ZERO);
    assertThat(publisher.readUpTo()).isEqualTo(Long.MAX_VALUE);
    trail.append(5);
    trail.append(5);
    trail.dropFirstRow();
    trail.dropFirstRow();

    publisher.start(3);
    assertThat(publisher.readUpTo()).isZero();
    scheduler.runFor(LONG_ENOUGH);

    assertThat(directory.resolve("audit.ndjson.until-5")).exists();
    assertThat(Files.readAllLines(file))
        .isEqualTo(trail.exported(11).stream().map(InMemoryTopic::text).toList());
    assertThat(publisher.readUpTo()).isEqualTo(15);
    assertThat(recorded.halts).isEmpty();
  }

  @Test
  void givenOldRecordsGone_whenTheSinkIsEmpty_thenBeginsWithTheOldest() {
    trail.append(10);
    trail.append(10);
    trail.dropFirstRow();

    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.records()).hasSize(10);
    assertThat(topic.records().get(0).record().sequence()).isEqualTo(11);
  }

  @ParameterizedTest
  @CsvSource({"20, 15", "12, 12", "0, 0"})
  void givenSinkThatKeepsTenRecords_whenItLacksMore_thenOldOnesThatAnotherSinkHadAreLeftOut(
      long published, int leftOut) {
    trail.append(25);
    trail.published(published);
    sink.limit(10);

    publisher(trail, sink).start(1);
    scheduler.runFor(LONG_ENOUGH);

    assertThat(topic.lines()).isEqualTo(trail.lines().subList(leftOut, 25));
  }

  @Sweep(16)
  void givenTwoNodesThatBothBelieveToLead_whenAnythingFails_thenStillExactlyOnce(long seed) {
    Random random = new Random(seed);
    AuditTrail other = new AuditTrail();
    InMemoryAuditSink otherSink = new InMemoryAuditSink(topic);
    AuditPublisher one = publisher(trail, sink);
    AuditPublisher two = publisher(other, otherSink);

    for (int round = 0; round < 300; round++) {
      grow(random, trail, other);
      AuditPublisher publisher = random.nextBoolean() ? one : two;
      switch (random.nextInt(8)) {
        case 0, 1 -> publisher.start(round);
        case 2 -> stop(publisher);
        case 3, 4 -> publisher.wake();
        case 5 -> {
          if (random.nextInt(4) == 0) {
            topic.truncate(random.nextInt(topic.records().size() + 1));
            stop(one);
            stop(two);
          }
        }
        default -> {
          Fault[] faults = Fault.values();
          (random.nextBoolean() ? sink : otherSink).plan(faults[random.nextInt(faults.length)]);
        }
      }
      scheduler.runFor(Duration.ofMillis(random.nextInt(400)));
      assertThat(ExportedRecord.advance(ChainHead.start(), topic.records()).sequence())
          .as("seed %s, round %s: dense from 1 on", seed, round)
          .isEqualTo(topic.records().size());
    }
    stop(two);
    scheduler.runFor(Duration.ZERO);
    one.start(1_000);
    scheduler.runFor(Duration.ofMinutes(10));

    assertThat(topic.lines()).as("seed %s", seed).isEqualTo(trail.lines());
    assertThat(recorded.halts).isEmpty();
    assertThat(stops).allMatch(CompletableFuture::isDone);
  }

  @Test
  void givenABusyCluster_whenBackfilling_thenItIsPacedAndCatchesUp() {
    startBackfill(3_000);

    load(BackfillPacer.RAMP_UP);
    assertThat(topic.lines().size()).isBetween(500, 1_200);

    load(BackfillPacer.SPREAD);
    assertThat(topic.lines()).isEqualTo(trail.lines());
  }

  @Test
  void givenAnIdleCluster_whenBackfilling_thenItRunsAtFullSpeed() {
    startBackfill(3_000);

    scheduler.runFor(Duration.ofSeconds(1));

    assertThat(topic.lines()).isEqualTo(trail.lines());
  }

  @Test
  @Tag("slow")
  void givenABacklogOfHalfTheLimit_whenBackfilling_thenItRunsAtFullSpeed() {
    startBackfill(3_000);

    trail.append(BACKLOG_LIMIT / 2);
    load(Duration.ofMillis(100));

    assertThat(trail.head().sequence() - topic.lines().size()).isLessThan(BACKLOG_LIMIT / 2);
  }

  /** The sink has one record, and another node has published all. */
  private void startBackfill(int records) {
    AuditPublisher publisher = publisher(trail, sink);
    trail.append(1);
    publisher.start(1);
    scheduler.runFor(Duration.ofSeconds(1));
    stop(publisher);
    scheduler.runFor(Duration.ofSeconds(1));
    for (int i = 1; i < records; i++) {
      trail.append(1);
    }
    trail.published(records);
    publisher.start(2);
  }

  private void load(Duration duration) {
    for (long i = duration.dividedBy(SETTINGS.pause()); i > 0; i--) {
      trail.append(1);
      scheduler.runFor(SETTINGS.pause());
    }
  }

  private void stop(AuditPublisher publisher) {
    stops.add(publisher.stop());
  }

  /** Both nodes apply the same entries, one of them later. */
  private static void grow(Random random, AuditTrail one, AuditTrail two) {
    int records = random.nextInt(30);
    if (records > 0) {
      one.append(records);
    }
    while (two.head().sequence() < one.head().sequence() && random.nextInt(4) != 0) {
      long behind = one.head().sequence() - two.head().sequence();
      two.append(1 + random.nextInt((int) behind));
    }
  }

  private AuditPublisher publisher(AuditTrail from, AuditSink to) {
    return new AuditPublisher(
        from.source(),
        to,
        new AuditPublisher.Drive(scheduler, scheduler::after, new Random(1), SETTINGS),
        sequence -> {
          cursor.add(sequence);
          if (!reportsAreLost) {
            from.published(sequence);
          }
        },
        recorded);
  }

  /** Remembers what it was told. */
  private final class Recorded implements PublisherListener {
    private final List<RuntimeException> halts = new ArrayList<>();
    private final List<Long> failedAtMs = new ArrayList<>();
    private long published;
    private boolean settled;
    private int failures;

    @Override
    public void published(int records, long sequence) {
      published += records;
    }

    @Override
    public void failed(SinkException failure, int attempt) {
      settled = false;
      failures++;
      failedAtMs.add(scheduler.now().toEpochMilli());
    }

    @Override
    public void halted(RuntimeException cause) {
      settled = false;
      halts.add(cause);
    }

    @Override
    public void settled() {
      settled = true;
    }

    List<Long> waits() {
      List<Long> waits = new ArrayList<>();
      for (int i = 1; i < failedAtMs.size(); i++) {
        waits.add(failedAtMs.get(i) - failedAtMs.get(i - 1));
      }
      return waits;
    }
  }
}
