// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SitePlacementTest {
  @Test
  void givenVotersInThreeSitesOrNoSites_whenChecked_thenNothingIsReported() {
    assertThat(voters("a", "a", "b", "b", "c").warnings()).isEmpty();
    assertThat(voters("", "", "").warnings()).isEmpty();
  }

  @Test
  void givenSiteWithHalfOfTheVoters_whenChecked_thenItAndUnknownSitesAreReported() {
    assertThat(voters("a", "a", "b", "").warnings())
        .containsExactly(
            "the site of n3 is unknown: set site.name",
            "site a has 2 of 4 voters: there is no majority without it");
  }

  @Test
  void givenPreferredSite_whenTheLeaderIsElsewhere_thenOnlyThenAreThereSuccessors() {
    assertThat(voters("a", "a", "b").preferredOver("n2")).containsExactly("n0", "n1");
    assertThat(voters("a", "a", "b").preferredOver("n1")).isEmpty();
  }

  private static SitePlacement voters(String... sites) {
    Membership membership = Membership.EMPTY;
    for (int i = 0; i < sites.length; i++) {
      Contact contact = new Contact("disk" + i, "host:1", "host:2", sites[i], sites[i].equals("a"));
      membership = membership.enter("n" + i, contact, true, i).after();
    }
    return new SitePlacement(membership, List.copyOf(membership.members().keySet()));
  }
}
