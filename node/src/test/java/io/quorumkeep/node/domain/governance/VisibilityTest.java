// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.governance;

import static io.quorumkeep.node.domain.Permission.GET_KEY;
import static io.quorumkeep.node.domain.Permission.LIST_GRANTS;
import static io.quorumkeep.node.domain.Permission.LIST_KEYS;
import static io.quorumkeep.node.domain.Permission.LIST_PROPOSALS;
import static io.quorumkeep.node.domain.governance.GovernanceFixtures.ALICE;
import static io.quorumkeep.node.domain.governance.GovernanceFixtures.CARD;
import static io.quorumkeep.node.domain.governance.GovernanceFixtures.proposal;
import static io.quorumkeep.node.domain.policy.GrantFixtures.allow;
import static io.quorumkeep.node.domain.policy.GrantFixtures.deny;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.domain.policy.Role;
import io.quorumkeep.node.domain.policy.RoleSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class VisibilityTest {
  private static final String PAY = "namespaces/pay/keys/*";

  @Test
  void givenGrantOnOneNamespace_whenKeysAreListed_thenOnlyItsKeysAreVisible() {
    Visibility alice = of(allow("pay", ALICE.uri(), PAY, LIST_KEYS));

    assertThat(alice.mayRead(LIST_KEYS, "*")).isTrue();
    assertThat(alice.mayRead(LIST_KEYS, "namespaces/hr/keys/*")).isFalse();
    assertThat(alice.lists(ResourcePattern.allKeysOf("pay"))).isTrue();
    assertThat(alice.lists(ResourcePattern.allKeysOf("hr"))).isFalse();
    assertThat(alice.sees(LIST_KEYS, CARD)).isTrue();
    assertThat(alice.sees(GET_KEY, CARD)).isFalse();
  }

  @Test
  void givenNoEffectiveGrant_whenNamespacesAreListed_thenRefused() {
    assertThat(of(allow("pay", ALICE.uri(), PAY, GET_KEY)).mayRead(LIST_KEYS, "*")).isFalse();
    assertThat(of(deny("pay", ALICE.uri(), PAY, LIST_KEYS)).mayRead(LIST_KEYS, "*")).isFalse();
    assertThat(
            of(allow("pay", ALICE.uri(), PAY, LIST_KEYS), deny("all", ALICE.uri(), "*", LIST_KEYS))
                .mayRead(LIST_KEYS, "*"))
        .isFalse();
  }

  @Test
  void givenDeniedAdministrator_whenListing_thenOnlyWhatIsNeededToEndTheDenyIsVisible() {
    Grant admin = allow("admin", ALICE.uri(), "*", LIST_GRANTS, LIST_PROPOSALS);
    Grant lockout = deny("lockout", ALICE.uri(), "*", LIST_GRANTS, LIST_PROPOSALS);
    Visibility denied = of(admin, lockout);

    assertThat(denied.sees(lockout)).isTrue();
    assertThat(denied.sees(admin)).isFalse();
    assertThat(denied.sees(proposal(1))).isFalse();
    assertThat(denied.roles().find("custom")).isNull();
    assertThat(GuardedAction.ofGrant("lockout").endsDeny(denied.grants())).isTrue();
    assertThat(GuardedAction.ofGrant("admin").endsDeny(denied.grants())).isFalse();
    assertThat(of(admin).sees(proposal(1))).isTrue();
  }

  private static Visibility of(Grant... grants) {
    RoleSet roles = RoleSet.of(List.of(new Role("custom", List.of(GET_KEY), "", "")));
    return new Visibility(GrantSet.of(List.of(grants), roles), ALICE);
  }
}
