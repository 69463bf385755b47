// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.history;

import static java.time.Instant.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.history.GrantOverrides.ManualChange;
import io.quorumkeep.node.domain.policy.Conditions;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.PolicyEvent;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GrantOverridesTest {
  private static final String ANN = "spiffe://example.org/ann";
  private static final PolicyEvent APPLIED = new PolicyEvent.GrantCreated(grant("app", "git"));
  private static final PolicyEvent REVOKED =
      new PolicyEvent.GrantRevoked("app", EPOCH, ANN, "incident");

  @Test
  void givenAManagedGrant_whenAPersonRevokesOrReplacesIt_thenThatIsFound() {
    assertThat(found(APPLIED, REVOKED))
        .containsEntry("app", new ManualChange(ANN, EPOCH, "incident", false));
    assertThat(found(APPLIED, new PolicyEvent.GrantReplaced(grant("app", ""))))
        .containsEntry("app", new ManualChange(ANN, EPOCH, "", true));
  }

  @Test
  void givenARevocation_whenItsManagerPrunedOrRevivedTheGrant_thenNothingIsFound() {
    assertThat(found(APPLIED, new PolicyEvent.GrantRevoked("app", EPOCH, "", ""))).isEmpty();
    assertThat(found(APPLIED, REVOKED, APPLIED)).isEmpty();
  }

  @Test
  void givenAGrantThatIsUnmanagedOrNotAskedFor_whenRevoked_thenNothingIsFound() {
    assertThat(found(new PolicyEvent.GrantCreated(grant("app", "")), REVOKED)).isEmpty();
    assertThat(
            found(
                new PolicyEvent.GrantCreated(grant("other", "git")),
                new PolicyEvent.GrantRevoked("other", EPOCH, ANN, "")))
        .isEmpty();
  }

  private static Map<String, ManualChange> found(PolicyEvent... events) {
    GrantOverrides overrides = GrantOverrides.among(Set.of("app"));
    List.of(events).forEach(overrides::add);
    return overrides.found();
  }

  private static Grant grant(String id, String manager) {
    return new Grant(
        id,
        new PrincipalPattern("spiffe://example.org/app"),
        ResourcePattern.EVERYTHING,
        List.of(Permission.GET_KEY),
        GrantEffect.ALLOW,
        EPOCH,
        ANN,
        Conditions.NONE,
        0,
        "",
        manager);
  }
}
