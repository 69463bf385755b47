// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.cluster.healing.HealDecision.Action;
import io.quorumkeep.node.cluster.healing.ReplicaFault.Kind;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.peer.v1.FaultResponse;
import io.quorumkeep.raft.PeerId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealDecisionTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final FaultResponse SOUND = view("abc", "");

  private Kind kind = Kind.DAMAGED;
  private List<Instant> heals = List.of();

  @ParameterizedTest
  @CsvSource({
    "a,'',0,WAIT",
    "ab,'',1,WAIT",
    "abc,'',1,WAIT",
    "abc,'',2,HEAL",
    "abcd,'',2,WAIT",
    "abcde,'',2,WAIT",
    "abcde,'',3,HEAL",
    "b,a,1,HEAL",
    "abd,c,2,WAIT",
    "bcd,'',3,WAIT"
  })
  void givenSoundPeers_whenDecided_thenAMemberNeedsAMajorityOfVotersWithoutItself(
      String voters, String listeners, int responding, Action expected) {
    FaultResponse[] peers = new FaultResponse[responding];
    Arrays.fill(peers, view(voters, listeners));

    assertThat(decide(peers).action()).isEqualTo(expected);
  }

  @Test
  void givenPeerThatCannotReplaceThisNode_whenDecided_thenItWaitsAndSaysWhy() {
    assertWaits(SOUND.toBuilder().setUpToDate(false), "last copy");
    assertWaits(SOUND.toBuilder().setHasSecrets(false), "epoch secret");
    assertWaits(SOUND.toBuilder().setClusterId("other"), "another cluster");
    assertWaits(view("abcd", "").toBuilder(), "last copy");
  }

  @Test
  void givenEntriesThatTheOthersLost_whenDecided_thenTheDataIsPreserved() {
    assertThat(decide(SOUND, SOUND.toBuilder().setLacksEntry(true).build()).action())
        .isEqualTo(Action.PRESERVE);
    kind = Kind.HOLDS_LOST_ENTRIES;
    assertThat(decide(SOUND, SOUND).action()).isEqualTo(Action.PRESERVE);
  }

  @Test
  void givenEarlierHeals_whenDecided_thenOnlyOtherFaultsOfTheLastDayCount() {
    heals = List.of(NOW.minus(Duration.ofHours(25)), NOW.minusSeconds(1), NOW);
    assertThat(decide(SOUND, SOUND).heals()).isTrue();
    heals = List.of(NOW.minus(Duration.ofHours(23)), NOW.minusSeconds(1));
    assertWaits(SOUND.toBuilder(), "store.maxHealsPerDay");
  }

  @Test
  void givenFailedApply_whenTheMajorityGotPastIt_thenItHeals() {
    assertThat(ReplicaFault.of(new IOException("EIO"), NOW)).isNull();
    Throwable failure = new IllegalStateException(new CorruptLogException("created twice"));
    kind = Objects.requireNonNull(ReplicaFault.of(failure, NOW)).kind();

    assertThat(decide().heals()).isFalse();
    assertThat(decide(SOUND, SOUND).heals()).isTrue();
  }

  private void assertWaits(FaultResponse.Builder second, String reason) {
    HealDecision decision = decide(SOUND, second.build());
    assertThat(decision.action()).isEqualTo(Action.WAIT);
    assertThat(decision.reason()).contains(reason);
  }

  /** Node a decides by the responses of b, c and so on. */
  private HealDecision decide(FaultResponse... peers) {
    Map<PeerId, FaultResponse> responses = new LinkedHashMap<>();
    for (int i = 0; i < peers.length; i++) {
      responses.put(new PeerId(Character.toString('b' + i)), peers[i]);
    }
    ReplicaFault fault = new ReplicaFault(kind, NOW, "");
    return HealDecision.of(
        new HealDecision.Local(new PeerId("a"), fault, "id", heals, 2), responses);
  }

  private static FaultResponse view(String voters, String listeners) {
    var view = FaultResponse.newBuilder().setClusterId("id").setUpToDate(true).setHasSecrets(true);
    (voters + listeners)
        .chars()
        .mapToObj(Character::toString)
        .forEach(name -> view.addMembersBuilder().setNode(name).setVoter(voters.contains(name)));
    return view.build();
  }
}
