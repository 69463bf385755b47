// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.api.auth.AuthenticationException;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.api.auth.LoginVerifier;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.transport.grpc.TestPki;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.CreateCredentialResponse;
import io.quorumkeep.v1.RevokeCredentialRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Logins, and the life of their tokens. */
@Isolated
class VaultAuthEndpointsTest {
  private static final String DENIED = "403 permission denied";
  private static final String INVALID = DENIED + ": invalid token";
  private static final String APP = "spiffe://quorumkeep.test/app";
  private static final String JWT = "made.by.issuer";

  private Path files;
  private HttpFixture http;
  private VaultCaller admin;
  private VaultCaller nobody;

  @BeforeEach
  void start(@TempDir Path directory) {
    files = directory;
    SingleNode node = SingleNode.start();
    http =
        HttpFixture.of(
            node,
            directory,
            new LoginVerifier(
                node.logins(),
                (jwt, caller) -> issuer(jwt),
                token ->
                    CompletableFuture.completedFuture(
                        new CallerIdentity(token.principal(), token.login()))));
    admin = VaultCaller.admin(http);
    nobody = new VaultCaller(http, "", "");
  }

  @AfterEach
  void stop() {
    http.close();
  }

  @Test
  void givenLoginByCertificate_whenTheTokenIsRevoked_thenItWorksNoMore() {
    VaultCaller.Reply login = admin.write("auth/cert/login", "{'name':'any'}");
    VaultCaller holder = holder(login);

    assertThat(login.at("auth.lease_duration").number(0)).isEqualTo(3_600);
    assertThat(holder.write("t/keys/k", "").code()).isEqualTo(200);
    VaultCaller.Reply self = holder.read("auth/token/lookup-self");
    assertThat(self.data("display_name")).isEqualTo(SingleNode.ADMIN.toString());
    assertThat(self.data("accessor")).isEqualTo(login.at("auth.accessor").text());
    assertThat(self.at("data.ttl").number(0)).isBetween(3_500L, 3_600L);
    VaultCaller.Reply asBearer =
        nobody.send("GET", "t/keys/k", "", "Authorization", "Bearer " + holder.token());
    assertThat(asBearer.code()).isEqualTo(200);

    assertThat(holder.write("auth/token/revoke-self", "").code()).isEqualTo(204);

    assertThat(holder.write("t/encrypt/k", "{'plaintext':''}").error()).isEqualTo(INVALID);
    assertThat(holder.read("auth/token/lookup-self").error()).isEqualTo(INVALID);
  }

  @Test
  void givenTwoTokens_whenOneIsRenewed_thenOnlyThatOutlivesItsHour() {
    VaultCaller renewed = holder(admin.write("auth/cert/login", ""));
    VaultCaller left = holder(admin.write("auth/cert/login", ""));

    VaultCaller.Reply lease = renewed.write("auth/token/renew-self", "{'increment':'2h'}");
    http.node().advance(Duration.ofMinutes(90));

    assertThat(lease.at("auth.lease_duration").number(0)).isEqualTo(7_200);
    assertThat(holder(lease).write("t/random", "").code()).isEqualTo(200);
    assertThat(left.write("t/random", "").error()).isEqualTo(INVALID);
    assertThat(left.write("auth/token/renew-self", "").error()).isEqualTo(INVALID);
  }

  @Test
  void givenCredential_whenUsedAsAppRole_thenTheTokenIsOfItsPrincipal() {
    String secret =
        admin.gateway(
            CreateCredentialRequest.newBuilder().setCredentialId("app").setPrincipal(APP).build(),
            (CreateCredentialResponse made) -> made.getSecret().toStringUtf8());

    VaultCaller holder = holder(nobody.write("auth/approle/login", appRole("app", secret)));

    assertThat(holder.read("auth/token/lookup-self").data("meta.principal")).isEqualTo(APP);
    assertThat(holder.write("t/random", "").error()).isEqualTo(DENIED);
    // A wrong proof is not made good by the certificate of the connection.
    assertThat(
            List.of(
                admin.write("auth/approle/login", appRole("app", secret + "0")),
                admin.write("auth/approle/login", appRole("other", secret)),
                admin.write("auth/approle/login", "{'role_id':'app'}"),
                admin.write("auth/kubernetes/login", "{'role':'app','jwt':'a.b.c'}"),
                nobody.write("auth/cert/login", "")))
        .extracting(VaultCaller.Reply::error)
        .containsOnly(DENIED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"jwt", "kubernetes", "clusters/east"})
  void givenJwt_whenShownAtAnyMount_thenTheTokenEndsWithIt(String mount) {
    VaultCaller.Reply login =
        nobody.write("auth/" + mount + "/login", "{'role':'any','jwt':'" + JWT + "'}");

    VaultCaller.Reply self = holder(login).read("auth/token/lookup-self");
    assertThat(self.data("meta.principal")).isEqualTo(APP);
    assertThat(self.data("meta.credential")).isEqualTo("issuers/ci");
    assertThat(login.at("auth.lease_duration").number(0)).isBetween(500L, 601L);
  }

  @Test
  void givenFailedLogins_whenRepeated_thenEachIsLoggedOnceAndOnlyAProvedCallerIsToldWhy() {
    admin.gateway(
        CreateCredentialRequest.newBuilder().setCredentialId("stolen").setPrincipal(APP).build());
    admin.gateway(RevokeCredentialRequest.newBuilder().setName("credentials/stolen").build());
    Logger logger =
        (Logger) LoggerFactory.getLogger("io.quorumkeep.node.transport.http.FailedLoginLogger");
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);

    for (int i = 0; i < 3; i++) {
      assertThat(nobody.write("auth/approle/login", appRole("stolen", "x")).error())
          .isEqualTo(DENIED);
      assertThat(nobody.write("auth/jwt/login", "{'jwt':'for.another.audience'}").error())
          .isEqualTo(DENIED + ": wrong audience");
    }

    logger.detachAppender(lines);
    assertThat(lines.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .satisfiesExactly(
            line -> assertThat(line).contains("127.0.0.1", "credentials/stolen was revoked"),
            line -> assertThat(line).contains("127.0.0.1", "issuers/ci: wrong audience"));
  }

  @Test
  @Tag("slow")
  void givenTokenOfACertificate_whenItsCaIsRemoved_thenItIsRefused() throws IOException {
    VaultCaller holder = holder(admin.write("auth/cert/login", ""));
    assertThat(holder.write("t/random", "").code()).isEqualTo(200);

    Files.write(files.resolve("client-ca.pem"), new TestPki().authority().readAllBytes());

    await().until(() -> holder.write("t/random", "").code() == 403);
    assertThat(holder.write("auth/token/renew-self", "").error()).contains("no longer trusted");

    Logger logger =
        (Logger)
            LoggerFactory.getLogger(
                "io.quorumkeep.node.transport.netty.CertificateRejectionLogger");
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    assertThatThrownBy(() -> new VaultCaller(http, "late", "").write("auth/cert/login", ""))
        .hasCauseInstanceOf(IOException.class);
    logger.detachAppender(lines);
    assertThat(lines.list)
        .anyMatch(line -> line.getFormattedMessage().contains("certificate failed"));
  }

  /** An issuer that has made one token, for ten minutes. */
  private static CompletableFuture<CallerIdentity> issuer(String jwt) {
    Login login = Login.ofIssuer("ci", Instant.now().plusSeconds(600));
    if (jwt.equals("for.another.audience")) {
      return CompletableFuture.failedFuture(
          AuthenticationException.proved("JWT of issuers/ci", "wrong audience"));
    }
    return jwt.equals(JWT)
        ? CompletableFuture.completedFuture(new CallerIdentity(new Principal(APP), login))
        : CompletableFuture.failedFuture(new AuthenticationException("its signature is wrong"));
  }

  private static String appRole(String id, String secret) {
    return "{'role_id':'" + id + "','secret_id':'" + secret + "'}";
  }

  private VaultCaller holder(VaultCaller.Reply login) {
    assertThat(login.code()).isEqualTo(200);
    return new VaultCaller(http, "", login.at("auth.client_token").text());
  }
}
