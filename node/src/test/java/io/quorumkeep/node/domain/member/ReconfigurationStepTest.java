// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReconfigurationStepTest {
  private static final int MANY_STEPS = 60;

  private final Set<String> down = new TreeSet<>();
  private final List<RaftPeerSlot> seats = new ArrayList<>(List.of(seat("n1", true)));
  private Membership membership = Membership.EMPTY;
  private String leader = "n1";
  private long sequence;

  @Test
  void givenOneMember_whenOthersComeIn_thenOddNumbersVote() {
    start("n1", "n2", "n3", "n4", "n5");
    invite("n2", "");
    settle();
    assertThat(voters()).containsExactly("n1");
    invite("n3", "");
    settle();
    assertThat(voters()).containsExactly("n1", "n2", "n3");
    invite("n4", "");
    settle();
    assertThat(voters()).containsExactly("n1", "n2", "n3");
    invite("n5", "");
    settle();
    assertThat(voters()).containsExactly("n1", "n2", "n3", "n4", "n5");
  }

  @Test
  void givenInitialVoterThatNeverEntered_whenTwoComeIn_thenFiveVote() {
    seats.addAll(List.of(seat("n2", true), seat("n3", true)));
    start("n1", "n2");
    down.add("n3");

    invite("n4", "");
    invite("n5", "");
    settle();

    assertThat(voters()).hasSize(5);
  }

  @Test
  void givenDeadMember_whenReplaced_thenItLeavesAfterTheNewOneVotes() {
    three();
    down.add("n2");

    invite("n4", "n2");
    settle();

    assertThat(voters()).containsExactly("n1", "n3", "n4");
    assertThat(membership.members()).doesNotContainKey("n2");
    assertThat(membership.enter("n2", contact("n2"), false, 0).rejection())
        .extracting(Rejection::reason)
        .isEqualTo(RejectionReason.MEMBER_REMOVED);
  }

  @Test
  void givenNodeThatWasReplaced_whenItComesInAnew_thenItStays() {
    three();
    invite("n4", "n2");
    settle();

    accept(membership.invite("n2", false, "n3", names()));
    accept(membership.enter("n2", new Contact("new disk", "n2:1", "n2:2"), false, ++sequence));
    settle();

    assertThat(voters()).containsExactly("n1", "n2", "n4");
  }

  @Test
  void givenFourMembers_whenAVoterIsToLeave_thenTheFourthVotesFirst() {
    three();
    start("n4");
    invite("n4", "");
    settle();
    assertThat(voters()).containsExactly("n1", "n2", "n3");

    accept(membership.dismiss("n3", names()));

    assertThat(next())
        .isInstanceOfSatisfying(
            ReconfigurationStep.Reconfigure.class,
            change -> assertThat(change.seats()).hasSize(4).allMatch(RaftPeerSlot::votes));
    settle();
    assertThat(voters()).containsExactly("n1", "n2", "n4");
  }

  @Test
  void givenLeader_whenItIsToLeave_thenAnotherLeadsFirst() {
    three();

    accept(membership.dismiss("n1", names()));
    settle();

    assertThat(leader).isNotEqualTo("n1");
    assertThat(names()).containsExactly("n2", "n3");
  }

  @Test
  void givenTwoOfThreeDown_whenOneIsToLeave_thenNothingChanges() {
    three();
    down.addAll(List.of("n2", "n3"));

    accept(membership.dismiss("n2", names()));

    assertThat(next()).isInstanceOf(ReconfigurationStep.Wait.class);
  }

  @Test
  void givenNodeThatNeverComes_whenAnotherIsToLeave_thenThatGoesOn() {
    three();
    start("n4");
    invite("n4", "");
    down.add("n4");

    accept(membership.dismiss("n3", names()));
    settle();

    assertThat(names()).containsExactly("n1", "n2");
  }

  @Test
  void givenLastVoter_whenItIsToLeave_thenRefused() {
    start("n1");

    assertThat(refusal(membership.dismiss("n1", names()))).isEqualTo(RejectionReason.LAST_MEMBER);
  }

  @Test
  void givenStrangerOrKnownName_whenItIsToComeIn_thenRefused() {
    three();

    assertThat(refusal(membership.enter("n9", contact("n9"), false, 0)))
        .isEqualTo(RejectionReason.MEMBER_NOT_INVITED);
    assertThat(refusal(membership.invite("n2", false, "", names())))
        .isEqualTo(RejectionReason.MEMBER_EXISTS);
    assertThat(refusal(membership.invite("n4", false, "n8", names())))
        .isEqualTo(RejectionReason.MEMBER_NOT_FOUND);
  }

  @Test
  void givenMemberWithAnotherAddress_whenItSaysSo_thenTheConfigurationFollows() {
    three();

    accept(membership.enter("n2", new Contact("disk of n2", "new:1", "new:2"), true, ++sequence));
    settle();

    assertThat(seats).contains(new RaftPeerSlot("n2", "new:1", "new:2", true));
  }

  @Test
  void givenSeriesOfNodes_whenScaled_thenTheHighestComeAndGo() {
    start("n1", "n2", "n3");
    scale(3);
    assertThat(names()).containsExactly("n-0", "n-1", "n-2", "n1");
    scale(5);
    assertThat(names()).containsExactly("n-0", "n-1", "n-2", "n-3", "n-4", "n1");
    scale(3);
    assertThat(names()).containsExactly("n-0", "n-1", "n-2", "n1");
    scale(0);
    assertThat(names()).containsExactly("n-0", "n-1", "n-2", "n1");
  }

  @Test
  void givenSeriesOfListeners_whenScaledToNone_thenTheyComeWithoutAVoteAndAllLeave() {
    three();
    follow(new ScaleTarget("n-listener", true, 2), true);
    assertThat(names()).containsExactly("n-listener-0", "n-listener-1", "n1", "n2", "n3");
    assertThat(voters()).containsExactly("n1", "n2", "n3");
    follow(new ScaleTarget("n-listener", true, -1), true);
    assertThat(names()).hasSize(5);
    follow(new ScaleTarget("n-listener", true, 0), true);
    assertThat(names()).containsExactly("n1", "n2", "n3");
  }

  @Test
  void givenPodsThatNeverStart_whenScaledBack_thenTheyAreNoLongerInvited() {
    three();
    follow(new ScaleTarget("n", false, 2), false);
    assertThat(membership.members()).containsKeys("n-0", "n-1");

    follow(new ScaleTarget("n", false, 1), false);

    assertThat(membership.members()).containsKey("n-0").doesNotContainKey("n-1");
  }

  @Test
  void givenMemberThatLeaves_whenItsPodComesBackWithANewDisk_thenThatDiskCanComeInLater() {
    three();
    Contact fresh = new Contact("new disk", "n3:1", "n3:2");
    accept(membership.dismiss("n3", names()));

    assertThat(refusal(membership.enter("n3", fresh, true, ++sequence)))
        .isEqualTo(RejectionReason.MEMBER_NOT_INVITED);
    settle();
    accept(membership.invite("n3", false, "", names()));
    accept(membership.enter("n3", fresh, false, ++sequence));
    settle();

    assertThat(voters()).containsExactly("n1", "n2", "n3");
  }

  private void scale(int replicas) {
    follow(new ScaleTarget("n", false, replicas), true);
  }

  /** Does what the scale asks for; the nodes that it invites start or not. */
  private void follow(ScaleTarget scale, boolean theyStart) {
    for (int i = 0; i < MANY_STEPS; i++) {
      ReconfigurationStep next = scale.next(membership, names());
      if (next instanceof ReconfigurationStep.Invite invite) {
        accept(membership.invite(invite.name(), invite.listener(), "", names()));
        if (theyStart) {
          Contact fresh = new Contact("disk " + sequence, invite.name() + ":1", "");
          accept(membership.enter(invite.name(), fresh, false, ++sequence));
        }
      } else if (next instanceof ReconfigurationStep.Settle settle) {
        accept(membership.settle(settle.member(), settle.reached(), ++sequence));
      } else {
        return;
      }
      settle();
    }
    throw new AssertionError("it never ends: " + scale);
  }

  @Test
  void givenRandomWishesAndFailures_whenFollowed_thenAMajorityStaysAndAllWishesAreMet() {
    long seed = Seeds.first();
    Random random = new Random(seed);
    three();
    for (int i = 4; i < 40; i++) {
      String name = "n" + i;
      start(name);
      String leaving = names().get(random.nextInt(names().size()));
      boolean replaces = random.nextBoolean();
      invite(name, replaces ? leaving : "");
      if (!replaces && names().size() > 5) {
        accept(membership.dismiss(leaving, names()));
      }
      settle();
      assertThat(voters()).as("seed %d after %s", seed, name).hasSizeGreaterThanOrEqualTo(2);
      assertThat(membership.members().values())
          .as("seed %d after %s", seed, name)
          .allMatch(member -> member.state() == MemberState.ACTIVE);
    }
  }

  private void three() {
    start("n1", "n2", "n3");
    invite("n2", "");
    invite("n3", "");
    settle();
  }

  private void start(String... names) {
    for (String name : names) {
      if (names().contains(name)) {
        accept(membership.enter(name, contact(name), true, ++sequence));
      }
    }
  }

  private void invite(String name, String replaces) {
    accept(membership.invite(name, false, replaces, names()));
    accept(membership.enter(name, contact(name), false, ++sequence));
  }

  /** Does what is next until there is nothing to do. */
  private void settle() {
    for (int i = 0; i < MANY_STEPS; i++) {
      ReconfigurationStep step = next();
      if (step instanceof ReconfigurationStep.Reconfigure change) {
        assertThat(Math.abs(change.seats().size() - seats.size())).isLessThanOrEqualTo(1);
        seats.clear();
        seats.addAll(change.seats());
      } else if (step instanceof ReconfigurationStep.Settle settled) {
        accept(membership.settle(settled.member(), settled.reached(), ++sequence));
      } else if (step instanceof ReconfigurationStep.HandOver) {
        leader = voters().stream().filter(name -> !name.equals(leader)).findFirst().orElseThrow();
      } else {
        return;
      }
    }
    throw new AssertionError("it never ends: " + next());
  }

  private ReconfigurationStep next() {
    SortedSet<String> up = new TreeSet<>(membership.members().keySet());
    up.addAll(names());
    up.removeAll(down);
    return ReconfigurationStep.of(membership, new LeaderView(leader, seats, up, up));
  }

  private void accept(Membership.Change change) {
    assertThat(change.rejection()).isNull();
    membership = change.after();
  }

  private static @Nullable RejectionReason refusal(Membership.Change change) {
    Rejection rejection = change.rejection();
    return rejection == null ? null : rejection.reason();
  }

  private List<String> names() {
    return seats.stream().map(RaftPeerSlot::name).sorted().toList();
  }

  private List<String> voters() {
    return seats.stream().filter(RaftPeerSlot::votes).map(RaftPeerSlot::name).sorted().toList();
  }

  private static RaftPeerSlot seat(String name, boolean votes) {
    return new RaftPeerSlot(name, name + ":1", name + ":2", votes);
  }

  private static Contact contact(String name) {
    return new Contact("disk of " + name, name + ":1", name + ":2");
  }
}
