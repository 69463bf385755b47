// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.it.referee.TransitComparison.Mismatch;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.testing.Seeds;
import io.quorumkeep.tls.Pem;
import io.quorumkeep.tls.TrustManagers;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Vault is the referee: both get the same generated requests, and every difference must be a {@link
 * VaultDifference}. Each seed is the life of one key. {@code -Dquorumkeep.seed} sets the first
 * seed, and {@code -Dquorumkeep.seeds} their number.
 */
@RealClients
@Tag("long")
class VaultDifferentialIT {
  private static final long FIRST_SEED = Seeds.first();
  private static final int SEEDS = Integer.getInteger("quorumkeep.seeds", 30);
  private static final int STEPS = 50;
  private static final String MOUNT = "transit-referee";

  @Test
  void givenGeneratedRequests_whenSentToBoth_thenEveryDifferenceIsListed(
      SharedCluster cluster, ThirdPartyClients user) throws GeneralSecurityException, IOException {
    System.out.println("-Dquorumkeep.seed=" + FIRST_SEED + " -Dquorumkeep.seeds=" + SEEDS);
    user.set("MOUNT", MOUNT);
    TransitMount vault = startVault(user);
    TransitMount ours = logIn(cluster, user);
    allowRsa2048(cluster, user);
    List<TransitComparison> keys =
        LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
            .mapToObj(seed -> new TransitComparison(vault, ours, seed))
            .toList();

    List<TransitComparison> migrated = keys.stream().filter(TransitComparison::isMigrated).toList();
    migrated.forEach(TransitComparison::createInVault);
    if (!migrated.isEmpty()) {
      user.sh("quorumkeep migrate vault $MOUNT --compact --yes" + rsaPurposes(migrated));
    }

    assertThat(unlisted(keys)).as("the differences that are not listed").isEmpty();
  }

  private static String rsaPurposes(List<TransitComparison> keys) {
    return keys.stream()
        .filter(TransitComparison::isRsa)
        .map(key -> " --rsa-sign " + key.name())
        .collect(Collectors.joining());
  }

  static String unlisted(List<TransitComparison> keys) {
    Map<String, Mismatch> unlisted = new TreeMap<>();
    for (Mismatch mismatch : run(keys)) {
      if (!VaultDifference.isListed(mismatch)) {
        unlisted.putIfAbsent(kind(mismatch), mismatch);
      }
    }
    System.out.println(keys.stream().mapToInt(TransitComparison::requests).sum() + " requests");
    return unlisted.values().stream().map(each -> "\n" + each).collect(Collectors.joining());
  }

  /** One example of each kind is enough. */
  private static String kind(Mismatch mismatch) {
    return mismatch.toString().split("\\R  seed ", -1)[0].replaceAll("\\b\\d\\d?\\b", "N");
  }

  private static List<Mismatch> run(List<TransitComparison> keys) {
    ExecutorService threads = Executors.newFixedThreadPool(4);
    try {
      return keys.stream()
          .map(key -> CompletableFuture.supplyAsync(() -> key.run(STEPS), threads))
          .toList()
          .stream()
          .flatMap(done -> done.join().stream())
          .toList();
    } finally {
      threads.shutdownNow();
    }
  }

  private static TransitMount startVault(ThirdPartyClients user)
      throws GeneralSecurityException, IOException {
    String address = "127.0.0.1:" + Ports.free(1).get(0);
    Path ca = user.home().resolve("vault-ca.pem");
    user.set("VAULT_ADDR", "https://" + address).set("VAULT_CACERT", ca).set("VAULT_TOKEN", "root");
    ShellJob server =
        user.start(
            "exec vault server -dev-tls -dev-tls-cert-dir=. -dev-root-token-id=root"
                + " -dev-listen-address="
                + address);
    await().atMost(Duration.ofSeconds(90)).until(() -> server.output().contains("Root Token:"));
    user.sh("vault secrets enable -path=" + MOUNT + " transit");
    return mount("https://" + address, ca, "root");
  }

  private static TransitMount logIn(SharedCluster cluster, ThirdPartyClients user)
      throws GeneralSecurityException, IOException {
    String token =
        user.sh(
            """
            source ~/.config/quorumkeep/client.env
            curl -sS --fail --cacert "$QUORUMKEEP_CA" --cert "$QUORUMKEEP_CERT" --key "$QUORUMKEEP_KEY" \\
              -H 'X-Vault-Request: true' -X POST "$QUORUMKEEP_URL/v1/auth/cert/login" | jq -r .auth.client_token
            """);
    return mount(cluster.url(), cluster.local().clientCa(), token);
  }

  /** With the command that the refusal of such a key names, and the one that it prints. */
  private static void allowRsa2048(SharedCluster cluster, ThirdPartyClients user) {
    String approver = MOUNT + "-approver";
    cluster.local().addClient(approver);
    user.set("APPROVER", LocalCluster.principal(approver))
        .set("CERT", cluster.local().clientCertificate(approver))
        .set("KEY", cluster.local().clientKey(approver))
        .sh(
            """
            quorumkeep grant create $MOUNT --principal $APPROVER --resource "$MOUNT/*" --permission approve-proposal
            quorumkeep namespace policy allow $MOUNT RSA_2048 2> said || [ $? = 9 ]
            $(grep 'proposal approve' said) --yes --cert "$CERT" --key "$KEY"
            quorumkeep namespace policy allow $MOUNT RSA_2048
            """);
  }

  private static TransitMount mount(String url, Path ca, String token)
      throws GeneralSecurityException, IOException {
    SSLContext tls = SSLContext.getInstance("TLSv1.3");
    tls.init(null, TrustManagers.of(Pem.certificates("CA", ca)), null);
    HttpClient http =
        HttpClient.newBuilder().sslContext(tls).version(HttpClient.Version.HTTP_1_1).build();
    return new TransitMount(http, url + "/v1/" + MOUNT + "/", token);
  }
}
