// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.oidc;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.settings.ClientSettings;
import io.quorumkeep.tls.TestPki;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class OidcSessionTest {
  @TempDir Path home;

  private final Map<String, String> environment = new HashMap<>();
  private final List<String> messages = new ArrayList<>();
  private FakeProvider provider;
  private TokenStore store;

  @BeforeEach
  void start() throws Exception {
    TestPki pki = TestPki.create(home, "provider");
    provider = new FakeProvider(pki);
    environment.put("QUORUMKEEP_OIDC_ISSUER", provider.issuer);
    environment.put("QUORUMKEEP_OIDC_CLIENT_ID", "cli");
    environment.put("QUORUMKEEP_OIDC_CA", pki.authority().toString());
    store = new TokenStore(home, OidcSettings.of(settings()));
  }

  @AfterEach
  void stop() {
    provider.close();
  }

  private ClientSettings settings() {
    return ClientSettings.load(environment, home, Optional.empty());
  }

  private OidcSession session() {
    return new OidcSession(settings(), home, Clock.systemUTC(), messages::add);
  }

  private OidcProvider discover() {
    return new OidcProvider(OidcSettings.of(settings()), Clock.systemUTC());
  }

  private String token() {
    return session().idTokens().get();
  }

  private void storeDueTokens(Instant expiry) {
    store.write(new Tokens("me", "old", "first", Instant.EPOCH, expiry));
  }

  @Test
  void givenExpiredToken_whenInterruptedThreadsNeedIt_thenItIsRefreshedOnceAndStored() {
    storeDueTokens(Instant.EPOCH);
    String fresh = provider.issue(Map.of(), Map.of("refresh_token", "second"));
    Supplier<String> interrupted =
        () -> {
          Thread.currentThread().interrupt();
          return token();
        };

    var calls =
        Stream.generate(
                () -> CompletableFuture.supplyAsync(interrupted, task -> new Thread(task).start()))
            .limit(8)
            .toList();

    assertThat(calls).map(CompletableFuture::join).containsOnly(fresh);
    assertThat(provider.requests).hasSize(1);
    assertThat(store.read().orElseThrow().refreshToken()).isEqualTo("second");
  }

  @Test
  void givenProviderOutage_whenRefreshing_thenTheLoginSurvives() {
    storeDueTokens(Instant.MAX);
    provider.respond(503, Map.of());
    assertThat(token()).isEqualTo("old");

    storeDueTokens(Instant.EPOCH);
    provider.respond(503, Map.of());
    assertThatThrownBy(this::token).hasMessageEndingWith("is unavailable: HTTP status 503");

    String fresh = provider.issue(Map.of(), Map.of());
    assertThat(token()).isEqualTo(fresh);
    assertThat(store.read().orElseThrow().refreshToken()).isEqualTo("first");
  }

  @ParameterizedTest
  @ValueSource(strings = {"iss", "aud", "sub"})
  void givenWrongClaim_whenRefreshing_thenTheTokenIsRefused(String claim) {
    storeDueTokens(Instant.EPOCH);
    String wrong = provider.issue(Map.of(claim, "other"), Map.of());

    assertThatThrownBy(this::token)
        .hasMessageContainingAll("ID token", "run 'quorumkeep login'")
        .hasMessageNotContaining(wrong);
  }

  @Test
  void givenClientSecretAndNoIdToken_whenRefreshing_thenItIsSentAndTheUserIsTold()
      throws IOException {
    Path secret = Files.writeString(home.resolve("secret"), "s3\r\n");
    environment.put("QUORUMKEEP_OIDC_CLIENT_SECRET_FILE", secret.toString());
    provider.metadata.put("token_endpoint_auth_methods_supported", List.of("client_secret_post"));
    storeDueTokens(Instant.EPOCH);
    provider.respond(200, Map.of("token_type", "Bearer", "access_token", "unused"));

    assertThatThrownBy(this::token).hasMessageContaining("no ID token");
    assertThat(provider.requests.get(0).split("&", -1))
        .containsOnlyOnce("client_secret=s3", "client_id=cli");
  }

  @Test
  void givenUnsafeProvider_whenRefreshing_thenNoTokenIsSent() {
    storeDueTokens(Instant.EPOCH);
    provider.metadata.put("token_endpoint", provider.issuer.replace("https", "http"));
    assertThatThrownBy(this::token).hasMessageContaining("no token endpoint that uses HTTPS");
    provider.metadata.put("issuer", provider.issuer + "/");
    assertThatThrownBy(this::token).hasMessageContaining("it is for the issuer");
    provider.metadata.put("padding", "x".repeat(256 << 10));
    assertThatThrownBy(this::token).hasMessageContaining("sent more than");
    environment.remove("QUORUMKEEP_OIDC_CA");
    assertThatThrownBy(this::token).hasMessageContaining("set QUORUMKEEP_OIDC_CA");
    assertThat(provider.requests).isEmpty();
  }

  @Test
  void givenRunningCommand_whenTheLoginChanges_thenItGetsNoToken() {
    store.write(new Tokens("me", "mine", "first", Instant.MAX, Instant.MAX));
    Supplier<String> running = session().idTokens();

    provider.respond(503, Map.of());
    assertThatThrownBy(session()::logOut).hasMessageContaining("503");
    assertThat(messages).anyMatch(message -> message.contains("not revoked"));
    assertThatThrownBy(running::get).hasMessageContaining("not logged in");

    store.write(new Tokens("other", "theirs", "", Instant.MAX, Instant.MAX));
    assertThatThrownBy(running::get).hasMessageContaining("another person");
  }

  @ParameterizedTest
  @CsvSource({
    "code=c, nonce",
    "code=c&iss=other, not from the configured issuer",
    "error=access_denied, access_denied"
  })
  void givenBadRedirect_whenLoggingIn_thenNothingIsStored(String query, String problem) {
    provider.issue(Map.of("nonce", "replayed"), Map.of());

    assertThatThrownBy(() -> session().logInWithBrowser(0, true, uri -> redirect(uri, query)))
        .isInstanceOf(LoginException.class)
        .hasMessageContaining(problem);
    assertThat(store.read()).isEmpty();
  }

  private static void redirect(URI authorization, String query) {
    Map<String, List<String>> asked = URLUtils.parseParameters(authorization.getRawQuery());
    String callback =
        asked.getOrDefault("redirect_uri", List.of()).get(0) + "?" + query + "&state=";
    assertThat(get(callback + "guessed")).isEqualTo(400);
    assertThat(get(callback + asked.getOrDefault("state", List.of()).get(0))).isEqualTo(200);
  }

  private static int get(String url) {
    try {
      return new HTTPRequest(HTTPRequest.Method.GET, URI.create(url)).send().getStatusCode();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Keycloak can demand PKCE, and Google calls the address verification_url. */
  @Test
  void givenProviderWithPkce_whenLoggingInWithADeviceCode_thenChallengeAndVerifierAreSent()
      throws InterruptedException {
    provider.metadata.put("code_challenge_methods_supported", List.of("S256"));
    provider.respond(
        200,
        Map.of(
            "device_code",
            "d",
            "user_code",
            "U",
            "verification_url",
            provider.issuer,
            "expires_in",
            50));
    String token = provider.issue(Map.of(), Map.of());

    assertThat(new DeviceFlow(discover(), seconds -> {}).run(messages::add).idToken())
        .isEqualTo(token);
    String verifier =
        requireNonNull(URLUtils.parseParameters(provider.requests.get(1)).get("code_verifier"))
            .get(0);
    assertThat(provider.requests.get(0))
        .contains(
            "code_challenge_method=S256",
            "code_challenge="
                + CodeChallenge.compute(CodeChallengeMethod.S256, new CodeVerifier(verifier)));
    assertThat(messages).singleElement().asString().contains(provider.issuer);
  }

  @Test
  void givenDeviceCodeThatNobodyEnters_whenPolling_thenItBacksOffAndEnds() {
    provider.respond(
        200,
        Map.of(
            "device_code",
            "d",
            "user_code",
            "U",
            "verification_uri",
            provider.issuer,
            "expires_in",
            50));
    provider.respond(400, Map.of("error", "authorization_pending"));
    provider.respond(400, Map.of("error", "slow_down"));
    provider.respond(502, Map.of());
    provider.respond(400, Map.of("error", "authorization_pending"));
    List<Long> pauses = new ArrayList<>();

    assertThatThrownBy(() -> new DeviceFlow(discover(), pauses::add).run(messages::add))
        .hasMessageContaining("expired");
    assertThat(pauses).containsExactly(5L, 5L, 10L, 20L);
  }

  @ParameterizedTest
  @CsvSource({
    "login, CERT, me.pem, keep only one",
    "login --cert me.pem, CERT, '', would override the login",
    "login --device --port 8000, CERT, '', do not apply to --device",
    "login, OIDC_ISSUER, 127.0.0.1, must be an https URL",
    "login, OIDC_CLIENT_ID, '', QUORUMKEEP_OIDC_CLIENT_ID is missing",
    "login --no-browser, OIDC_SCOPES, email, must include openid"
  })
  void givenWrongSettings_whenLoggingIn_thenItSaysWhy(
      String command, String name, String value, String problem) {
    CliRun cli = new CliRun(home);
    environment.forEach(cli::with);

    assertThat(cli.with("QUORUMKEEP_" + name, value).run(command.split(" "))).isEqualTo(1);
    assertThat(cli.err()).contains(problem);
  }
}
