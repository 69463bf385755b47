// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.api.operations.TimeMessages;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.credential.Credential;
import io.quorumkeep.node.domain.credential.CredentialKey;
import io.quorumkeep.node.domain.credential.CredentialRules;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How many credentials and tokens there may be, and what a start makes of them. */
class LoginsInLogTest {
  private static final Instant START = StateMachineFixture.START;
  private static final Login CERTIFICATE = Login.ofCertificate(START.plus(Duration.ofDays(99)));
  private static final int LEVEL = 10;

  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();
  private long nonces;

  @Test
  void givenPrincipalWithAllItsTokens_whenCallerLogsInAgain_thenItsThatEndsFirstGivesWay() {
    begin(LEVEL);
    String others = logIn(Requests.ADMIN, 10, 1).get(0);
    String lasting = logIn(Requests.APP, 9_000, 1).get(0);
    String first = logIn(Requests.APP, 20, 1).get(0);
    logIn(Requests.APP, 60, LoginToken.MAX_TOKENS_OF_ONE - 2);
    assertThat(tokens()).contains(first);

    String last = logIn(Requests.APP, 5, 1).get(0);

    assertThat(tokens())
        .hasSize(LoginToken.MAX_TOKENS_OF_ONE + 1)
        .contains(others, lasting, last)
        .doesNotContain(first);
  }

  @Test
  void givenPrincipalWithAllItsTokens_whenChildrenAreAsked_thenNoLoginOrAncestorGivesWay() {
    begin(14);
    List<String> logins = logIn(Requests.APP, 60, LoginToken.MAX_TOKENS_OF_ONE - 1);
    String first = ((LoginToken) Objects.requireNonNull(childOf(logins.get(0)).resource())).id();
    replica.reopen();

    assertThat(childOf(first).rejection()).isNotNull();
    assertThat(childOf(logins.get(0)).rejection()).isNull();

    assertThat(tokens())
        .hasSize(LoginToken.MAX_TOKENS_OF_ONE)
        .containsAll(logins)
        .doesNotContain(first);
  }

  @Test
  @Tag("slow")
  void givenFullCluster_whenSomebodyLogsIn_thenThePrincipalWithTheMostLosesOne() {
    begin(LEVEL);
    String only = logIn(Requests.APP, 10, 1).get(0);
    List<String> ofTheGreedy = logIn(Requests.ADMIN, 60, 999);
    for (int i = 0; i < (LoginToken.MAX_TOKENS - 1_000) / 500; i++) {
      logIn(new Principal("spiffe://example.org/job-" + i), 30, 500);
    }
    replica.reopen();

    String last = logIn(Requests.APP, 10, 1).get(0);

    Set<String> left = tokens();
    assertThat(left.size()).isEqualTo(LoginToken.MAX_TOKENS);
    assertThat(left.contains(only) && left.contains(last)).isTrue();
    assertThat(ofTheGreedy.stream().filter(left::contains)).hasSize(998);
  }

  @Test
  @Tag("slow")
  void givenFullCluster_whenSomePrincipalsHaveNoGrant_thenTheyGiveWayFirst() {
    begin(11);
    List<String> granted = logIn(Requests.ADMIN, 10, 1_000);
    for (int i = 0; i < (LoginToken.MAX_TOKENS - 1_000) / 500; i++) {
      logIn(new Principal("spiffe://example.org/job-" + i), 30, 500);
    }

    logIn(Requests.APP, 10, 3);

    assertThat(tokens().size()).isEqualTo(LoginToken.MAX_TOKENS);
    assertThat(tokens().containsAll(granted)).isTrue();
  }

  @Test
  void givenExpiredTokens_whenAnyEntriesFollow_thenTheirRowsGo() {
    begin(LEVEL);
    logIn(Requests.APP, 60, 100);
    String lasting = logIn(Requests.APP, 61, 1).get(0);
    replica.reopen();
    replica.setClock(START.plusSeconds(60));

    replica.apply(requests.advance(0));
    replica.apply(requests.advance(0));

    assertThat(tokens()).containsExactly(lasting);
  }

  @Test
  void givenTokensOfTwoPrincipals_whenTheCertificatesOfOneAreRevoked_thenOnlyItsRowsGo() {
    begin(Feature.highestLevel());
    logIn(Requests.APP, 60, 2);
    String others = logIn(Requests.ADMIN, 60, 1).get(0);
    Message revocation =
        TextRequests.parse(
            "RevokeCertificate issued_before {seconds: 1} principal: '" + Requests.APP.uri() + "'");

    CommandOutcome outcome =
        replica.one(requests.of(Requests.ADMIN, ApiRequests.logged(revocation, Settled.NOTHING)));

    assertThat(outcome.rejection()).isNull();
    assertThat(tokens()).containsExactly(others);
  }

  @Test
  @Tag("slow")
  void givenAsManyCredentialsAsMayBe_whenOneMoreIsAskedFor_thenRefusedAlsoAfterAStart() {
    begin(Feature.highestLevel());
    replica.apply(
        IntStream.range(0, CredentialRules.MAX_CREDENTIALS)
            .mapToObj(number -> creation("c" + number))
            .toList());
    replica.reopen();

    assertThat(replica.one(creation("more")).rejection())
        .extracting(Rejection::reason)
        .isEqualTo(RejectionReason.TOO_MANY_CREDENTIALS);
    assertThat(replica.state().credentials("c1", 2))
        .extracting(Credential::id)
        .containsExactly("c10", "c100");
    replica.apply(
        requests.of(
            Requests.ADMIN,
            ApiRequests.logged(
                TextRequests.parse(
                    "CreateGrant grant_id: 'a' role: 'roles/administrator' resource: '*'"
                        + " effect: EFFECT_ALLOW principal: '"
                        + Requests.APP.uri()
                        + "'"),
                Settled.NOTHING)));
    assertThat(replica.one(requests.of(Requests.APP, creation("other").body())).rejection())
        .isNull();
  }

  @Test
  void givenKeyThatTookTheNameAtALowerLevel_whenCredentialIsAskedFor_thenNoSecretComesFromIt() {
    begin(LEVEL - 1);
    replica.apply(requests.create(CredentialKey.NAME));
    Message raise = RaiseFeatureLevelRequest.newBuilder().setLevel(LEVEL).build();
    replica.apply(
        support(LEVEL),
        requests.of(Requests.ADMIN, ApiRequests.logged(raise, Settled.ofMembers(List.of("n1")))));

    assertThat(replica.one(creation("app")).rejection()).isEqualTo(CredentialKey.TAKEN);
    assertThat(replica.one(requests.use(Requests.ADMIN, CredentialKey.NAME, 0)).rejection())
        .isNull();
  }

  private void begin(int level) {
    replica.apply(requests.bootstrap(), support(level));
  }

  private Command support(int level) {
    return requests.of(
        Requests.ADMIN, new CommandBody.SupportFeatureLevel("n1", level, List.of("n1")));
  }

  private Command creation(String id) {
    Message request =
        CreateCredentialRequest.newBuilder()
            .setCredentialId(id)
            .setPrincipal(Requests.APP.uri())
            .build();
    return requests.of(
        Requests.ADMIN,
        ApiRequests.logged(request, Settled.ofNonce(nonce(), Requests.material(1))));
  }

  /** Returns the ids of so many new tokens. */
  private List<String> logIn(Principal who, long seconds, int times) {
    Message request =
        CreateTokenRequest.newBuilder()
            .setLifetime(TimeMessages.of(Duration.ofSeconds(seconds)))
            .build();
    Origin origin = new Origin(who, "", "vault", "", CERTIFICATE);
    List<Command> commands =
        Stream.generate(() -> ApiRequests.logged(request, Settled.ofNonce(nonce(), null)))
            .limit(times)
            .map(body -> new Command(origin, new RequestId(0, 0), 0, body))
            .toList();
    return replica.apply(commands).stream()
        .map(outcome -> ((LoginToken) Objects.requireNonNull(outcome.resource())).id())
        .toList();
  }

  private CommandOutcome childOf(String parent) {
    Message request = CreateTokenRequest.newBuilder().setChild(true).build();
    Origin origin = new Origin(Requests.APP, "", "vault", "", CERTIFICATE.byToken(parent));
    var body = ApiRequests.logged(request, Settled.ofNonce(nonce(), null));
    return replica.apply(List.of(new Command(origin, new RequestId(0, 0), 0, body))).get(0);
  }

  private Digest nonce() {
    return new Digest(ByteBuffer.allocate(Digest.LENGTH).putLong(++nonces).array());
  }

  private Set<String> tokens() {
    return replica.state().tokens().stream().map(LoginToken::id).collect(Collectors.toSet());
  }
}
