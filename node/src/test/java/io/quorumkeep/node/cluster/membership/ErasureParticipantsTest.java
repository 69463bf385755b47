// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.domain.erasure.ErasureEvent;
import io.quorumkeep.node.domain.erasure.ErasureEvolution;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.member.Contact;
import io.quorumkeep.node.domain.member.LeaderView;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.domain.member.RaftPeerSlot;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ErasureParticipantsTest {
  private static final long GRACE = ErasureParticipants.GRACE_PERIOD.toNanos();
  private static final List<RaftPeerSlot> SLOTS =
      List.of(
          new RaftPeerSlot("leader", "", "", true),
          new RaftPeerSlot("voter", "", "", true),
          new RaftPeerSlot("listener", "", "", false));
  private static final List<String> ALL = List.of("leader", "voter", "listener");

  private final ErasureParticipants participants = new ErasureParticipants();

  @Test
  void givenUnreachableListener_whenTheGracePeriodPassesWithoutContact_thenItIsSkipped() {
    assertThat(next(ALL, 0, "leader")).isNull();
    assertThat(next(ALL, 1, "leader", "listener")).isNull();
    assertThat(next(ALL, GRACE, "leader")).isNull();
    assertThat(next(ALL, 2 * GRACE, "leader"))
        .isEqualTo(new ErasureCommand.SkipListener(2, "listener"));
  }

  @Test
  void givenUnreachableVoter_whenTimePasses_thenItIsNeverSkipped() {
    assertThat(next(ALL, 0, "leader", "listener")).isNull();
    assertThat(next(ALL, 100 * GRACE, "leader", "listener")).isNull();
  }

  @Test
  void givenMemberOutsideTheErasure_whenItResponds_thenItJoins() {
    assertThat(next(ALL.subList(0, 2), 0, "leader")).isNull();
    assertThat(next(ALL.subList(0, 2), 1, "leader", "listener"))
        .isEqualTo(new ErasureCommand.JoinErasure(2, "listener"));
  }

  private @Nullable ErasureCommand next(List<String> takingPart, long nanos, String... present) {
    Membership membership = Membership.EMPTY;
    for (String name : ALL) {
      membership = membership.enter(name, new Contact(name, "", ""), true, 1).after();
    }
    ErasureEvent started = new ErasureEvent.Started(Instant.EPOCH, 2, "", "", takingPart);
    ErasureState state =
        ErasureEvolution.evolve(ErasureState.start(), started, (key, version, escrow) -> null);
    LeaderView view =
        new LeaderView("leader", SLOTS, new TreeSet<>(List.of(present)), new TreeSet<>());
    return participants.next(state.run(), membership, view, nanos);
  }
}
