// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import static io.quorumkeep.node.domain.policy.GrantEffect.ALLOW;
import static io.quorumkeep.node.domain.policy.GrantEffect.DENY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GrantQuotaTest {
  private static final Principal OWNER = new Principal("spiffe://example.org/owner");
  private static final Principal OTHER = new Principal("spiffe://example.org/other");
  private static final GrantQuota DELEGATED =
      new GrantQuota(Feature.GRANT_QUOTAS.level(), /* isAdministrator= */ false);
  private static final GrantQuota ADMINISTRATOR =
      new GrantQuota(Feature.GRANT_QUOTAS.level(), /* isAdministrator= */ true);

  @Test
  void givenCallerWhoUsedItsShare_whenGrantsAreCreated_thenOnlyItsAllowsAreRefused() {
    GrantSet grants = allowsOf(OWNER, GrantQuota.SHARE);

    assertThat(DELEGATED.refusal(grants.without("g0"), ALLOW, OWNER, Instant.EPOCH)).isNull();
    assertThat(DELEGATED.refusal(grants, ALLOW, OWNER, Instant.EPOCH)).isNotNull();
    assertThat(DELEGATED.refusal(grants, DENY, OWNER, Instant.EPOCH)).isNull();
    assertThat(DELEGATED.refusal(grants, ALLOW, OTHER, Instant.EPOCH)).isNull();
    assertThat(ADMINISTRATOR.refusal(grants, ALLOW, OWNER, Instant.EPOCH)).isNull();
  }

  @Test
  void givenTableThatIsNearlyFull_whenAnAllowIsCreated_thenOnlyAnAdministratorHasRoom() {
    GrantSet grants = allowsOf(OWNER, 9_000);

    assertThat(DELEGATED.refusal(grants, ALLOW, OTHER, Instant.EPOCH)).isNotNull();
    assertThat(ADMINISTRATOR.refusal(grants, ALLOW, OTHER, Instant.EPOCH)).isNull();
  }

  @Test
  void givenTableThatIsFullOfAllows_whenADenyIsCreated_thenItHasRoomFromItsFeatureLevelOn() {
    GrantSet grants = allowsOf(OWNER, GrantSet.MAX_GRANTS);

    assertThat(ADMINISTRATOR.refusal(grants, ALLOW, OTHER, Instant.EPOCH)).isNotNull();
    assertThat(ADMINISTRATOR.refusal(grants, DENY, OTHER, Instant.EPOCH)).isNull();
    assertThat(DELEGATED.refusal(grants, DENY, OTHER, Instant.EPOCH)).isNull();
    assertThat(GrantQuota.WITHOUT_SHARES.refusal(grants, DENY, OTHER, Instant.EPOCH)).isNotNull();
  }

  private static GrantSet allowsOf(Principal creator, int count) {
    return GrantSet.of(
        IntStream.range(0, count)
            .mapToObj(number ->
                new Grant(
                    "g" + number,
                    new PrincipalPattern("spiffe://example.org/app" + number),
                    ResourcePattern.EVERYTHING,
                    List.of(Permission.ENCRYPT),
                    ALLOW,
                    Instant.EPOCH,
                    creator.uri()))
            .toList());
  }
}
