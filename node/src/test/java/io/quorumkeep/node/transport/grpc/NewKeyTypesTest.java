// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.ListKeysRequest;
import org.junit.jupiter.api.Test;

/** Builds below feature level 14 cannot read the names of its key types. */
class NewKeyTypesTest {
  @Test
  void givenClusterAtLevel13_whenAFilterNamesALaterType_thenRefused() {
    try (ApiFixture old = ApiFixture.startAt(13)) {
      var keys = KeyServiceGrpc.newBlockingStub(old.admin());

      assertThat(
              ApiFixture.refusal(() -> keys.listKeys(filter("algorithm != HMAC_SHA224"))).reason())
          .isEqualTo("FEATURE_NOT_ENABLED");
      assertThat(keys.listKeys(filter("owner = \"EC_SECP256K1\"")).getKeysList()).isEmpty();
    }
  }

  private static ListKeysRequest filter(String text) {
    return ListKeysRequest.newBuilder().setParent("namespaces/pay").setFilter(text).build();
  }
}
