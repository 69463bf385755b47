// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A round takes a millisecond, and paced entries leave at an interval of 40. */
class BatchPacerTest {

  private static final Duration CPU_WAIT = Duration.ofMillis(20);
  private static final Duration PAUSE = Duration.ofNanos(500_000);
  private static final int FULL = 200;

  private final CommitFixture node = new CommitFixture(FULL, 4_000).warm();

  /** Sends so many requests in one call, again and again. */
  private void call(int requests) {
    node.commit.submit(
        IntStream.range(0, requests)
            .<PendingRequest>mapToObj(
                i ->
                    node.new Told(node.command(CommitFixture.CALLER, 10)) {
                      @Override
                      protected void completed(CommandOutcome how) {
                        if (i == 0) {
                          node.scheduler.after(PAUSE, () -> call(requests));
                        }
                      }
                    })
            .toList());
  }

  private void forward(String follower) {
    var unused =
        node.commit
            .accept(node.batchOf(follower, 10))
            .thenRun(() -> node.scheduler.after(PAUSE, () -> forward(follower)));
  }

  private BatchPacer pacerOfLeader(int followers) {
    return new BatchPacer(
        node.commit.cpuWait(), node.scheduler, node.scheduler, () -> followers, () -> {});
  }

  private void makeEntries(BatchPacer pacer, Duration cpuWait, int requestsEach) {
    for (int i = 0; i < 100; i++) {
      node.commit.cpuWait().timerFired(node.scheduler.nanos() - cpuWait.toNanos());
      pacer.left(2, requestsEach);
    }
  }

  private void leadCluster(int members) {
    node.log.members =
        IntStream.rangeClosed(1, members)
            .mapToObj(n -> new Peer(new PeerId("n" + n), "localhost:1", "localhost:2", n <= 3))
            .toList();
  }

  private int entriesInASecond(Duration cpuWait) {
    node.commit.cpuWait().setOfOthers(cpuWait);
    node.runFor(Duration.ofMillis(200));
    node.log.entries.clear();
    node.runFor(Duration.ofSeconds(1));
    return node.log.entries.size();
  }

  @Test
  void givenSeveralCallers_whenCpuIsShortAndThenNot_thenEntriesAreFewerOnlyMeanwhile() {
    IntStream.range(0, 10).forEach(caller -> call(1));

    assertThat(entriesInASecond(CPU_WAIT)).isEqualTo(25);
    assertThat(node.log.commandsOf(0)).hasSize(10);
    assertThat(entriesInASecond(CPU_WAIT.dividedBy(2))).isGreaterThan(500);
  }

  @Test
  void givenSeveralFollowers_whenCpuIsShort_thenEachEntryServesThemAll() {
    List.of("n2", "n3", "n4").forEach(this::forward);

    assertThat(entriesInASecond(CPU_WAIT)).isEqualTo(25);
    assertThat(node.log.commandsOf(0)).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"3, 20, 25", "4, 10, 25", "4, 25, 10", "6, 13, 10", "6, 50, 10"})
  void givenMoreMembers_whenFollowersAreShortOfCpu_thenTheLeaderMakesFewerEntries(
      int members, int waitMillis, int entries) {
    leadCluster(members);
    List.of("n2", "n3").forEach(this::forward);

    assertThat(entriesInASecond(Duration.ofMillis(waitMillis))).isEqualTo(entries);
    assertThat(node.commit.entryInterval().ofThisNode())
        .isEqualTo(Duration.ofSeconds(1).dividedBy(entries));
  }

  @ParameterizedTest
  @CsvSource({
    "2, 50, 10, 100",
    "5, 50, 10, 200",
    "5, 10, 10, 80",
    "5, 10, 500, 200",
    "2, 10, 500, 0"
  })
  void givenALeaderThatIsShortOfCpuItself_whenItHasMoreFollowersAndLoad_thenItsIntervalIsLonger(
      int followers, int waitMillis, int requests, int intervalMillis) {
    BatchPacer pacer = pacerOfLeader(followers);

    makeEntries(pacer, Duration.ofMillis(waitMillis), requests);

    assertThat(pacer.interval()).isCloseTo(Duration.ofMillis(intervalMillis), Duration.ofMillis(1));
  }

  @Test
  void givenAGrownInterval_whenTheLeaderNoLongerWaitsOrIsIdle_thenItEnds() {
    BatchPacer pacer = pacerOfLeader(5);

    makeEntries(pacer, CPU_WAIT, 500);
    makeEntries(pacer, Duration.ZERO, 500);
    assertThat(pacer.interval()).isZero();

    makeEntries(pacer, CPU_WAIT, 500);
    node.runFor(RecentEstimate.EXPIRY);
    assertThat(pacer.interval()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 64})
  void givenALoneCaller_whenCpuIsShort_thenItNeverWaits(int requestsPerCall) {
    leadCluster(6);
    call(requestsPerCall);

    assertThat(entriesInASecond(CPU_WAIT)).isGreaterThan(650);
  }

  @Test
  void givenManyFollowers_whenTheyHardlyWaitForACpu_thenEntriesAreNotPaced() {
    leadCluster(12);
    List.of("n2", "n3").forEach(this::forward);

    assertThat(entriesInASecond(Duration.ofMillis(7))).isGreaterThan(500);
  }

  @Test
  @Tag("slow")
  void givenMoreRequestsThanABatchTakes_whenCpuIsShort_thenFullBatchesDoNotWait() {
    IntStream.range(0, 3 * FULL).forEach(caller -> call(1));

    assertThat(entriesInASecond(CPU_WAIT)).isGreaterThan(500);
  }

  @Test
  void givenPacedEntries_whenNoneFollows_thenTheLastCommitIsAnnounced() {
    node.commit.cpuWait().setOfOthers(CPU_WAIT);
    for (int round = 0; round < 5; round++) {
      node.log.announcements = 0;
      var unused = node.commit.accept(node.batchOf("n2", 10));
      var unusedToo = node.commit.accept(node.batchOf("n3", 10));
      node.runFor(CPU_WAIT.multipliedBy(2).plusMillis(2));
    }
    assertThat(node.log.announcements).isZero();

    node.runFor(CPU_WAIT.multipliedBy(4));

    assertThat(node.log.announcements).isOne();
  }

  @Test
  void givenSlowResponses_whenCpuIsShort_thenBatchesAreLarger() {
    BatchSizeLimit usual = new BatchSizeLimit(1_024, () -> false, () -> 0);
    BatchSizeLimit waiting = new BatchSizeLimit(1_024, () -> false, CPU_WAIT::toNanos);

    assertThat(waiting.requests()).isEqualTo(2 * usual.requests());
  }

  @Test
  void givenAColdNode_whenTheLeaderPacesEntries_thenItsBatchesAreLarger() {
    CommitFixture cold = new CommitFixture(1_024, 4_000);
    cold.responder = response -> {};
    cold.commit.entryInterval().setOfLeader(Duration.ofMillis(80));

    cold.commit.submit(
        IntStream.range(0, FULL)
            .<PendingRequest>mapToObj(i -> cold.new Told(cold.command(CommitFixture.CALLER, 10)))
            .toList());
    cold.runFor(Duration.ofMillis(10));

    // 20 ms allow for 32 responses, and half of the interval adds twice as much.
    assertThat(cold.log.commandsOf(0)).hasSize(96);
  }
}
