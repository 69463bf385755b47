// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.credential;

import static io.quorumkeep.node.domain.key.KeyFixtures.ALICE;
import static io.quorumkeep.node.domain.key.KeyFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorumkeep.node.domain.Account;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.Group;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.RejectionReason;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a credential or a token stops being accepted. */
class LoginRulesTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);
  private static final CredentialCommand.Seed SEED =
      new CredentialCommand.Seed(new Digest(new byte[32]), null);
  private static final CredentialCommand CREATE =
      new CredentialCommand.Create("ci", ALICE, DAY, SEED);

  private final Map<String, Credential> credentials = new HashMap<>();
  private final Map<String, LoginToken> tokens = new HashMap<>();
  private final LoginLookup logins =
      new LoginLookup() {
        @Override
        public @Nullable Credential credential(String id) {
          return credentials.get(id);
        }

        @Override
        public @Nullable LoginToken token(String id) {
          return tokens.get(id);
        }
      };
  private long sequence;

  @Test
  void givenCredential_whenItExpiresOrIsRevoked_thenItsLoginEnds() {
    Login login = apply(CREATE);

    assertThat(logins.holds(login, NOON.plus(DAY).minusMillis(1))).isTrue();
    assertThat(logins.holds(login, NOON.plus(DAY))).isFalse();

    apply(new CredentialCommand.Revoke("ci", /* previousOnly= */ false));
    assertThat(logins.holds(login, NOON)).isFalse();
  }

  @Test
  void givenRotatedCredential_whenTheOverlapEndsOrIsRevoked_thenOnlyTheNewSecretWorks() {
    Login old = apply(CREATE);
    Login fresh = apply(new CredentialCommand.Rotate("ci", HOUR, SEED));

    assertThat(logins.end(old)).isEqualTo(NOON.plus(HOUR));

    apply(new CredentialCommand.Revoke("ci", /* previousOnly= */ true));
    assertThat(logins.holds(old, NOON)).isFalse();
    assertThat(logins.end(fresh)).isEqualTo(NOON.plus(DAY));
  }

  @Test
  void givenTakenOrUnknownName_whenDecided_thenRefused() {
    assertThat(refusal(new CredentialCommand.Prolong("ci", DAY)))
        .isEqualTo(RejectionReason.CREDENTIAL_NOT_FOUND);
    apply(CREATE);
    assertThat(refusal(CREATE)).isEqualTo(RejectionReason.CREDENTIAL_ALREADY_EXISTS);
  }

  @Test
  void givenChildToken_whenItsParentExpiresOrIsRevoked_thenItEndsToo() {
    LoginToken parent = issue("parent", apply(CREATE), HOUR);
    Login child = issue("child", parent.login(), HOUR.multipliedBy(2)).login();

    assertThat(logins.end(child)).isEqualTo(NOON.plus(HOUR));

    tokens.remove("parent");
    assertThat(logins.holds(child, NOON)).isFalse();
  }

  @Test
  void givenEachKindOfLogin_whenAsked_thenCredentialsAndTokensAreRevocable() {
    assertThat(Login.ofCredential("ci", 1).isRevocable()).isTrue();
    assertThat(Login.ofCertificate(NOON).byToken("t").isRevocable()).isTrue();
    assertThat(Login.ofCertificate(NOON).isRevocable()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', true",
    "issuers/corp, '', true",
    "issuers/other, '', false",
    "'', spiffe://example.org/people/*, true",
    "'', spiffe://example.org/people/bob, false",
    "'', group:corp/ops, true",
    "'', group:corp/dev, false"
  })
  void givenToken_whenManyAreRevoked_thenIssuerAndPrincipalMustBothMatch(
      String issuer, String principal, boolean matches) {
    Login jwt = Login.ofIssuer("corp", NOON.plus(DAY)).with(Account.of("corp", "", List.of("ops")));

    assertThat(TokenFilter.of(issuer, principal).matches(issue("t", jwt, HOUR))).isEqualTo(matches);
  }

  @Test
  void givenJwtOfAWorkload_whenItTakesPartInDualControl_thenBarred() {
    Login workload = Login.ofIssuer("corp", NOON);

    assertThat(barred(workload))
        .containsExactlyInAnyOrder(
            Permission.CREATE_PROPOSAL, Permission.APPROVE_PROPOSAL, Permission.ACCEPT_CUSTODY);
    assertThat(barred(workload.signedBy("key", "rule", /* ofPeople= */ true))).isEmpty();
    assertThat(barred(Login.ofCertificate(NOON))).isEmpty();
  }

  @Test
  void givenTwoAccounts_whenCompared_thenOnlyTheSameSubjectOfTheSameIssuerIsOnePerson() {
    Account alice = Account.of("corp", "alice", List.of());

    assertThat(alice.isSamePerson(Account.of("corp", "alice", List.of("ops")))).isTrue();
    assertThat(alice.isSamePerson(Account.of("corp", "bob", List.of()))).isFalse();
    assertThat(alice.isSamePerson(Account.of("other", "alice", List.of()))).isFalse();
    assertThat(Account.NONE.isSamePerson(Account.NONE)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ops\nadmins", "\ud800", "\udfff"})
  void givenGroupNameThatARecordCouldNotShow_whenRead_thenRefused(String name) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Account.of("corp", "alice", List.of(name)));
    assertThatIllegalArgumentException().isThrownBy(() -> Group.parse("group:corp/" + name));
  }

  private static Stream<Permission> barred(Login login) {
    return Stream.of(Permission.values()).filter(each -> DualControlEligibility.bars(login, each));
  }

  /** Returns the login with the secret that the command has issued, if it issues one. */
  private Login apply(CredentialCommand command) {
    CredentialEvent event = ((CredentialRules.Decision.Accepted) decide(command)).event();
    credentials.compute("ci", (id, before) -> CredentialRules.evolve(before, event));
    return Login.ofCredential("ci", sequence);
  }

  private RejectionReason refusal(CredentialCommand command) {
    return ((CredentialRules.Decision.Rejected) decide(command)).rejection().reason();
  }

  private CredentialRules.Decision decide(CredentialCommand command) {
    return CredentialRules.decide(
        new CredentialRules.Situation(
            credentials.get("ci"), credentials.size(), 1, ++sequence, NOON),
        command,
        ALICE);
  }

  private LoginToken issue(String id, Login caller, Duration lifetime) {
    TokenCommand.Create asked =
        new TokenCommand.Create(id, lifetime, !caller.token().isEmpty(), null, false, "");
    LoginToken token = LoginToken.of(asked, ALICE, caller, NOON, NOON.plus(DAY));
    tokens.put(id, token);
    return token;
  }
}
