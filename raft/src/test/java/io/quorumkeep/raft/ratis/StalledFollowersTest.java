// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.ratis.ScriptedNetwork.Route;
import io.quorumkeep.raft.ratis.transport.StalledFollowers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StalledFollowersTest {
  private static final RaftPeerId FOLLOWER = RaftPeerId.valueOf("n2");

  private final StalledFollowers stalled = new StalledFollowers(10);

  @Test
  void givenNoProgress_whenTimePasses_thenTheTimeoutDoublesUpToItsLimit() {
    assertThat(LongStream.rangeClosed(0, 500).filter(now -> isStalled(7, now)))
        .containsExactly(11L, 32L, 73L, 154L, 315L, 476L);
  }

  @Test
  void givenFollowerThatIsSlowButAdvances_whenTimePasses_thenItIsNeverStalled() {
    assertThat(LongStream.rangeClosed(0, 500).filter(now -> isStalled(now / 10, now))).isEmpty();
  }

  @Test
  void givenFollowerThatWasNotBehindMeanwhile_whenItIsAgain_thenItsTimeoutStartsOver() {
    assertThat(isStalled(7, 0)).isFalse();
    assertThat(stalled.poll(Map.of(), 5)).isEmpty();

    assertThat(isStalled(7, 100)).isFalse();
    assertThat(isStalled(7, 111)).isTrue();
  }

  private boolean isStalled(long matchIndex, long now) {
    return stalled.poll(Map.of(FOLLOWER, matchIndex), now).contains(FOLLOWER);
  }

  @Test
  @Tag("slow")
  void givenConnectionForEntriesIsDead_whenHeartbeatsStillPass_thenTheLeaderCommitsAgain(
      @TempDir Path directory) {
    List<String> all = List.of("n1", "n2", "n3");
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(all);
      cluster.lead("n1");
      cluster.settle(all);
      cluster.network().isolate("n2");
      AtomicBoolean isCut = new AtomicBoolean();
      cluster.network().apply(cuttingOneStreamTo("n3", isCut));

      cluster.write(List.of("n1", "n3"));

      assertThat(isCut).isTrue();
      cluster.network().mend("n2");
      cluster.assertSafe(all);
    }
  }

  /** A stream that has lost one message delivers no later one. */
  private static ScriptedNetwork.Rule cuttingOneStreamTo(String node, AtomicBoolean isCut) {
    return new ScriptedNetwork.Rule() {
      @Override
      public @Nullable Object request(Route route, Object message) {
        boolean hasEntries =
            message instanceof AppendEntriesRequestProto append && append.getEntriesCount() > 0;
        return hasEntries && route.callee().equals(node) && !isCut.getAndSet(true) ? null : message;
      }
    };
  }
}
