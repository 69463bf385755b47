// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.peer.v1.MemberProgress;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LeaderSuccessionTest {
  private static final PeerId SELF = new PeerId("self");

  @Test
  void givenVotersOfDifferentAge_whenChoosing_thenTheWarmestThatIsReady() {
    MemberProgress unready = up(900).toBuilder().setServing(false).build();

    assertThat(
            ask(Map.of("a", unready, "b", up(5), "c", up(40), "listener", up(900)))
                .warmest(voter -> true))
        .contains("c");
  }

  @Test
  void givenWarmVoters_whenChoosing_thenTheFirstEligibleByName() {
    LeaderSuccession voters = ask(Map.of("a", up(115), "b", up(200), "c", up(900)));

    assertThat(voters.warmest(voter -> true)).contains("a");
    assertThat(voters.warmest(voter -> !voter.equals("a"))).contains("b");
  }

  @Test
  void givenAnOlderBuild_whenChoosing_thenItSucceedsButDisplacesNoLeader() {
    LeaderSuccession voters = ask(Map.of("a", up(5), "b", MemberProgress.getDefaultInstance()));

    assertThat(voters.warmest(voter -> true)).contains("b");
    assertThat(voters.afterFailover(new PeerId("c"), voter -> true)).isEmpty();
  }

  @Test
  void givenAWarmVoter_whenAColdOneLeads_thenItGivesWayOnlyIfThePreviousLeaderIsGone() {
    LeaderSuccession voters = ask(Map.of("a", up(900)));

    assertThat(voters.afterFailover(new PeerId("b"), voter -> true)).contains("a");
    assertThat(voters.afterFailover(null, voter -> true)).contains("a");
    assertThat(voters.afterFailover(new PeerId("a"), voter -> true)).isEmpty();
  }

  @Test
  void givenNobodyResponds_whenChoosing_thenNobody() {
    assertThat(ask(Map.of()).warmest(voter -> true)).isEmpty();
  }

  private static MemberProgress up(int seconds) {
    return MemberProgress.newBuilder().setServing(true).setUptimeMs(seconds * 1_000L).build();
  }

  private static LeaderSuccession ask(Map<String, MemberProgress> responses) {
    List<Peer> members =
        Stream.of("a", "b", "c", "listener", "self")
            .map(name ->
                new Peer(
                    new PeerId(name), "127.0.0.1:7444", "127.0.0.1:7443", !name.equals("listener")))
            .toList();
    return LeaderSuccession.ask(
            (peer, method, request, timeout) -> respond(responses.get(peer.value())),
            new RaftStatus(SELF, SELF, 1, 1, 1, members))
        .join();
  }

  private static CompletableFuture<ByteString> respond(@Nullable MemberProgress progress) {
    return progress == null
        ? CompletableFuture.failedFuture(
            new PeerCallException(PeerCallException.Outcome.UNKNOWN, "down"))
        : CompletableFuture.completedFuture(progress.toByteString());
  }
}
