// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.state.machine.TextRequests;
import io.quorumkeep.node.transport.http.HttpFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The context of a key that is not derived, in a ciphertext that has no header. */
class ContextBindingTest {
  private static final String GLOBEX = "'context':'dGVuYW50PWdsb2JleA=='";
  private static final String ACME = "'context':'dGVuYW50PWFjbWU='";

  @TempDir Path directory;

  @Test
  void givenCiphertextsFromBeforeAndAfterTheUpgrade_whenDecrypted_thenTheNewOneNeedsItsContext() {
    try (HttpFixture http = HttpFixture.of(SingleNode.startAt(15), directory)) {
      VaultCaller admin = VaultCaller.admin(http);
      admin.gateway(
          TextRequests.parse(
              "CreateKey parent: 'namespaces/pay' key_id: 'k' algorithm:"
                  + " KEY_ALGORITHM_AES_256 compact_ciphertexts: true traits"
                  + " {standard_aead: true}"));
      String old = encrypt(admin);
      http.node().support(16);
      admin.gateway(TextRequests.parse("RaiseFeatureLevel"));

      String bound = encrypt(admin);

      assertThat(decrypt(admin, bound, "," + GLOBEX)).isEqualTo(200);
      assertThat(decrypt(admin, bound, "," + ACME)).isEqualTo(400);
      assertThat(decrypt(admin, bound, "")).isEqualTo(400);
      assertThat(decrypt(admin, old, "," + GLOBEX)).isEqualTo(200);
      assertThat(decrypt(admin, old, "")).isEqualTo(200);
    }
  }

  private static String encrypt(VaultCaller caller) {
    return caller.write("pay/encrypt/k", "{'plaintext':'eA=='," + GLOBEX + "}").data("ciphertext");
  }

  private static int decrypt(VaultCaller caller, String ciphertext, String more) {
    return caller.write("pay/decrypt/k", "{'ciphertext':'" + ciphertext + "'" + more + "}").code();
  }
}
