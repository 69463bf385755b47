// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static io.quorumkeep.it.referee.SharedCluster.detail;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;

/** The tokens of a real API server of Kubernetes, as docs/guides/issuers.md has it. */
@RealClients
class IssuersIT {
  private static final String ENCRYPT =
      """
      source ~/.config/quorumkeep/client.env
      curl -sS -o answer -w '%{http_code}' --cacert "$QUORUMKEEP_CA" -H "Authorization: Bearer $(cat token)" \\
        --json '{"plaintext": "aGVsbG8="}' "$QUORUMKEEP_URL/v1/namespaces/ci/keys/card:encrypt"
      """;

  @Test
  void givenServiceAccount_whenThePageIsFollowed_thenItsTokenIsItsPrincipal(
      SharedCluster cluster, ThirdPartyClients user) throws Exception {
    DocCodeBlocks page = new DocCodeBlocks("guides/issuers.md");
    KubeApiServer kubernetes = new KubeApiServer(user, "");
    kubernetes.awaitReady();
    kubernetes.openDiscovery();
    user.set("API", kubernetes.url());
    user.sh(
        """
        kubectl config set-cluster here --certificate-authority kube/api.crt --embed-certs --server "$API"
        kubectl config set-credentials admin --token "$(cut -d , -f 1 kube/tokens)"
        kubectl config set-context here --cluster here --user admin
        kubectl config use-context here
        """);
    NodeProcess node = cluster.reached();
    String before = Files.readString(node.config());
    String issuers =
        page.code("yaml", "")
            .replace("https://kubernetes.example.org", kubernetes.url())
            .replace("/etc/kubernetes/pki/ca.crt", kubernetes.authority().toString());
    Files.writeString(node.config(), issuers, StandardOpenOption.APPEND);
    try {
      node.kill();
      node.start();
      LocalCluster.awaitReady(node);

      assertThat(user.sh(page.sh(""))).contains("\"ciphertext\"", "vault:v1:");

      assertThat(CommandRun.ofServer("doctor", "--config", node.config().toString()).output())
          .containsPattern("ok +issuer kubernetes");
    } finally {
      // The node goes on with the issuer until another test restarts it.
      Files.writeString(node.config(), before);
    }
    assertThat(cluster.records("namespaces/ci/keys/card"))
        .filteredOn(record -> record.getPrincipal().endsWith("/kubernetes/default/payments"))
        .allMatch(record -> detail(record, "credential").equals("issuers/kubernetes"))
        .extracting(record -> detail(record, "front"))
        .containsExactly("json", "vault");
    assertThat(node.get("/metrics")).contains("issuer_keys_age_seconds{issuer=\"kubernetes\"}");

    assertThat(user.sh("kubectl create token payments >token\n" + ENCRYPT)).isEqualTo("401");
    user.write("token", kubernetes.serviceAccountToken("admin", "quorumkeep"));
    assertThat(user.sh(ENCRYPT)).isEqualTo("403");
  }
}
