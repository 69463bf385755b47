// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.trust;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.CertificateKeys;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.member.Contact;
import io.quorumkeep.node.domain.member.Membership;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TrustRulesTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Origin ADMIN =
      new Origin(new Principal("spiffe://t/admin"), "host")
          .with(
              Login.ofValidCertificate(
                  new CertificateKeys(List.of("own", "issuer"), NOW.minusSeconds(9))));

  private List<String> running = NODES;
  private Membership members = Membership.EMPTY;
  private TrustedKeySet keys = TrustedKeySet.NONE;
  private Retirements retired = Retirements.of(List.of());

  @BeforeEach
  void form() {
    NODES.forEach(node ->
        members =
            members.enter(node, new Contact(node, node + ":1", node + ":2"), true, 1).after());
  }

  @ParameterizedTest
  @CsvSource({"UNSEAL_KEY, 1", "RECOVERY_KEY, 1", "CLIENT_CA, 0", "CLUSTER_CA, 0"})
  void givenSharedKey_whenTheLastMemberReplacesIt_thenItIsRetiredUnlessItIsACa(
      TrustKind kind, int replaced) {
    NODES.forEach(node -> report(node, kind, "a"));

    for (String node : NODES) {
      assertThat(keys.replaced(members)).isEmpty();
      report(node, kind, "b");
    }

    assertThat(keys.unused()).containsExactly(new TrustedKey(kind, "a"));
    assertThat(keys.replaced(members)).hasSize(replaced);
  }

  @Test
  void givenRolloutThatIsTakenBack_whenReported_thenItsKeyCanBeTriedAgain() {
    report("n1", TrustKind.UNSEAL_KEY, "b");
    NODES.forEach(node -> report(node, TrustKind.UNSEAL_KEY, "a"));

    assertThat(keys.replaced(members)).isEmpty();
  }

  @Test
  void givenRestoredCluster_whenItHasOtherKeys_thenTheFormerAreNotRetired() {
    NODES.forEach(node -> report(node, TrustKind.UNSEAL_KEY, "a"));
    keys = keys.inherited();
    NODES.forEach(node -> report(node, TrustKind.UNSEAL_KEY, "b"));

    assertThat(keys.unused()).hasSize(1);
    assertThat(keys.replaced(members)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"UNSEAL_KEY", "RECOVERY_KEY", "CLIENT_CA"})
  void givenKeyOfTheQuorum_whenRetired_thenItIsRefusedUntilAMajorityHasAnother(TrustKind kind) {
    report("n1", kind, "b");
    assertThat(ask(TrustCommand.retire("a"))).endsWith("n2, n3");
    report("n2", kind, "a");
    report("n3", kind, "a");
    assertThat(ask(TrustCommand.retire("a"))).endsWith("n2, n3");
    report("n2", kind, "b");

    assertThat(ask(new TrustCommand("a", "spiffe://t/any", null))).contains("retire it instead");
    assertThat(ask(TrustCommand.retire("a"))).isEmpty();
  }

  @Test
  void givenOneRevokedVoter_whenASecondIsRevoked_thenItIsRefused() {
    NODES.forEach(node -> report(node, TrustKind.CLUSTER_CA, "ca"));
    running = List.of("n1", "n2");
    assertThat(ask(new TrustCommand("", "spiffe://t/node/n1", NOW))).endsWith("n1, n3");
    running = NODES;
    assertThat(ask(new TrustCommand("", "spiffe://t/node/n1", NOW))).isEmpty();

    assertThat(keys.exposedEpoch()).isEqualTo(7);
    assertThat(ask(new TrustCommand("n2", "spiffe://t/any", null))).endsWith("n1, n2");
    assertThat(ask(TrustCommand.retire("ca"))).endsWith("n1, n2, n3");
  }

  @Test
  void givenOwnCertificateOrTheFuture_whenRevoked_thenItIsRefused() {
    String admin = ADMIN.principal().uri();

    assertThat(
            List.of(
                new TrustCommand("own", admin, null),
                new TrustCommand("", admin, NOW),
                TrustCommand.retire("issuer")))
        .allMatch(each -> ask(each).contains("your own"));
    assertThat(ask(new TrustCommand("", "spiffe://t/app", NOW.plusNanos(1)))).contains("future");
    assertThat(ask(new TrustCommand("", admin, NOW.minusSeconds(9)))).isEmpty();
    assertThat(retired.revokes(ADMIN.withoutCertificate())).as("from a node that lags").isTrue();
  }

  @Test
  void givenCallerAtItsLimit_whenAnotherRevokes_thenOnlyThatHasRoom() {
    retired =
        Retirements.of(
            IntStream.range(0, TrustRules.MAX_BY_ONE)
                .mapToObj(i ->
                    new Retirement(TrustKind.UNKNOWN, "k" + i, "", null, NOW, ADMIN.principal()))
                .toList());
    TrustCommand command = new TrustCommand("x", "spiffe://t/app", null);

    assertThat(ask(command)).contains("a caller may make");
    assertThat(ask(command, new Origin(new Principal("spiffe://t/deputy"), ""))).isEmpty();
  }

  @Test
  void givenFourVoters_whenTwoNeedAKey_thenItIsNotRetired() {
    members = members.enter("n4", new Contact("n4", "n4:1", "n4:2"), true, 1).after();
    List.of("n1", "n2").forEach(node -> report(node, TrustKind.UNSEAL_KEY, "b"));
    List.of("n3", "n4").forEach(node -> report(node, TrustKind.UNSEAL_KEY, "a"));

    assertThat(ask(TrustCommand.retire("a"))).endsWith("n3, n4");
  }

  @ParameterizedTest
  @CsvSource({"UNSEAL_KEY, 7", "CLUSTER_CA, 7", "UNKNOWN, 7", "CLIENT_CA, 0", "CERTIFICATE, 0"})
  void givenKey_whenRetired_thenTheEpochEndsIfItsHolderCouldGetTheSecret(
      TrustKind kind, int exposed) {
    assertThat(
            keys.after(new Retirement(kind, "a", "", null, NOW, ADMIN.principal()), 7)
                .exposedEpoch())
        .isEqualTo(exposed);
  }

  @Test
  void givenIntermediateThatOutlivesItsRootInTheFile_whenTheRootIsRetired_thenItMustGoFirst() {
    List.of("n2", "n3").forEach(node -> report(node, TrustKind.CLIENT_CA, "new"));
    report("n1", TrustKind.CLIENT_CA, "sub", new CertificateKeys(List.of("sub", "root"), NOW));
    report("n1", TrustKind.CLIENT_CA, "sub");

    assertThat(ask(TrustCommand.retire("root"))).endsWith("first retire sub");
    assertThat(ask(TrustCommand.retire("sub"))).isEmpty();
    assertThat(ask(TrustCommand.retire("root"))).isEmpty();
  }

  private void report(String node, TrustKind kind, String key, CertificateKeys... paths) {
    keys =
        keys.with(
            new MemberTrust(
                node,
                new Principal("spiffe://t/node/" + node),
                List.of(new TrustedKey(kind, key)),
                new CertificateKeys(List.of(node, "ca"), Instant.EPOCH),
                List.of(paths)),
            members,
            retired);
  }

  private String ask(TrustCommand command) {
    return ask(command, ADMIN);
  }

  private String ask(TrustCommand command, Origin caller) {
    TrustRules rules = new TrustRules(keys, retired, members);
    Retirement wanted = Objects.requireNonNull(rules.decide(command, caller.principal(), NOW));
    Rejection refusal = rules.refusal(wanted, caller, running);
    if (refusal != null) {
      return refusal.detail();
    }
    retired = retired.with(wanted);
    keys = keys.after(wanted, 7);
    return "";
  }
}
