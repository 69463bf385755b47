// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeNode;
import io.quorumkeep.tls.TestPki;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import io.quorumkeep.tls.TrustManagers;
import io.quorumkeep.v1.GetNodeStatusResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates from other sources than PEM files. {@code ClientIT} covers tokens. */
@Timeout(240)
class IdentitySourcesTest {
  private static final char[] PASSWORD = "changeit".toCharArray();

  @TempDir Path directory;

  private TestPki pki;
  private Path caller;
  private KeyStore store;
  private KeyManager[] keys;
  private TrustManager[] trust;

  @BeforeEach
  void issue() throws Exception {
    pki = TestPki.create(directory, "authority");
    caller = pki.caller();
    TlsIdentity identity = new TlsFiles(caller, TestPki.keyOf(caller), pki.authority()).read();
    store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry(
        "app", identity.privateKey(), PASSWORD, identity.chain().toArray(new Certificate[0]));
    store.setCertificateEntry("ca", identity.authorities().get(0));
    KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
    factory.init(store, PASSWORD);
    keys = factory.getKeyManagers();
    trust = TrustManagers.of(identity.authorities());
  }

  private QuorumkeepClientBuilder from(String source) throws Exception {
    QuorumkeepClientBuilder builder =
        QuorumkeepClient.builder().retrieveDeadline(Duration.ofSeconds(30));
    return switch (source) {
      case "stores" -> builder.identity(store, PASSWORD).trust(store);
      case "managers" -> builder.identity(keys).trust(trust);
      case "store and CA file" -> builder.identity(store, PASSWORD).trust(pki.authority());
      case "PEM and trust store" -> builder.identity(caller, TestPki.keyOf(caller)).trust(store);
      default -> {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, trust, null);
        yield builder.sslContext(context);
      }
    };
  }

  private ClusterHealth health(String source, Path nodeCertificate, String protocol)
      throws Exception {
    try (FakeNode node = FakeNode.start(pki, nodeCertificate, protocol);
        QuorumkeepClient client = from(source).nodes(node.address()).maxAttempts(1).build()) {
      node.answer("GetNodeStatus", GetNodeStatusResponse.getDefaultInstance());
      return client.health();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"stores", "managers", "store and CA file", "PEM and trust store", "context"})
  void givenSource_whenConnecting_thenOnlyTheRightNodeOverTls13IsAccepted(String source)
      throws Exception {
    assertThat(health(source, pki.node(), "TLSv1.3")).isInstanceOf(ClusterHealth.Up.class);
    assertThat(health(source, pki.node(), "TLSv1.2").isUp()).isFalse();
    assertThat(
            ((ClusterHealth.Down) health(source, pki.misnamedNode(), "TLSv1.3"))
                .failure()
                .metadata())
        .containsEntry("tls", "NODE_OF_OTHER_NAME");
  }

  @Test
  @Tag("slow")
  void givenKeyStoreAndCaFile_whenTheFileIsReplaced_thenTheNewCaIsTrusted() throws Exception {
    Path ca = TestPki.create(Files.createDirectory(directory.resolve("old")), "old").authority();
    try (FakeNode node = FakeNode.start(pki);
        QuorumkeepClient client = from("stores").trust(ca).nodes(node.address()).build()) {
      node.answer("GetNodeStatus", GetNodeStatusResponse.getDefaultInstance());
      assertThat(client.health().isUp()).isFalse();

      Files.copy(pki.authority(), ca, StandardCopyOption.REPLACE_EXISTING);

      await().atMost(FakeCluster.PATIENCE).until(() -> client.health().isUp());
    }
  }

  @Test
  void givenUnusableSources_whenBuilding_thenEachSaysWhatIsWrong() throws Exception {
    QuorumkeepClientBuilder builder = from("context").nodes("127.0.0.1:1");
    Path token = Files.writeString(directory.resolve("token"), "top secret");

    assertThatThrownBy(() -> builder.identity(store, new char[1])).hasMessageContaining("password");
    assertThatThrownBy(() -> builder.identity(new KeyManager[0]))
        .hasMessageContaining("key managers");
    assertThatThrownBy(() -> builder.tokenFile(token))
        .hasMessageContaining("one word")
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> builder.trust(trust).build())
        .hasMessageContaining("either it or them");
    assertThatThrownBy(() -> builder.token(() -> "t").site("a").build())
        .hasMessageContaining("cannot prefer a site");
    store.deleteEntry("app");
    assertThatThrownBy(() -> builder.identity(store, PASSWORD))
        .hasMessageContaining("no private key");
  }
}
