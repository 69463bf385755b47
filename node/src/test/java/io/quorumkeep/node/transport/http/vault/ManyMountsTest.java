// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.state.machine.TextRequests;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ManyMountsTest {
  @Test
  void givenKeysInMoreNamespacesThanAListHolds_whenMountsAreListed_thenTheEnabledOnesAreShown(
      @TempDir Path directory) {
    try (HttpFixture http = HttpFixture.of(SingleNode.start(), directory)) {
      VaultCaller admin = VaultCaller.admin(http);
      admin.gateway(TextRequests.parse("SetNamespace name: 'namespaces/transit'"));
      for (int batch = 0; batch < 105; batch++) {
        BatchCreateKeysRequest.Builder keys = BatchCreateKeysRequest.newBuilder();
        for (int i = 0; i < 100; i++) {
          keys.addRequestsBuilder()
              .setParent("namespaces/n" + batch + "-" + i)
              .setKeyId("k")
              .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256);
        }
        admin.gateway(keys.build());
      }

      VaultCaller.Reply mounts = admin.read("sys/mounts");

      assertThat(mounts.data("transit/.type")).isEqualTo("transit");
      assertThat(mounts.at("warnings.0").text()).contains("only the mounts that were enabled");
    }
  }
}
