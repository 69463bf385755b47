// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.dev.cluster.ThirdPartyClients;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs docs/guides/json.md. */
@RealClients
class CurlIT {
  private final DocCodeBlocks page = new DocCodeBlocks("guides/json.md");

  @Test
  void givenThePage_whenItsLinesRunAndTheLeaderDies_thenAllWorksAndIsRecorded(
      SharedCluster cluster, ThirdPartyClients user) {
    assertThat(user.sh(page.sh("", "Bearer authentication")).lines())
        .containsExactly("namespaces/shop/keys/orders", "hello", "KEY_STATE_ACTIVE");

    String first = page.sh("");
    String function = first.substring(0, first.indexOf("\n}\n") + 3);
    cluster.whileLeaderIsDead(
        () -> assertThat(user.sh(function + page.sh("Idempotent retries"))).isEqualTo("2"));

    List<String> recorded =
        cluster.records("namespaces/shop/keys/orders").stream()
            .map(record -> record.getOperation() + " " + SharedCluster.detail(record, "front"))
            .toList();
    assertThat(recorded)
        .startsWith("CREATE_KEY json", "ENCRYPT json", "DECRYPT json")
        .contains("ROTATE_KEY json");
  }

  @Test
  void givenTheDescriptionOfANode_whenValidated_thenItIsOpenApi(ThirdPartyClients user) {
    String verdict =
        user.sh(
            """
            source ~/.config/quorumkeep/client.env
            curl -sS --fail --cacert "$QUORUMKEEP_CA" -O "$QUORUMKEEP_URL/openapi.json"
            openapi-spec-validator openapi.json
            """);

    assertThat(verdict).isEqualTo("openapi.json: OK");
  }
}
