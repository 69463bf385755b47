// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.v1.AcceptLossRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Vault's clients create keys unasked. After a restore, a missing key may be a lost one. */
class LostKeyNamesTest {
  private static final String HELLO = "{'plaintext':'aGk='}";
  private static final AcceptLossRequest ACCEPT =
      AcceptLossRequest.newBuilder().setReason("checked").build();

  @TempDir Path directory;

  @Test
  void givenRestoreWithoutTrail_whenAKeyIsMissing_thenEncryptNeverCreatesIt() {
    try (HttpFixture http = HttpFixture.of(SingleNode.restored(1_000, null), directory)) {
      VaultCaller admin = VaultCaller.admin(http);
      assertEncryptCreatesNoKey(admin);

      admin.gateway(ACCEPT);

      assertEncryptCreatesNoKey(admin);
      assertThat(admin.write("t/keys/k", "").code()).isEqualTo(200);
      assertThat(admin.write("t/encrypt/k", HELLO).code()).isEqualTo(200);
    }
  }

  @Test
  void givenLossThatIsNotAccepted_whenClientsCreateTheirKeys_thenOnlyExistingOnesAreFound() {
    // At this feature level the log still creates keys, so the adapter must refuse.
    try (HttpFixture http = HttpFixture.of(SingleNode.restored(1_000, null, 15), directory)) {
      VaultCaller admin = VaultCaller.admin(http);
      admin.gateway(
          CreateKeyRequest.newBuilder()
              .setParent("namespaces/t")
              .setKeyId("kept")
              .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
              .build());

      assertThat(admin.write("t/keys/k", "").error()).startsWith("400").contains("accept-loss");
      assertThat(admin.read("t/keys/k").code()).isEqualTo(404);
      assertThat(admin.write("t/keys/kept", "").code()).isEqualTo(200);
    }
  }

  @Test
  void givenRestoreWithUnreadRecords_whenAKeyIsMissing_thenEncryptDoesNotCreateIt() {
    try (HttpFixture http = HttpFixture.of(SingleNode.restored(1_000, 3L), directory)) {
      VaultCaller admin = VaultCaller.admin(http);
      admin.gateway(ACCEPT);

      assertEncryptCreatesNoKey(admin);
    }
  }

  @Test
  void givenRestoreWithTheWholeTrail_whenAKeyIsMissing_thenEncryptCreatesIt() {
    try (HttpFixture http = HttpFixture.of(SingleNode.restored(1_000, 0L), directory)) {
      assertThat(VaultCaller.admin(http).write("t/encrypt/k", HELLO).code()).isEqualTo(200);
    }
  }

  private static void assertEncryptCreatesNoKey(VaultCaller admin) {
    VaultCaller.Reply reply = admin.write("t/encrypt/k", HELLO);
    assertThat(reply.code()).isEqualTo(400);
    assertThat(reply.error()).contains("encryption key not found", "restore");
    assertThat(admin.read("t/keys/k").code()).isEqualTo(404);
  }
}
