// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeaturesTest {
  private static final List<String> MEMBERS = List.of("a", "b", "c");

  private static Features supporting(int a, int b, int c) {
    return Features.START
        .supporting("a", a, MEMBERS)
        .supporting("b", b, MEMBERS)
        .supporting("c", c, MEMBERS);
  }

  @Test
  void givenNewCluster_whenAllHaveSaidWhatTheySupport_thenItBeginsAtTheHighestSharedLevel() {
    Features two = Features.START.supporting("a", 3, MEMBERS).supporting("b", 2, MEMBERS);

    assertThat(two.level()).isZero();
    assertThat(two.featureLevel()).isEqualTo(Feature.FIRST_LEVEL);
    assertThat(two.supporting("c", 4, MEMBERS).level()).isEqualTo(2);
  }

  @Test
  void givenUpgradedMembers_whenTheyHaveSaidSo_thenTheLevelStaysUntilItIsRaised() {
    Features upgraded = supporting(1, 1, 1).supporting("a", 2, MEMBERS).supporting("b", 2, MEMBERS);

    assertThat(upgraded.level()).isEqualTo(1);
    assertThat(upgraded.refusal(2, MEMBERS))
        .extracting(Rejection::reason)
        .isEqualTo(RejectionReason.FEATURE_LEVEL_NOT_SUPPORTED);

    Features all = upgraded.supporting("c", 2, MEMBERS);
    assertThat(all.level()).isEqualTo(1);
    assertThat(all.refusal(2, MEMBERS)).isNull();
    assertThat(all.at(2).featureLevel()).isEqualTo(2);
  }

  @Test
  void givenLevel_whenTheSameOrALowerOneIsAsked_thenRefused() {
    for (int level : new int[] {1, 2}) {
      assertThat(supporting(2, 2, 2).refusal(level, MEMBERS))
          .extracting(Rejection::reason)
          .isEqualTo(RejectionReason.FEATURE_LEVEL_NOT_HIGHER);
    }
  }
}
