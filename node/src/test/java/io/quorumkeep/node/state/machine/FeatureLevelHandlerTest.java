// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListGrantsResponse;
import org.junit.jupiter.api.Test;

class FeatureLevelHandlerTest {
  @Test
  void givenMoreDeniesThanOneRecordHolds_whenTheLevelRises_thenAllGetTheNewPermissions() {
    try (SingleNode node = SingleNode.startAt(15)) {
      for (int i = 0; i < 250; i++) {
        node.ask(SingleNode.ADMIN, denyOfEverything("deny-" + i));
      }
      node.support(16);

      node.ask(SingleNode.ADMIN, TextRequests.parse("RaiseFeatureLevel"));

      ListGrantsResponse listed =
          (ListGrantsResponse)
              node.ask(SingleNode.ADMIN, ListGrantsRequest.newBuilder().setPageSize(1_000).build());
      assertThat(listed.getGrantsList())
          .filteredOn(grant -> grant.getEffect() == Effect.EFFECT_DENY)
          .hasSize(250)
          .allMatch(grant -> grant.getPermissionsCount() == Permission.upTo(16).size());
    }
  }

  private static CreateGrantRequest denyOfEverything(String name) {
    CreateGrantRequest.Builder deny =
        CreateGrantRequest.newBuilder()
            .setGrantId(name)
            .setPrincipal("spiffe://quorumkeep.test/" + name)
            .setResource("*")
            .setEffect(Effect.EFFECT_DENY);
    Permission.upTo(15).forEach(permission -> deny.addPermissionsValue(permission.number()));
    return deny.build();
  }
}
