// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MembershipTest {
  @Test
  void givenVoterAndListener_whenTheVoterIsRemoved_thenRefused() {
    Membership both =
        Membership.EMPTY
            .invite("n2", /* listener= */ true, "", List.of("n1"))
            .after()
            .settle("n2", MemberState.ACTIVE, 1)
            .after();

    assertThat(both.dismiss("n1", List.of("n1", "n2")).rejection())
        .extracting(Rejection::reason)
        .isEqualTo(RejectionReason.LAST_MEMBER);
    assertThat(both.dismiss("n2", List.of("n1", "n2")).rejection()).isNull();
  }

  @Test
  void givenReplacedDisk_whenItReturns_thenRefused() {
    Membership replaced = enter(enter(Membership.EMPTY, "old").after(), "new").after();

    assertThat(enter(replaced, "old").rejection())
        .extracting(Rejection::reason)
        .isEqualTo(RejectionReason.MEMBER_REMOVED);
    assertThat(enter(replaced, "new").rejection()).isNull();
  }

  private static Membership.Change enter(Membership members, String disk) {
    return members.enter("n1", new Contact(disk, "", ""), /* isMember= */ true, 1);
  }
}
