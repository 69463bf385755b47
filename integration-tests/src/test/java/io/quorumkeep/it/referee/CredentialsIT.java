// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.ListErasuresRequest;
import io.quorumkeep.v1.RevokeCredentialRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Credentials and tokens on three real nodes. */
@RealClients
class CredentialsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String CURL = "curl -sS --cacert \"$QUORUMKEEP_CA\" ";
  private static final String SETTINGS = "source ~/.config/quorumkeep/client.env\n";

  @Test
  void givenThePage_whenPasted_thenItsCredentialLogsInUntilItIsRevoked(
      SharedCluster cluster, ThirdPartyClients user) {
    DocCodeBlocks page = new DocCodeBlocks("guides/credentials.md");
    String logIn = logIn(cluster.url(), "$VAULT_ROLE_ID", "$VAULT_SECRET_ID");

    assertThat(user.sh(SETTINGS + page.sh("") + logIn)).endsWith("200");
    user.sh(page.sh("Rotate, extend and revoke"));

    assertThat(user.sh(SETTINGS + "source next.env\n" + logIn)).doesNotEndWith("200");
  }

  @Test
  void givenSecretAndToken_whenEpochTurnsAndLeaderDies_thenEveryNodeTakesThemUntilTheRevocation(
      SharedCluster cluster, ThirdPartyClients user) {
    QuorumkeepAdmin admin = cluster.admin();
    String secret =
        admin
            .createCredential(
                CreateCredentialRequest.newBuilder()
                    .setCredentialId("cred-app")
                    .setPrincipal("spiffe://quorumkeep.local/cred-app")
                    .build())
            .getSecret()
            .toStringUtf8();
    user.set("SECRET", secret);
    user.sh(SETTINGS + logIn(cluster.url(), "cred-app", "$SECRET"));
    user.set("TOKEN", user.sh("jq -r .auth.client_token login.json"));

    erase(admin);
    cluster.whileLeaderIsDead(() -> {});

    assertThat(answersOfAllNodes(cluster, user)).containsOnly("200 200");
    admin.revokeCredential(
        RevokeCredentialRequest.newBuilder().setName("credentials/cred-app").build());
    assertThat(answersOfAllNodes(cluster, user)).allMatch(codes -> codes.matches("40. 401"));
    assertThat(filesWith("cred-app", cluster, user)).contains("/data/");
    assertThat(filesWith("$SECRET", cluster, user)).isEmpty();
    assertThat(filesWith("$TOKEN", cluster, user)).isEmpty();
  }

  /** Looks into all that the nodes have written. Files may go away meanwhile. */
  private static String filesWith(String text, SharedCluster cluster, ThirdPartyClients user) {
    String places =
        cluster.local().nodes().stream()
            .map(node -> " '" + node.data() + "' '" + node.output() + "'")
            .collect(Collectors.joining());
    return user.sh("grep -rlsF -e \"" + text + "\"" + places + " || true");
  }

  private static void erase(QuorumkeepAdmin admin) {
    ListErasuresRequest all = ListErasuresRequest.getDefaultInstance();
    int before = admin.listErasures(all).getCertificatesCount();
    admin.finalizeDestruction(FinalizeDestructionRequest.getDefaultInstance());
    Awaitility.await()
        .atMost(TIMEOUT)
        .until(() -> admin.listErasures(all).getCertificatesCount() > before);
  }

  /** The codes of a login with the secret, and of a request with the token. */
  private static List<String> answersOfAllNodes(SharedCluster cluster, ThirdPartyClients user) {
    String withToken = " -w ' %{http_code}' -o token.json -H \"Authorization: Bearer $TOKEN\" ";
    return cluster.local().nodes().stream()
        .map(NodeProcess::url)
        .map(url -> logIn(url, "cred-app", "$SECRET") + CURL + withToken + url + "/v1/token")
        .map(lines -> user.sh(SETTINGS + lines))
        .toList();
  }

  /** Lines that print the code of a login by AppRole. */
  private static String logIn(String url, String id, String secret) {
    return CURL
        + "-w '%{http_code}' -o login.json -H 'X-Vault-Request: true' "
        + ("-d '{\"role_id\":\"'" + id + "'\",\"secret_id\":\"'" + secret + "'\"}' ")
        + (url + "/v1/auth/approle/login\n");
  }
}
