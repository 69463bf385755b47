// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.test.TestIdentity;
import io.quorumkeep.test.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

@Timeout(120)
class SettingsTest {
  private static final byte[] DATA = {1};

  private static TestNode node;
  private static TestIdentity app;
  private static ApplicationContextRunner bare;
  private static ApplicationContextRunner withPem;

  @BeforeAll
  static void start() {
    node = TestNode.start("pay/card");
    app = node.identity(TestNode.APPLICATION);
    bare =
        new ApplicationContextRunner()
            .withConfiguration(
                AutoConfigurations.of(
                    SslAutoConfiguration.class, QuorumkeepAutoConfiguration.class))
            .withPropertyValues("quorumkeep.nodes=" + node.address(), "quorumkeep.timeout=60s");
    withPem =
        bare.withPropertyValues(
            "quorumkeep.ca=" + node.ca(),
            "quorumkeep.cert=" + app.certificate(),
            "quorumkeep.key=" + app.privateKey());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void assertFailsWith(ApplicationContextRunner runner, String message) {
    runner.run(context -> assertThat(context.getStartupFailure()).hasStackTraceContaining(message));
  }

  @Test
  void givenTheBuild_whenTheTestsRun_thenItIsWithTheIntendedSpringBoot() {
    assertThat(SpringBootVersion.getVersion()).isEqualTo(System.getProperty("boot.version"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nodes=             | quorumkeep.nodes is missing",
        "nodes=127.0.0.1:x  | quorumkeep.nodes: not host:port",
        "ca=                | quorumkeep.ca is missing",
        "ca=none.crt        | none.crt",
        "key=               | An identity is missing",
        "token-file=token   | Set either quorumkeep.token-file",
        "ssl-bundle=pay     | Set either quorumkeep.ssl-bundle",
        "timeout=0s         | quorumkeep.timeout: a deadline must be positive",
        "certificate=a.crt  | [quorumkeep.certificate] were left unbound",
      })
  void givenWrongSetting_whenStarting_thenItFailsAndSaysWhich(String setting, String message) {
    assertFailsWith(withPem.withPropertyValues("quorumkeep." + setting), message);
  }

  @Test
  void givenWrongCa_whenStarting_thenItFails() {
    assertFailsWith(
        withPem.withPropertyValues("quorumkeep.ca=" + app.certificate()),
        "issued by an untrusted CA");
  }

  @Test
  void givenUnreachableCluster_whenStarting_thenOnlyFailFastStopsIt() throws IOException {
    try (Socket reserved = new Socket()) {
      reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      ApplicationContextRunner down =
          withPem
              .withPropertyValues("quorumkeep.nodes=127.0.0.1:" + reserved.getLocalPort())
              .withBean(QuorumkeepClientCustomizer.class, () -> builder -> builder.maxAttempts(1));

      down.run(
          context -> assertThat(context.getBean(QuorumkeepClient.class).health().isUp()).isFalse());
      assertFailsWith(
          down.withPropertyValues("quorumkeep.fail-fast=true"), "no connection to: 127.0.0.1");
    }
  }

  @Test
  void givenSslBundle_whenStarting_thenItNeedsATruststoreAndIdentifiesTheClient() {
    ApplicationContextRunner bundled =
        bare.withPropertyValues(
            "quorumkeep.ssl-bundle=pay",
            "spring.ssl.bundle.pem.pay.keystore.certificate=" + app.certificate().toUri(),
            "spring.ssl.bundle.pem.pay.keystore.private-key=" + app.privateKey().toUri());

    assertFailsWith(bundled, "quorumkeep.ssl-bundle: the bundle needs a truststore");
    assertFailsWith(
        bundled.withPropertyValues("quorumkeep.ssl-bundle=pey"),
        "quorumkeep.ssl-bundle: SSL bundle name 'pey'");
    bundled
        .withPropertyValues("spring.ssl.bundle.pem.pay.truststore.certificate=" + node.ca().toUri())
        .run(context ->
            assertThat(context.getBean(QuorumkeepClient.class).encrypt("pay/card", DATA, DATA))
                .isNotEmpty());
  }

  @Test
  void givenSslBundle_whenItIsUpdated_thenNewConnectionsUseTheNewCertificate() {
    DefaultSslBundleRegistry bundles =
        new DefaultSslBundleRegistry("pay", bundleOf(node.identity("stranger")));
    var builder =
        new ReloadingBundle(bundles, "pay", true)
            .applyTo(QuorumkeepClient.builder())
            .nodes(node.address());
    try (QuorumkeepClient before = builder.build();
        QuorumkeepClient after = builder.build()) {
      assertThatThrownBy(() -> before.encrypt("pay/card", DATA, DATA))
          .isInstanceOf(QuorumkeepException.PermissionDenied.class);

      bundles.updateBundle("pay", bundleOf(app));

      assertThat(after.encrypt("pay/card", DATA, DATA)).isNotEmpty();
    }
  }

  private static SslBundle bundleOf(TestIdentity identity) {
    return SslBundle.of(
        new PemSslStoreBundle(
            PemSslStoreDetails.forCertificate(identity.certificate().toUri().toString())
                .withPrivateKey(identity.privateKey().toUri().toString()),
            PemSslStoreDetails.forCertificate(node.ca().toUri().toString())));
  }

  @Test
  void givenOwnClientBean_whenStarting_thenNoSettingIsNeeded() {
    try (QuorumkeepClient own = node.client().withDeadline(Duration.ofMinutes(1))) {
      bare.withBean(QuorumkeepClient.class, () -> own)
          .run(context -> assertThat(context.getBean(QuorumkeepClient.class)).isSameAs(own));
    }
  }

  @Test
  void givenDataJpaTest_whenItsSliceIsLoaded_thenItHasTheClient() throws ClassNotFoundException {
    String slice =
        SpringBootVersion.getVersion().startsWith("3.")
            ? "test.autoconfigure.orm.jpa"
            : "data.jpa.test.autoconfigure";
    Class<?> annotation =
        Class.forName("org.springframework.boot." + slice + ".AutoConfigureDataJpa");

    assertThat(ImportCandidates.load(annotation, null).getCandidates())
        .contains(QuorumkeepAutoConfiguration.class.getName());
  }

  @Test
  void givenTheProperties_whenAnIdeReadsTheMetadata_thenTheyAreDescribed() throws IOException {
    Path classes = Path.of(System.getProperty("basedir", "."), "target", "classes");

    assertThat(Files.readString(classes.resolve("META-INF/spring-configuration-metadata.json")))
        .contains(
            "\"quorumkeep.ssl-bundle\"",
            "Name of an SSL bundle",
            "\"quorumkeep.jpa.key\"",
            "management.health.quorumkeep.enabled");
  }
}
