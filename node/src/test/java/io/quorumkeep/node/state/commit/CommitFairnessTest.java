// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.state.commit.CommitFixture.Told;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A caller who asks for more than all others together must not be in their way. */
class CommitFairnessTest {
  private static final Principal GREEDY = new Principal("spiffe://test/greedy");
  private static final Principal MODEST = new Principal("spiffe://test/modest");
  private static final int ROOM = 10_000;

  private final CommitFixture node = new CommitFixture(100, ROOM).warm();

  @Test
  void givenCallerWhoTakesAllItGets_whenAnotherComes_thenItFindsRoom() {
    node.log.applies = false;
    node.submit(GREEDY, 10, 2 * ROOM);
    int greedy = node.commit.held();

    List<Told> modest = node.submit(MODEST, 10, ROOM / 5);

    assertThat(greedy).isEqualTo(ROOM / 2);
    assertThat(modest).allMatch(told -> told.failure == null);
  }

  @Test
  void givenCallerWhoseLargeRequestsTakeAllTheyGet_whenAnotherComes_thenItFindsRoom() {
    node.log.applies = false;
    node.submit(GREEDY, 200_000, 200);

    List<Told> modest = node.submit(MODEST, 200_000, 10);

    assertThat(modest).allMatch(told -> told.failure == null);
  }

  @Test
  @Tag("slow")
  void givenManyGreedyCallers_whenTheyHaveBeenAtItForAWhile_thenEachHasItsShare() {
    int greedy = 50;
    for (int round = 0; round < 40; round++) {
      for (int i = 0; i < greedy; i++) {
        node.submit(new Principal("spiffe://test/greedy/" + i), 10, ROOM / greedy);
      }
      node.runFor(Duration.ofMillis(10));
    }

    List<Told> modest = node.submit(MODEST, 10, 50);

    assertThat(modest).allMatch(told -> told.failure == null);
  }

  @Test
  void givenLongQueueOfOneCaller_whenAnotherComes_thenItIsInTheNextBatch() {
    node.submit(GREEDY, 10, ROOM / 2);
    node.runFor(Duration.ofMillis(2));

    List<Told> modest = node.submit(MODEST, 10, 40);
    node.runFor(Duration.ofMillis(3));

    assertThat(modest).allMatch(told -> told.outcome != null);
  }

  @Test
  void givenLargeRequestsOfOneCaller_whenAnotherAsksForLittle_thenItGetsMostTurns() {
    List<Told> all = new ArrayList<>(node.submit(GREEDY, 18_000, 400));
    all.addAll(node.submit(MODEST, 10, 90));

    node.runFor(Duration.ofMillis(1));

    long modest =
        node.log.commandsOf(0).stream()
            .filter(command -> command.origin().principal().equals(MODEST))
            .count();
    assertThat(modest).isEqualTo(90);
    node.runFor(Duration.ofSeconds(1));
    assertThat(all).allMatch(told -> told.outcome != null);
  }

  @Test
  void givenCallers_whenAllWereAnswered_thenNothingIsKeptOfThem() {
    FairQuota quota = new FairQuota(ROOM, ROOM);
    Told told = node.new Told(node.command(MODEST, 10));
    Told other = node.new Told(node.command(GREEDY, 10));

    boolean entered = told.enter(quota) && other.enter(quota);
    int callers = quota.callers();
    told.leave();
    other.leave();

    assertThat(entered).isTrue();
    assertThat(callers).isEqualTo(2);
    assertThat(quota.callers()).isZero();
    assertThat(quota.requests()).isZero();
  }
}
