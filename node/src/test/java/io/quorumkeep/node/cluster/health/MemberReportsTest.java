// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.cluster.health.MemberReports.Report;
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
  private final MemberReports reports =
      new MemberReports(() -> new Report(true, Duration.ZERO, Duration.ZERO), time);

  /**
   * Each word is a member: its CPU wait in milliseconds, "sealed", "pacing", or "old" for an older
   * build.
   */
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
          word.equals("old") ? wire : new MemberReports(() -> report(word), time).piggybackOn(wire);
      channel
          .call(new PeerId("self"), ClockSkewMonitor.METHOD, ByteString.EMPTY, Duration.ZERO)
          .join();
    }
  }

  private static Report report(String word) {
    return switch (word) {
      case "sealed" -> new Report(false, Duration.ofMillis(50), Duration.ZERO);
      case "pacing" -> new Report(true, Duration.ofMillis(20), Duration.ofMillis(100));
      default -> new Report(true, Duration.ofMillis(Long.parseLong(word)), Duration.ZERO);
    };
  }

  @ParameterizedTest
  @CsvSource({
    "SINGLE_CALLS, true, 0 0 0 0, true",
    "SINGLE_CALLS, false, 0 0 0 0, false",
    "SINGLE_CALLS, true, 0 0 0, false",
    "SINGLE_CALLS, true, 0 0 0 sealed sealed, false",
    "SINGLE_CALLS, true, 0 0 0 old old, false",
    "BATCH_CALLS, true, 0 0, true",
    "BATCH_CALLS, true, 0 sealed, false"
  })
  void givenMembers_whenJudged_thenOnlyALeaderWithEnoughReadyOthersIsOffloaded(
      Offload callers, boolean isLeader, String members, boolean isOffloaded) {
    hear(members);

    assertThat(!reports.whyOffloaded(isLeader, callers).isEmpty()).isEqualTo(isOffloaded);
  }

  @ParameterizedTest
  @CsvSource({"40, 0", "40 1, 1", "40 30, 30", "40 0 30 0 20, 20", "40 sealed sealed, 0"})
  void givenTheirWaits_whenAsked_thenAMinorityDoesNotSlowTheCluster(String members, long millis) {
    hear(members);

    assertThat(reports.cpuWaitOfMost()).isEqualTo(Duration.ofMillis(millis));
  }

  @Test
  void givenMembersThatFallSilent_whenTheirReportsExpire_thenTheLeaderServesAgain() {
    hear("30 30 30 30");

    time.runFor(MemberReports.EXPIRY);

    assertThat(reports.whyOffloaded(true, Offload.BATCH_CALLS)).isEmpty();
    assertThat(reports.cpuWaitOfMost()).isZero();
  }

  @Test
  void givenAPacingLeader_whenItFallsSilent_thenItsIntervalIsForgotten() {
    hear("0 pacing old 30");
    assertThat(reports.entryInterval()).isEqualTo(Duration.ofMillis(100));

    time.runFor(MemberReports.EXPIRY);

    assertThat(reports.entryInterval()).isZero();
  }
}
