// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.runtime.time.ManualScheduler;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberReportsTest {

  private final ManualScheduler time = new ManualScheduler();
  private final MemberReports reports = new MemberReports(() -> true, () -> Duration.ZERO, time);

  /** Each word is a member: "up", "sealed", or "old" for an older build. */
  private void hear(String members) {
    String[] words = members.split(" ", -1);
    for (int i = 0; i < words.length; i++) {
      PeerId member = new PeerId("n" + i);
      PeerChannel wire =
          (peer, method, body, timeout) -> {
            reports.receive(member, body);
            return CompletableFuture.completedFuture(ByteString.EMPTY);
          };
      String word = words[i];
      PeerChannel channel =
          word.equals("old")
              ? wire
              : new MemberReports(() -> word.equals("up"), () -> Duration.ofMillis(72), time)
                  .piggybackOn(wire);
      channel
          .call(new PeerId("self"), ClockSkewMonitor.METHOD, ByteString.EMPTY, Duration.ZERO)
          .join();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SINGLE_CALLS, true, up up up up, true",
    "SINGLE_CALLS, false, up up up up, false",
    "SINGLE_CALLS, true, up up up, false",
    "SINGLE_CALLS, true, up up up sealed sealed, false",
    "SINGLE_CALLS, true, up up up old old, false",
    "BATCH_CALLS, true, up up, true",
    "BATCH_CALLS, true, up sealed, false"
  })
  void givenMembers_whenJudged_thenOnlyALeaderWithEnoughReadyOthersIsOffloaded(
      Offload callers, boolean isLeader, String members, boolean isOffloaded) {
    hear(members);

    assertThat(!reports.whyOffloaded(isLeader, callers).isEmpty()).isEqualTo(isOffloaded);
  }

  @Test
  void givenMembersThatFallSilent_whenTheirReportsExpire_thenTheLeaderServesAgain() {
    hear("up up up up");
    assertThat(reports.batchIntervalOf(new PeerId("n0"))).hasMillis(72);

    time.runFor(MemberReports.EXPIRY);

    assertThat(reports.batchIntervalOf(new PeerId("n0"))).isZero();
    assertThat(reports.whyOffloaded(true, Offload.BATCH_CALLS)).isEmpty();
  }

  @Test
  void givenReadyMembers_whenOneIsSealed_thenTheLeaderServesAgainAtOnce() {
    hear("up up");

    hear("up sealed");

    assertThat(reports.whyOffloaded(true, Offload.BATCH_CALLS)).isEmpty();
  }
}
