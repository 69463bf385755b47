// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.api.ApiException;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.credential.CredentialKey;
import io.quorumkeep.node.domain.credential.CredentialSecret;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.machine.EventReplay;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.testing.Patience;
import io.quorumkeep.v1.AcceptCustodyRequest;
import io.quorumkeep.v1.ApproveProposalRequest;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.CreateTokenResponse;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.GetTokenRequest;
import io.quorumkeep.v1.GetTokenResponse;
import io.quorumkeep.v1.GuardedAction;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.ListTokensRequest;
import io.quorumkeep.v1.ListTokensResponse;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.ProlongCredentialRequest;
import io.quorumkeep.v1.RenewTokenRequest;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RevokeCredentialRequest;
import io.quorumkeep.v1.RevokeTokenRequest;
import io.quorumkeep.v1.RevokeTokensRequest;
import io.quorumkeep.v1.RevokeTokensResponse;
import io.quorumkeep.v1.RotateCredentialRequest;
import io.quorumkeep.v1.RotateKeyRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Credentials and tokens, as a protocol adapter uses them: through {@link LoginVerifier} and the
 * gateway.
 */
class LoginVerifierTest {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final Duration TIMEOUT = Patience.LIMIT;
  private static final Principal APP = new Principal("spiffe://quorumkeep.test/app");
  private static final CallerIdentity ADMIN = new CallerIdentity(SingleNode.ADMIN, null);
  private static final String KEY = "namespaces/pay/keys/card";
  private static final String NAME = "credentials/app";
  private static final Message USE = EncryptRequest.newBuilder().setName(KEY).build();
  private static final Message GET_TOKEN = GetTokenRequest.getDefaultInstance();

  private final SingleNode node = SingleNode.standingAt(START);
  private final ApiGateway gateway = node.gateway();
  private final LoginVerifier logins =
      new LoginVerifier(
          node.logins(),
          (jwt, caller) -> new LoginVerifier(node.logins()).ofJwt(jwt, caller),
          token ->
              CompletableFuture.completedFuture(
                  new CallerIdentity(token.principal(), token.login())));
  private String secret = "";

  @BeforeEach
  void start() {
    ask(
        ADMIN,
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/pay")
            .setKeyId("card")
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
            .build());
    grant("app", APP, Effect.EFFECT_ALLOW, Permission.values());
    secret = secretOf(ADMIN, creation("app", APP).build());
  }

  @AfterEach
  void stop() {
    try (node) {
      EventReplay.check(node.store());
    }
  }

  @Test
  void givenSecret_whenUsed_thenItActsAsThePrincipalAndTheRecordNamesIt() {
    long issuedIn = node.auditSequence();

    ask(holder(secret), USE);

    assertThat(secret).matches("qks_[0-9a-f]{48}");
    assertThat(lastRecord().principal()).isEqualTo(APP.uri());
    assertThat(lastRecord().details())
        .contains(new Detail("credential", NAME), new Detail("issued_in", "" + issuedIn));
    assertThat(logins.ofSignature("app", own -> Arrays.equals(own, bytes(secret)), "caller").join())
        .isEqualTo(holder(secret));
  }

  @Test
  void givenStrangers_whenTheyGuess_thenAllAreRefusedAlikeAndTheLogStaysAsItIs() {
    String other = secretOf(ADMIN, creation("other", APP).build());
    String token = token(holder(secret));
    long index = new StateReader(node.store()).cluster().appliedIndex();

    Stream.of(
            logins.ofSecret("app", bytes(other), "caller"),
            logins.ofSecret("app", bytes(token), "caller"),
            logins.ofSecret("app", new byte[0], "caller"),
            logins.ofSecret("nobody", bytes(secret), "caller"),
            logins.ofSecret("a/" + "x".repeat(5_000), bytes(secret), "caller"),
            logins.ofSignature("app", own -> false, "caller"),
            logins.ofToken(secret, "caller"),
            logins.ofToken("", "caller"),
            logins.ofToken(token.toUpperCase(Locale.ROOT), "caller"),
            logins.ofJwt("a.b.c", "caller"))
        .forEach(LoginVerifierTest::assertUnknown);

    assertThat(new StateReader(node.store()).cluster().appliedIndex()).isEqualTo(index);
  }

  @Test
  void givenSecretAndToken_whenAllRowsAreRead_thenNoneHoldsThem() {
    String token = token(holder(secret));

    for (Table table : Table.values()) {
      node.store()
          .scan(
              table,
              new byte[0],
              (key, row) -> {
                String both = new String(key, US_ASCII) + new String(row, US_ASCII);
                assertThat(both.contains(secret.substring(4))).isFalse();
                assertThat(both.contains(token.substring(4))).isFalse();
                return true;
              });
    }
  }

  /** The identities were found before the revocation, as on a node that lags. */
  @Test
  void givenRevocation_whenAcknowledged_thenNoKindOfRequestIsAllowedAnyMore() {
    Message change =
        RotateKeyRequest.newBuilder().setName(KEY).setRequestId(new UUID(1, 1).toString()).build();
    List<Message> requests =
        List.of(
            USE,
            RetrieveKeyRequest.newBuilder().setName(KEY).build(),
            GetKeyRequest.newBuilder().setName(KEY).build(),
            GetNodeStatusRequest.getDefaultInstance(),
            change);
    String token = token(holder(secret));
    List<CallerIdentity> callers = List.of(holder(secret), bearer(token));
    callers.forEach(who -> requests.forEach(request -> ask(who, request)));

    ask(ADMIN, RevokeCredentialRequest.newBuilder().setName(NAME).build());

    callers.forEach(who -> requests.forEach(request -> assertEnded(who, request)));
    assertThat(lastRecord().decision()).isEqualTo(AuditDecision.DENIED);
    assertUnknown(logins.ofSecret("app", bytes(secret), "caller"));
    assertThatThrownBy(() -> bearer(token)).hasMessageContaining("of this token was revoked");
  }

  @Test
  void givenRevokedCredential_whenItsNameIsUsedAgain_thenNothingOfTheOldOneWorks() {
    CallerIdentity old = holder(secret);
    CallerIdentity oldToken = bearer(token(old));
    ask(ADMIN, RevokeCredentialRequest.newBuilder().setName(NAME).build());

    String next = secretOf(ADMIN, creation("app", APP).build());

    ask(holder(next), USE);
    assertEnded(old, USE);
    assertEnded(oldToken, USE);
    assertUnknown(logins.ofSecret("app", bytes(secret), "caller"));
  }

  @Test
  void givenRotation_whenTheOverlapEnds_thenTheOldSecretAndItsTokensEnd() {
    CallerIdentity old = holder(secret);
    CallerIdentity oldToken = bearer(token(old));
    String next = rotate(600);

    node.advance(Duration.ofSeconds(599));
    ask(holder(secret), USE);
    ask(oldToken, USE);
    node.advance(Duration.ofSeconds(1));

    assertEnded(old, USE);
    assertEnded(oldToken, USE);
    ask(holder(next), USE);
  }

  @Test
  void givenTwoSecrets_whenOneMoreComesOrThePreviousIsRevoked_thenTheOldestEnds() {
    String second = rotate(600);
    String third = rotate(600);

    assertUnknown(logins.ofSecret("app", bytes(secret), "caller"));
    CallerIdentity previous = holder(second);
    ask(ADMIN, RevokeCredentialRequest.newBuilder().setName(NAME).setPreviousOnly(true).build());

    assertEnded(previous, USE);
    ask(holder(third), USE);
  }

  @Test
  void givenRotatedCredentialKey_whenSecretsOfBothVersionsAreUsed_thenBothWork() {
    ask(ADMIN, RotateKeyRequest.newBuilder().setName(CredentialKey.NAME.toString()).build());
    String next = rotate(600);

    ask(holder(secret), USE);
    ask(holder(next), USE);
    assertThat(new StateReader(node.store()).credentials("", 1).get(0).secrets())
        .extracting(CredentialSecret::keyVersion)
        .containsExactly(2, 1);
  }

  @Test
  void givenToken_whenRenewedForAYear_thenTheSameTextWorksUntilItsCredentialEnds() {
    String token = token(holder(secret));

    for (int month = 0; month < 13; month++) {
      ask(bearer(token), RenewTokenRequest.newBuilder().setLifetime(seconds(1 << 30)).build());
      node.advance(Duration.ofDays(month < 12 ? 30 : 4));
    }

    assertThat(tokenOf(bearer(token)).getExpireTime().getSeconds())
        .isEqualTo(START.plus(Duration.ofDays(365)).getEpochSecond());
    ask(ADMIN, ProlongCredentialRequest.newBuilder().setName(NAME).build());
    ask(bearer(token), RenewTokenRequest.newBuilder().setLifetime(seconds(1 << 30)).build());
    node.advance(Duration.ofDays(32).minusMillis(1));
    ask(bearer(token), USE);
    node.advance(Duration.ofMillis(1));
    assertEnded(bearer(token), RenewTokenRequest.getDefaultInstance());
    assertThat(new StateReader(node.store()).tokens()).isEmpty();
  }

  @Test
  void givenCredential_whenItExpires_thenItIsRefusedUntilItIsProlonged() {
    CallerIdentity who = holder(secret);
    node.advance(Duration.ofDays(365));

    assertEnded(who, USE);
    assertThatThrownBy(() -> holder(secret)).hasMessageContaining("credential has expired");
    ask(ADMIN, ProlongCredentialRequest.newBuilder().setName(NAME).build());
    ask(holder(secret), USE);
  }

  @Test
  void givenCertificateOrJwt_whenItEnds_thenNoRenewalKeepsItsToken() {
    Instant end = START.plusSeconds(90);
    CallerIdentity jwt = new CallerIdentity(APP, Login.ofIssuer("ci", end));
    List<CallerIdentity> bearers =
        List.of(
            bearer(token(jwt)), bearer(token(new CallerIdentity(APP, Login.ofCertificate(end)))));
    bearers.forEach(who -> ask(who, RenewTokenRequest.getDefaultInstance()));
    assertThat(bearers)
        .extracting(who -> tokenOf(who).getCredential())
        .containsExactly("issuers/ci", "certificate");

    node.advance(Duration.ofSeconds(90));

    bearers.forEach(who -> assertEnded(who, USE));
    assertEnded(jwt, USE);
  }

  @Test
  void givenTokens_whenOneIsRevoked_thenOnlyThatOneEnds() {
    CallerIdentity own = bearer(token(holder(secret)));
    CallerIdentity other = bearer(token(holder(secret)));
    Message byId = RevokeTokenRequest.newBuilder().setTokenId(tokenOf(other).getTokenId()).build();

    ask(own, RevokeTokenRequest.getDefaultInstance());
    assertEnded(own, USE);
    assertRefused(person("nobody"), byId, ErrorCatalog.PERMISSION_DENIED);
    ask(other, USE);
    ask(ADMIN, byId);

    assertEnded(other, GET_TOKEN);
    assertRefused(ADMIN, byId, ErrorCatalog.TOKEN_NOT_FOUND);
    assertRefused(holder(secret), GET_TOKEN, ErrorCatalog.TOKEN_NOT_FOUND);
  }

  @Test
  void givenTokensOfManySources_whenRevokedByIssuerOrPrincipal_thenExactlyThoseEnd() {
    Login ci = Login.ofIssuer("ci", START.plusSeconds(900));
    Principal job = new Principal(APP.uri() + "/job");
    String ofJob = login(new CallerIdentity(job, ci));
    String atCi = login(new CallerIdentity(APP, ci));
    String elsewhere =
        login(new CallerIdentity(APP, Login.ofIssuer("ci-2", START.plusSeconds(900))));
    CallerIdentity bySecret = bearer(token(holder(secret)));
    assertThat(listed("", "")).hasSize(4).isSorted();
    assertThat(listed("issuers/ci", "")).containsExactlyInAnyOrder(ofJob, atCi);
    assertThat(listed("", APP.uri() + "/*")).containsExactly(ofJob);

    RevokeTokensRequest both =
        revocation("issuers/ci", APP.uri()).setRequestId(new UUID(3, 3).toString()).build();
    assertRefused(person("nobody"), both, ErrorCatalog.PERMISSION_DENIED);
    assertThat(send(ADMIN, both, RevokeTokensResponse::getRevokedTokens)).isEqualTo(1);
    assertThat(lastRecord().details())
        .contains(
            new Detail("issuer", "issuers/ci"),
            new Detail("principal", APP.uri()),
            new Detail("token_ids", atCi));
    String later = login(new CallerIdentity(APP, ci));
    assertThat(send(ADMIN, both, RevokeTokensResponse::getRevokedTokens)).isEqualTo(1);
    assertThat(listed("issuers/ci", "")).containsExactlyInAnyOrder(ofJob, later);

    ask(ADMIN, revocation("issuers/ci", "").build());
    assertThat(listed("", "")).hasSize(2).contains(elsewhere);
    ask(ADMIN, revocation("", APP.uri()).build());
    assertEnded(bySecret, USE);
    assertThat(listed("", "")).isEmpty();
    assertRefused(ADMIN, revocation("", "").build(), ErrorCatalog.INVALID_ARGUMENT);
  }

  @Test
  void givenTokenOfAnEndedCredential_whenRevoked_thenProlongingDoesNotBringItBack() {
    CallerIdentity who = bearer(token(holder(secret)));
    ask(ADMIN, ProlongCredentialRequest.newBuilder().setName(NAME).setLifetime(seconds(1)).build());
    node.advance(Duration.ofSeconds(1));
    assertThat(listed("", "")).isEmpty();

    ask(ADMIN, revocation("", APP.uri()).build());
    ask(ADMIN, ProlongCredentialRequest.newBuilder().setName(NAME).build());

    assertEnded(who, USE);
  }

  @Test
  void givenToken_whenItAsksForAnotherOrChoosesOne_thenItDoesNotGetThat() {
    String chosen = "qkt_" + "0".repeat(48);
    Message asked =
        CreateTokenRequest.newBuilder().setSecret(ByteString.copyFromUtf8(chosen)).build();

    CallerIdentity who = bearer(secretOf(holder(secret), asked));

    assertUnknown(logins.ofToken(chosen, "caller"));
    assertRefused(who, CreateTokenRequest.getDefaultInstance(), ErrorCatalog.PERMISSION_DENIED);
  }

  @Test
  void givenGrandchildOfAJwtLogin_whenTheSigningKeyIsWithdrawn_thenItIsRefused() {
    Set<String> signingKeys = new HashSet<>(Set.of("key"));
    LoginVerifier verifier = new LoginVerifier(node.logins(), logins::ofJwt, issuer(signingKeys));
    Login jwt = Login.ofIssuer("ci", START.plusSeconds(90)).signedBy("key", "rule", false);
    Message child = CreateTokenRequest.newBuilder().setChild(true).build();
    String parent = token(new CallerIdentity(APP, jwt));
    String middle = secretOf(verifier.ofToken(parent, "caller").join(), child);
    String youngest = secretOf(verifier.ofToken(middle, "caller").join(), child);
    assertThat(tokenOf(verifier.ofToken(youngest, "caller").join()).getParentTokenId())
        .isEqualTo(tokenOf(bearer(middle)).getTokenId());

    signingKeys.clear();

    for (String token : List.of(parent, middle, youngest)) {
      assertThatThrownBy(verifier.ofToken(token, "caller")::join).hasRootCauseMessage("withdrawn");
    }
  }

  /** Like the real one, it accepts a token without a signer, and leaves the signer out. */
  private static Function<LoginToken, CompletableFuture<CallerIdentity>> issuer(Set<String> keys) {
    return token ->
        token.source().signer().isEmpty() || keys.contains(token.source().signer())
            ? CompletableFuture.completedFuture(
                new CallerIdentity(token.principal(), token.login().signedBy("", "", false)))
            : CompletableFuture.failedFuture(new AuthenticationException("withdrawn"));
  }

  @Test
  void givenIssuerOfACredential_whenCallerActsAsItsPrincipal_thenCallerIsNoSecondPerson() {
    Message propose =
        CreateProposalRequest.newBuilder()
            .setProposalId("end")
            .setAction(
                GuardedAction.newBuilder()
                    .setOperation(GuardedOperation.GUARDED_OPERATION_DESTROY_KEY)
                    .setResource(KEY))
            .setReason("not needed")
            .build();
    Message approve = ApproveProposalRequest.newBuilder().setName("proposals/end").build();
    Message accept =
        AcceptCustodyRequest.newBuilder().setPerson("A").setCustody("B").setDuties("C").build();
    List<Message> inPerson = List.of(approve, accept, creation("more", APP).build());
    List<CallerIdentity> disguises = List.of(holder(secret), bearer(token(holder(secret))));

    disguises.forEach(who -> assertRefused(who, propose, ErrorCatalog.PERMISSION_DENIED));
    ask(ADMIN, propose);

    for (Message request : inPerson) {
      disguises.forEach(who -> assertRefused(who, request, ErrorCatalog.PERMISSION_DENIED));
      ask(person("app"), request);
    }

    Login job = Login.ofIssuer("ci", START.plusSeconds(90));
    Message another = ((CreateProposalRequest) propose).toBuilder().setProposalId("next").build();
    for (CallerIdentity who :
        List.of(new CallerIdentity(APP, job), bearer(token(new CallerIdentity(APP, job))))) {
      Stream.of(another, approve, accept)
          .forEach(request -> assertRefused(who, request, ErrorCatalog.PERMISSION_DENIED));
    }
    CallerIdentity human =
        new CallerIdentity(APP, job.signedBy("key", "rule", /* ofPeople= */ true));
    ask(human, another);
    ask(bearer(token(human)), accept);
  }

  @Test
  void givenRepeatedCreation_whenItsCallerMayStill_thenTheSameSecretElseNone() {
    Message request = creation("twice", APP).setRequestId(new UUID(2, 2).toString()).build();
    String first = secretOf(person("app"), request);

    assertThat(secretOf(person("app"), request).equals(first)).isTrue();
    assertThat(lastRecord().details()).contains(new Detail("repeated", "true"));
    grant("no-more", APP, Effect.EFFECT_DENY, Permission.PERMISSION_ISSUE_CREDENTIAL);

    assertRefused(person("app"), request, ErrorCatalog.PERMISSION_DENIED);
  }

  @Test
  void givenSealedNode_whenAskedForOrShownASecret_thenItSaysSealed() {
    node.seal();

    assertRefused(ADMIN, creation("later", APP).build(), ErrorCatalog.SEALED);
    assertThatThrownBy(() -> holder(secret)).hasCauseInstanceOf(RequestFailedException.class);
    assertThat(new StateReader(node.store()).credentials("", 9)).hasSize(1);
  }

  private static CreateCredentialRequest.Builder creation(String id, Principal principal) {
    return CreateCredentialRequest.newBuilder().setCredentialId(id).setPrincipal(principal.uri());
  }

  private static RevokeTokensRequest.Builder revocation(String issuer, String principal) {
    return RevokeTokensRequest.newBuilder().setIssuer(issuer).setPrincipal(principal);
  }

  /** Returns the id of a new token. */
  private String login(CallerIdentity who) {
    return send(
        who,
        CreateTokenRequest.getDefaultInstance(),
        (CreateTokenResponse made) -> made.getToken().getTokenId());
  }

  /** Reads the ids in pages of one. */
  private List<String> listed(String issuer, String principal) {
    ListTokensRequest.Builder request =
        ListTokensRequest.newBuilder().setIssuer(issuer).setPrincipal(principal).setPageSize(1);
    List<String> ids = new ArrayList<>();
    do {
      ListTokensResponse page = send(ADMIN, request.build(), (ListTokensResponse each) -> each);
      page.getTokensList().forEach(token -> ids.add(token.getTokenId()));
      request.setPageToken(page.getNextPageToken());
    } while (!request.getPageToken().isEmpty());
    return ids;
  }

  private String rotate(long overlap) {
    return secretOf(
        ADMIN,
        RotateCredentialRequest.newBuilder().setName(NAME).setOverlap(seconds(overlap)).build());
  }

  private void grant(String id, Principal who, Effect effect, Permission... permissions) {
    CreateGrantRequest.Builder grant =
        CreateGrantRequest.newBuilder()
            .setGrantId(id)
            .setPrincipal(who.uri())
            .setResource("*")
            .setEffect(effect);
    Stream.of(permissions)
        .filter(each -> each != Permission.UNRECOGNIZED && each.getNumber() != 0)
        .forEach(grant::addPermissions);
    ask(ADMIN, grant.build());
  }

  private static com.google.protobuf.Duration seconds(long seconds) {
    return com.google.protobuf.Duration.newBuilder().setSeconds(seconds).build();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(US_ASCII);
  }

  private static CallerIdentity person(String name) {
    return new CallerIdentity(new Principal("spiffe://quorumkeep.test/" + name), null);
  }

  private CallerIdentity holder(String itsSecret) {
    return logins.ofSecret("app", bytes(itsSecret), "caller").join();
  }

  private CallerIdentity bearer(String token) {
    return logins.ofToken(token, "caller").join();
  }

  private String token(CallerIdentity who) {
    return secretOf(who, CreateTokenRequest.getDefaultInstance());
  }

  private io.quorumkeep.v1.Token tokenOf(CallerIdentity who) {
    return send(who, GET_TOKEN, GetTokenResponse::getToken);
  }

  private String secretOf(CallerIdentity who, Message request) {
    return send(
        who,
        request,
        (Message answer) ->
            ((ByteString) answer.getField(answer.getDescriptorForType().findFieldByName("secret")))
                .toStringUtf8());
  }

  private void ask(CallerIdentity who, Message request) {
    var unused = send(who, request, Message::getSerializedSize);
  }

  private <A extends Message, T> T send(
      CallerIdentity who, Message request, Function<A, T> reader) {
    Origin origin = new Origin(who.principal(), "127.0.0.1:1", "json", "", who.login());
    return gateway.answer(origin, TIMEOUT, request, reader).join();
  }

  private AuditRecord lastRecord() {
    return Objects.requireNonNull(AuditRows.find(node.store(), node.auditSequence()));
  }

  private void assertEnded(CallerIdentity who, Message request) {
    assertRefused(who, request, ErrorCatalog.LOGIN_ENDED);
  }

  private void assertRefused(CallerIdentity who, Message request, ErrorCatalog error) {
    assertThatThrownBy(() -> ask(who, request), request.getClass().getSimpleName())
        .cause()
        .isInstanceOfSatisfying(
            ApiException.class, refusal -> assertThat(refusal.error()).isEqualTo(error));
  }

  private static void assertUnknown(CompletableFuture<CallerIdentity> found) {
    assertThatThrownBy(found::join)
        .cause()
        .isInstanceOf(AuthenticationException.class)
        .hasMessage("the credential or token is wrong, was revoked, or has expired");
  }
}
