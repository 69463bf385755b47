// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.jwt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.api.auth.AuthenticationException;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.node.domain.credential.TokenCommand;
import io.quorumkeep.node.runtime.config.IssuerSettings;
import io.quorumkeep.node.runtime.config.IssuerSettings.JwksLocation;
import io.quorumkeep.node.runtime.config.JwtClaimRule;
import io.quorumkeep.node.runtime.config.JwtGroupMapping;
import io.quorumkeep.node.runtime.time.ManualScheduler;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JwtAuthenticatorTest {
  private static final String NOT_SIGNED = "this is not a JWT signed by a configured issuer";
  private static final String CALLER = "caller";
  private static final String PRINCIPAL = "spiffe://example.org/ci/payments";
  private static final long END = Duration.ofDays(1).toSeconds();
  private static final List<JwtClaimRule> RULES =
      List.of(
          new JwtClaimRule(Map.of("sub", "job:boss"), "spiffe://example.org/admin"),
          new JwtClaimRule(Map.of("sub", "job:{name...}"), "spiffe://example.org/ci/{name...}"));

  @TempDir Path directory;
  private final ManualScheduler thread = new ManualScheduler();
  private final JwtAuthenticator jwtAuthenticator = new JwtAuthenticator(thread, thread);
  private MockIssuer server;
  private ECKey key;

  @BeforeEach
  void startServer() throws Exception {
    server = new MockIssuer(directory);
    key = newKey("first");
    publish(key);
  }

  @AfterEach
  void stopServer() {
    server.close();
  }

  @Test
  void givenDiscovery_whenATokenComesBeforeTheKeys_thenItWaitsAndNamesItsIssuerAndEnd()
      throws JOSEException {
    jwtAuthenticator.add(settings(discovery()), thread);

    CompletableFuture<CallerIdentity> who = jwtAuthenticator.identify(token(key), CALLER);
    assertThat(who).isNotDone();
    thread.runFor(Duration.ZERO);

    assertThat(who.join().principal()).hasToString(PRINCIPAL);
    assertThat(who.join().login())
        .extracting(Login::credential, Login::end, Login::ofPeople)
        .containsExactly("issuers/ci", Instant.ofEpochSecond(END), false);
    assertThat(principal(token(key, "sub", "job:boss"))).isEqualTo("spiffe://example.org/admin");
    assertThat(server.requests).containsExactly(MockIssuer.DISCOVERY, MockIssuer.KEYS);
  }

  @Test
  void givenOneRealmForPeopleAndMachines_whenTokensCome_thenTheAudienceChoosesTheEntry()
      throws JOSEException {
    jwtAuthenticator.add(
        new IssuerSettings(
            "corp",
            server.url(),
            "cli",
            discovery(),
            RULES,
            true,
            IssuerSettings.LONGEST,
            JwtGroupMapping.NONE),
        thread);
    start(discovery());

    assertThat(identify(token(key)).join().login())
        .extracting(Login::credential, Login::ofPeople)
        .containsExactly("issuers/ci", false);
    assertThat(identify(token(key, "aud", "cli")).join().login())
        .extracting(Login::credential, Login::ofPeople)
        .containsExactly("issuers/corp", true);
    assertRefused(token(key, "aud", List.of("cli", "quorumkeep")), "only one of them");
    assertRefused(token(key, "sub", "person:payments"), "claims: sub does not match");
  }

  @Test
  void givenSignedToken_whenAClaimIsWrong_thenItsHolderIsToldWhich() throws JOSEException {
    start(discovery());

    assertRefused(token(key, "aud", "another"), "audience quorumkeep");
    assertRefused(token(key, "aud", List.of()), "audience quorumkeep");
    assertRefused(token(key, "exp", 0), "has expired");
    assertRefused(token(key, "nbf", 61), "is not yet valid");
    assertRefused(token(key, "sub", "person:payments"), "no rule");
    assertRefused(token(key, "sub", "job:../admin"), "not map to a principal");
    Map<String, Object> endless = claims();
    endless.remove("exp");
    assertRefused(
        signed(header(key).build(), endless, new ECDSASigner(key)), "must have an expiration time");
    assertThat(principal(token(key, "nbf", 60))).isEqualTo(PRINCIPAL);
    assertThat(principal(token(key, "aud", List.of("another", "quorumkeep")))).isEqualTo(PRINCIPAL);
    assertThat(identify(token(key, "exp", 1L << 50)).join().login())
        .extracting(Login::end)
        .isEqualTo(Instant.EPOCH.plus(Duration.ofDays(366)));
  }

  @Test
  void givenTokenThatTheIssuerDidNotSignAsSuch_whenShown_thenTheWordsAreAlwaysTheSame()
      throws JOSEException {
    start(discovery());
    String[] good = token(key).split("\\.", -1);
    String[] boss = token(key, "sub", "job:boss").split("\\.", -1);
    JWSSigner own = new ECDSASigner(key);
    ECKey stranger = newKey("first");

    for (String text :
        List.of(
            "",
            "a.b.c",
            encoded("null") + "." + good[1] + "." + good[2],
            good[0] + "." + encoded("null") + "." + good[2],
            good[0] + "." + encoded("{\"a\":" + "[".repeat(10_000)) + "." + good[2],
            good[0] + "." + boss[1] + "." + good[2],
            good[0] + "." + good[1] + "." + Base64URL.encode(new byte[64]),
            encoded("{\"alg\":\"none\"}") + "." + good[1] + ".",
            token(key, "iss", server.url() + "/"),
            token(key, "filler", "x".repeat(16 << 10)),
            token(stranger, "aud", "another"),
            signed(
                header(stranger).jwk(stranger.toPublicJWK()).build(),
                claims(),
                new ECDSASigner(stranger)),
            signed(
                header(key).criticalParams(Set.of("x")).customParam("x", 1).build(), claims(), own),
            signed(
                new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("first").build(),
                claims(),
                new MACSigner(key.toECPublicKey().getEncoded())))) {
      assertRefused(text, NOT_SIGNED);
    }
  }

  @Test
  @Tag("slow")
  void givenKeysOfRsa_whenTheySign_thenOnlyLongOnesWithTheirOwnAlgorithmCount() throws Exception {
    RSAKey rsa = new RSAKeyGenerator(2048).keyID("rsa").algorithm(JWSAlgorithm.PS256).generate();
    RSAKey weak = new RSAKeyGenerator(1024, true).keyID("weak").generate();
    publish(rsa, weak);
    start(discovery());

    JWSSigner signer = new RSASSASigner(rsa);
    assertThat(principal(signed(new JWSHeader(JWSAlgorithm.PS256), claims(), signer)))
        .isEqualTo(PRINCIPAL);
    assertRefused(signed(new JWSHeader(JWSAlgorithm.RS256), claims(), signer), NOT_SIGNED);
    assertThat(new JwksSource(settings(discovery())).read().count()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void givenRotation_whenTokensCome_thenTheNewKeyCountsAtOnceAndTheOldOneEnds()
      throws JOSEException {
    start(discovery());
    thread.runFor(JwksRefresher.PAUSE);
    ECKey next = newKey("second");

    publish(key, next);
    assertThat(principal(token(next))).isEqualTo(PRINCIPAL);
    assertThat(principal(token(key))).isEqualTo(PRINCIPAL);

    publish(next);
    thread.runFor(JwksRefresher.INTERVAL);
    assertRefused(token(key), NOT_SIGNED);

    publish();
    thread.runFor(JwksRefresher.INTERVAL);
    assertRefused(token(next), NOT_SIGNED);
  }

  @Test
  void givenUnknownKey_whenItsTokensComeAllTheTime_thenTheIssuerIsAskedOnceInEachPause()
      throws JOSEException {
    start(new JwksLocation(null, server.url() + MockIssuer.KEYS, server.authority, null));
    String token = token(newKey("unknown"));
    List<CompletableFuture<CallerIdentity>> answers = new ArrayList<>();

    for (int second = 0; second < 12; second++) {
      for (int i = 0; i < 20; i++) {
        answers.add(jwtAuthenticator.identify(token, CALLER));
      }
      thread.runFor(Duration.ofSeconds(1));
    }

    assertThat(answers).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(server.requests).hasSize(1 + 2);
  }

  @Test
  void givenForgeriesThatFillTheLine_whenTokensCome_thenOnlyNewOnesOfThatCallerAreRefused()
      throws JOSEException {
    start(discovery());
    String known = token(key);
    assertThat(principal(known)).isEqualTo(PRINCIPAL);
    thread.runFor(JwksRefresher.INTERVAL);
    String forged = known.substring(0, known.lastIndexOf('.') + 1) + Base64URL.encode(new byte[64]);

    for (int i = 0; i < JwtSignatureVerifier.MAX_WAITING / 2; i++) {
      assertThat(jwtAuthenticator.identify(forged, CALLER)).isNotDone();
    }

    assertThat(jwtAuthenticator.identify(known, CALLER)).isCompleted();
    assertThatThrownBy(jwtAuthenticator.identify(token(key, "sub", "job:new"), CALLER)::join)
        .cause()
        .isInstanceOfSatisfying(
            RequestFailedException.class,
            e -> assertThat(e.failure()).isEqualTo(RequestFailure.OVERLOADED));
    CompletableFuture<CallerIdentity> other =
        jwtAuthenticator.identify(token(key, "sub", "job:other"), "other");
    thread.runFor(Duration.ofSeconds(1));
    assertThat(other.join().principal().uri()).endsWith("/ci/other");
    assertThat(principal(token(key, "sub", "job:new"))).endsWith("/ci/new");
  }

  @Test
  void givenTokenThatHasPassed_whenItEndsOrItsKeyIsReplaced_thenItIsRefused() throws JOSEException {
    start(discovery());
    String brief = token(key, "exp", 10);
    String lasting = token(key);
    assertThat(principal(brief)).isEqualTo(principal(lasting));

    thread.runFor(Duration.ofSeconds(10));
    assertRefused(brief, "has expired");

    publish(newKey(key.getKeyID()));
    thread.runFor(JwksRefresher.INTERVAL);
    assertRefused(lasting, NOT_SIGNED);
  }

  @Test
  void givenIssuerThatIsDown_whenTokensCome_thenKnownKeysCountAndTheRestMustRetry()
      throws JOSEException {
    start(discovery());
    server.pages.remove(MockIssuer.KEYS);
    thread.runFor(JwksRefresher.INTERVAL);

    assertStatus(token(newKey("second")), 503);
    assertThat(principal(token(key))).isEqualTo(PRINCIPAL);
    assertThat(jwtAuthenticator.agesOfKeys())
        .hasEntrySatisfying("ci", age -> assertThat(age.get()).hasMinutes(1));
    publish(key);
    thread.runFor(JwksRefresher.INTERVAL);
    assertRefused(token(newKey("second")), NOT_SIGNED);
  }

  @Test
  void givenIssuerThatStaysDown_whenHoursPass_thenItsKeysEnd() {
    // The clock alone moves on, without a reading for each minute.
    ManualScheduler clock = new ManualScheduler();
    JwksRefresher watch = new JwksRefresher(settings(discovery()), thread, clock);
    watch.start();
    thread.runFor(Duration.ZERO);
    server.pages.remove(MockIssuer.KEYS);
    clock.runFor(JwksRefresher.MAX_AGE.minusSeconds(1));
    thread.runFor(JwksRefresher.INTERVAL);
    assertThat(watch.find(keys -> keys.find(header(key).build())).join()).isPresent();
    clock.runFor(Duration.ofSeconds(1));
    assertThat(watch.find(keys -> keys.find(header(key).build()))).isCompletedExceptionally();
  }

  @Test
  void givenBundleOfSpiffe_whenTokensHaveNoIssuer_thenOnlyItsKeysForTokensCountAsTheFileChanges()
      throws Exception {
    ECKey authority = new ECKey.Builder(newKey("ca")).keyUse(new KeyUse("x509-svid")).build();
    ECKey forTokens = new ECKey.Builder(key).keyUse(new KeyUse("jwt-svid")).build();
    Path bundle = Files.writeString(directory.resolve("bundle"), new JWKSet(authority).toString());
    String any = "spiffe://example.org/{path...}";
    jwtAuthenticator.add(
        new IssuerSettings(
            "spire",
            "",
            "quorumkeep",
            new JwksLocation(bundle, null, null, null),
            List.of(new JwtClaimRule(Map.of("sub", any), any)),
            false,
            IssuerSettings.LONGEST,
            JwtGroupMapping.NONE),
        thread);
    Map<String, Object> svid = Map.of("sub", PRINCIPAL, "aud", "quorumkeep", "exp", END);

    assertRefused(signed(header(authority).build(), svid, new ECDSASigner(authority)), NOT_SIGNED);
    Files.writeString(bundle, new JWKSet(List.of(authority, forTokens)).toString());
    thread.runFor(JwksRefresher.PAUSE);
    assertThat(principal(signed(header(key).build(), svid, new ECDSASigner(key))))
        .isEqualTo(PRINCIPAL);
  }

  @Test
  void givenTokenFile_whenItChanges_thenTheNewTokenIsShown() throws IOException {
    Path file = Files.writeString(directory.resolve("token"), "one\n");
    start(new JwksLocation(null, server.url() + MockIssuer.KEYS, server.authority, file));

    Files.writeString(file, "two");
    thread.runFor(JwksRefresher.INTERVAL);

    assertThat(server.requests).containsExactly("/keys Bearer one", "/keys Bearer two");
  }

  @Test
  @Tag("slow")
  void givenIssuerThatCannotBeTrusted_whenItsKeysAreRead_thenTheOperatorIsToldWhy() {
    JwksSource source = new JwksSource(settings(discovery()));

    assertThatThrownBy(new JwksSource(settings(new JwksLocation(null, null, null, null)))::read)
        .hasMessageContaining("SSLHandshakeException");
    for (String page : List.of("<html>", "null", "{}", "{\"keys\": 1}")) {
      server.pages.put(MockIssuer.KEYS, page);
      assertThatThrownBy(source::read).hasMessageContaining("its keys cannot be used");
    }
    server.pages.put(MockIssuer.KEYS, " ".repeat(300_000));
    assertThatThrownBy(source::read).hasMessageContaining("longer than 262144 bytes");
    server.discover(server.url(), server.url().replace("https", "http") + MockIssuer.KEYS);
    assertThatThrownBy(source::read).hasMessageContaining("no jwks_uri that begins with https://");
    server.discover(server.url() + "/other", server.url() + MockIssuer.KEYS);
    assertThatThrownBy(source::read).hasMessageContaining("names an issuer other than");
  }

  @Test
  void givenUnreadableKeysAndLongType_whenATokenComes_thenItCounts() throws JOSEException {
    server.pages.put(
        MockIssuer.KEYS,
        "{\"keys\": [null, {\"kty\": \"EC\", \"crv\": \"new\"}, " + key.toPublicJWK() + "]}");
    start(discovery());
    JWSSigner own = new ECDSASigner(key);

    assertThat(
            principal(
                signed(
                    header(key).type(new JOSEObjectType("application/AT+jwt")).build(),
                    claims(),
                    own)))
        .isEqualTo(PRINCIPAL);
    assertRefused(
        signed(header(key).type(new JOSEObjectType("logout+jwt")).build(), claims(), own),
        "typ must be");
  }

  @Test
  void givenTokenOfAJwt_whenTrustInItsIssuerEnds_thenItEndsToo() throws JOSEException {
    start(discovery());
    CallerIdentity who = identify(token(key)).join();
    LoginToken token =
        LoginToken.of(
            new TokenCommand.Create("id", Duration.ofDays(1), false, null, false, ""),
            who.principal(),
            Objects.requireNonNull(who.login()),
            thread.now(),
            Instant.MAX);
    assertThat(jwtAuthenticator.confirm(token).join().principal()).isEqualTo(who.principal());
    thread.runFor(Duration.ofSeconds(2));

    assertEnded(new JwtAuthenticator(thread, thread), token, "no longer configured");
    assertEnded(restarted(RULES.subList(0, 1), IssuerSettings.LONGEST), token, "rule");
    assertEnded(restarted(RULES, Duration.ofSeconds(1)), token, "maxLifetime");
    publish(newKey(key.getKeyID()));
    thread.runFor(JwksRefresher.INTERVAL);
    assertEnded(jwtAuthenticator, token, "withdrawn");
  }

  private JwtAuthenticator restarted(List<JwtClaimRule> rules, Duration maxLifetime) {
    JwtAuthenticator next = new JwtAuthenticator(thread, thread);
    next.add(
        new IssuerSettings(
            "ci",
            server.url(),
            "quorumkeep",
            discovery(),
            rules,
            false,
            maxLifetime,
            JwtGroupMapping.NONE),
        thread);
    return next;
  }

  private void assertEnded(JwtAuthenticator at, LoginToken token, String words) {
    CompletableFuture<CallerIdentity> who = at.confirm(token);
    thread.runFor(Duration.ZERO);
    assertThatThrownBy(() -> who.getNow(null))
        .cause()
        .isInstanceOf(AuthenticationException.class)
        .hasMessageContaining(words);
  }

  private JwksLocation discovery() {
    return new JwksLocation(null, null, server.authority, null);
  }

  private IssuerSettings settings(JwksLocation place) {
    return new IssuerSettings(
        "ci",
        server.url(),
        "quorumkeep",
        place,
        RULES,
        false,
        IssuerSettings.LONGEST,
        JwtGroupMapping.NONE);
  }

  private void start(JwksLocation place) {
    jwtAuthenticator.add(settings(place), thread);
    thread.runFor(Duration.ZERO);
  }

  private void publish(JWK... keys) {
    server.pages.put(MockIssuer.KEYS, new JWKSet(List.of(keys)).toString());
  }

  private CompletableFuture<CallerIdentity> identify(String token) {
    CompletableFuture<CallerIdentity> who = jwtAuthenticator.identify(token, CALLER);
    thread.runFor(Duration.ZERO);
    assertThat(who).isDone();
    return who;
  }

  private String principal(String token) {
    return identify(token).join().principal().uri();
  }

  private void assertRefused(String token, String words) {
    assertThatThrownBy(identify(token)::join)
        .cause()
        .isInstanceOf(AuthenticationException.class)
        .hasMessageContaining(words);
  }

  private void assertStatus(String token, int code) {
    assertThatThrownBy(identify(token)::join)
        .cause()
        .isInstanceOfSatisfying(
            HttpRefusal.class, refusal -> assertThat(refusal.httpCode()).isEqualTo(code));
  }

  private Map<String, Object> claims() {
    return new HashMap<>(
        Map.of("iss", server.url(), "aud", "quorumkeep", "sub", "job:payments", "exp", END));
  }

  private String token(ECKey by) throws JOSEException {
    return signed(header(by).build(), claims(), new ECDSASigner(by));
  }

  private String token(ECKey by, String claim, Object value) throws JOSEException {
    Map<String, Object> claims = claims();
    claims.put(claim, value);
    return signed(header(by).build(), claims, new ECDSASigner(by));
  }

  private static JWSHeader.Builder header(ECKey by) {
    return new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(by.getKeyID());
  }

  private static String signed(JWSHeader header, Map<String, Object> claims, JWSSigner signer)
      throws JOSEException {
    JWSObject token = new JWSObject(header, new Payload(claims));
    token.sign(signer);
    return token.serialize();
  }

  private static String encoded(String json) {
    return Base64URL.encode(json.getBytes(UTF_8)).toString();
  }

  private static ECKey newKey(String id) throws JOSEException {
    return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
  }
}
