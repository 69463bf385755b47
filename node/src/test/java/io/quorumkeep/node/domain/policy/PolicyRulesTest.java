// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import static io.quorumkeep.node.domain.key.KeyFixtures.ALICE;
import static io.quorumkeep.node.domain.key.KeyFixtures.NOON;
import static io.quorumkeep.node.domain.policy.GrantFixtures.allow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.RejectionReason;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyRulesTest {
  private static final String APP = "spiffe://a/app";
  private static final Grant GRANT = allow("g", APP, "*", Permission.GET_KEY);
  private static final GrantSet WITH_GRANT = GrantSet.of(List.of(GRANT));

  @Test
  void givenNoSuchGrant_whenCreated_thenItHoldsAllThatWasAsked() {
    PolicyRules.Decision decision = PolicyRules.decide(GrantSet.NONE, create("g"), NOON, 1, ALICE);

    Grant expected =
        new Grant(
            "g",
            new PrincipalPattern(APP),
            new ResourcePattern("namespaces/a/keys/*"),
            List.of(Permission.GET_KEY, Permission.RETRIEVE_KEY),
            GrantEffect.DENY,
            NOON,
            ALICE.uri());
    assertThat(decision)
        .isEqualTo(
            new PolicyRules.Decision.Accepted(new PolicyEvent.GrantCreated(expected), expected));
    assertThat(evolve(GrantSet.NONE, decision).find("g")).isEqualTo(expected);
  }

  @Test
  void givenGrant_whenCreatedAgain_thenExists() {
    assertThat(reason(PolicyRules.decide(WITH_GRANT, create("g"), NOON, 1, ALICE)))
        .isEqualTo(RejectionReason.GRANT_ALREADY_EXISTS);
  }

  @Test
  void givenGrant_whenRevoked_thenGoneAndItsNameFree() {
    PolicyRules.Decision decision =
        PolicyRules.decide(WITH_GRANT, new PolicyCommand.Revoke("g"), NOON, 1, ALICE);

    assertThat(decision)
        .isEqualTo(
            new PolicyRules.Decision.Accepted(new PolicyEvent.GrantRevoked("g", NOON), GRANT));
    GrantSet after = evolve(WITH_GRANT, decision);
    assertThat(after.size()).isZero();
    assertThat(PolicyRules.decide(after, create("g"), NOON, 1, ALICE))
        .isInstanceOf(PolicyRules.Decision.Accepted.class);
  }

  @Test
  void givenGrantForAllBelowALongPath_whenAnotherIsRevoked_thenDecided() {
    String path = "spiffe://a/" + "b".repeat(244);
    Grant longest = allow("long", path + "/*", "*", Permission.GET_KEY);
    GrantSet both = GrantSet.of(List.of(GRANT, longest));

    assertThat(PolicyRules.decide(both, new PolicyCommand.Revoke("g"), NOON, 1, ALICE))
        .isInstanceOf(PolicyRules.Decision.Accepted.class);
  }

  @Test
  void givenNoSuchGrant_whenRevoked_thenNotFound() {
    assertThat(
            reason(PolicyRules.decide(WITH_GRANT, new PolicyCommand.Revoke("h"), NOON, 1, ALICE)))
        .isEqualTo(RejectionReason.GRANT_NOT_FOUND);
  }

  @Test
  void givenAllGrantsThereMayBe_whenAnotherIsCreated_thenTooMany() {
    List<Grant> all = new ArrayList<>();
    for (int i = 0; i < GrantSet.MAX_GRANTS; i++) {
      all.add(allow("g" + i, APP, "*", Permission.GET_KEY));
    }
    GrantSet full = GrantSet.of(all);

    assertThat(reason(PolicyRules.decide(full, create("one-more"), NOON, 1, ALICE)))
        .isEqualTo(RejectionReason.TOO_MANY_GRANTS);
    assertThat(PolicyRules.decide(full.without("g0"), create("one-more"), NOON, 1, ALICE))
        .isInstanceOf(PolicyRules.Decision.Accepted.class);
  }

  @Test
  void givenOneAdministrator_whenDeniedOrRevoked_thenOnlyIfAWayBackIsLeft() {
    Grant first = allow("first", ALICE.uri(), "*", Permission.values());
    Grant approver = allow("approver", APP, "*", Permission.APPROVE_PROPOSAL);
    Grant second = allow("second", "spiffe://a/people/*", "*", Permission.CREATE_GRANT);
    PolicyCommand deny = denyEverything(Permission.values());
    PolicyCommand revoke = new PolicyCommand.Revoke("first");

    for (PolicyCommand last : List.of(deny, revoke)) {
      assertThat(reason(PolicyRules.decide(GrantSet.of(List.of(first)), last, NOON, 1, ALICE)))
          .isEqualTo(RejectionReason.LAST_ADMINISTRATOR);
      assertThat(PolicyRules.decide(GrantSet.of(List.of(first, second)), last, NOON, 1, ALICE))
          .isInstanceOf(PolicyRules.Decision.Accepted.class);
    }
    // Two can take the deny back; without the allow, nobody is left who could ask the other.
    GrantSet two = GrantSet.of(List.of(first, approver));
    assertThat(PolicyRules.decide(two, deny, NOON, 1, ALICE))
        .isInstanceOf(PolicyRules.Decision.Accepted.class);
    assertThat(reason(PolicyRules.decide(two, revoke, NOON, 1, ALICE)))
        .isEqualTo(RejectionReason.LAST_ADMINISTRATOR);
    assertThat(
            PolicyRules.decide(
                GrantSet.of(List.of(first)),
                denyEverything(Permission.RETRIEVE_KEY),
                NOON,
                1,
                ALICE))
        .isInstanceOf(PolicyRules.Decision.Accepted.class);
  }

  private static PolicyCommand denyEverything(Permission... permissions) {
    return new PolicyCommand.Create(
        "deny",
        new PrincipalPattern(ALICE.uri()),
        ResourcePattern.EVERYTHING,
        List.of(permissions),
        GrantEffect.DENY);
  }

  @Test
  void givenEventsThatCannotFollow_whenFolded_thenCorrupt() {
    assertThatThrownBy(() -> PolicyRules.evolve(WITH_GRANT, new PolicyEvent.GrantCreated(GRANT)))
        .isInstanceOf(CorruptLogException.class);
    assertThatThrownBy(
            () -> PolicyRules.evolve(GrantSet.NONE, new PolicyEvent.GrantRevoked("g", NOON)))
        .isInstanceOf(CorruptLogException.class);
  }

  @Test
  void givenCommandsThatAreNone_whenMade_thenRefused() {
    assertThatThrownBy(() -> create("G")).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new PolicyCommand.Revoke(""))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() ->
            new PolicyCommand.Create(
                "g",
                new PrincipalPattern(APP),
                ResourcePattern.EVERYTHING,
                List.of(),
                GrantEffect.ALLOW))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static PolicyCommand create(String id) {
    return new PolicyCommand.Create(
        id,
        new PrincipalPattern(APP),
        new ResourcePattern("namespaces/a/keys/*"),
        List.of(Permission.RETRIEVE_KEY, Permission.GET_KEY, Permission.RETRIEVE_KEY),
        GrantEffect.DENY);
  }

  private static GrantSet evolve(GrantSet before, PolicyRules.Decision decision) {
    return PolicyRules.evolve(before, ((PolicyRules.Decision.Accepted) decision).event());
  }

  private static RejectionReason reason(PolicyRules.Decision decision) {
    return ((PolicyRules.Decision.Rejected) decision).rejection().reason();
  }
}
