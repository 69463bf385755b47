// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.tink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.crypto.tink.Aead;
import io.grpc.Status.Code;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What needs no keys. {@code ForeignInterfacesIT} runs Tink's own classes on a real cluster. */
@Timeout(240)
class QuorumkeepKmsClientTest {
  private static final String CARD = "quorumkeep://namespaces/pay/keys/card";

  @TempDir Path directory;

  private FakeCluster cluster;
  private QuorumkeepClient client;
  private QuorumkeepKmsClient kms;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    client = cluster.client().build();
    kms = new QuorumkeepKmsClient(client);
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "gcp-kms://projects/pay",
        "quorumkeep://",
        "quorumkeep://pay",
        "quorumkeep://pay/card/1",
        "quorumkeep://namespaces/pay/keys/card/versions/1",
      })
  @Tag("slow")
  void givenAnythingElse_whenAskedForAnAead_thenRefused(String uri) {
    assertThatThrownBy(() -> kms.getAead(uri)).isInstanceOf(GeneralSecurityException.class);
  }

  @Test
  void givenUris_whenTinkLooksForAClient_thenOnlyOursAreSupported() throws Exception {
    assertThat(kms.doesSupport(CARD)).isTrue();
    assertThat(kms.doesSupport("aws-kms://arn")).isFalse();
    assertThat(kms.withDefaultCredentials()).isSameAs(kms);
    assertThat(kms.withCredentials(null)).isSameAs(kms);
    assertThatThrownBy(() -> kms.withCredentials("app.crt"))
        .isInstanceOf(GeneralSecurityException.class)
        .hasMessageContaining("QuorumkeepClient.builder()");
  }

  @Test
  void givenRefusal_whenEncrypting_thenTinksExceptionHasTheReason() throws Exception {
    cluster.node(0).refuse("Encrypt", FakeErrors.of(Code.PERMISSION_DENIED, "DENIED", "no grant"));
    Aead aead = kms.getAead(CARD);

    assertThatThrownBy(() -> aead.encrypt(new byte[1], new byte[0]))
        .isInstanceOf(GeneralSecurityException.class)
        .hasCauseInstanceOf(QuorumkeepException.class)
        .hasMessageContaining("no grant");
  }
}
