// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.keys.kms.KmsSeal;
import io.quorumkeep.node.keys.seal.StoredRootKey;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.KmsSettings;
import io.quorumkeep.node.runtime.time.SystemTime;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.ReactivateKeyRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that a real Vault, and then another cluster, unseals. */
@RealClients
@Tag("long")
class KmsSealIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String CARD = "namespaces/pay/keys/card";
  private static final String SITE_KEY = "namespaces/seals/keys/site";
  private static final String LOGINS =
      """
      vault token create -policy=quorumkeep -period=1h -field=token > token
      for method in approle cert jwt; do vault auth enable $method; done
      vault write auth/approle/role/node role_id=node token_policies=quorumkeep
      vault write -f -field=secret_id auth/approle/role/node/secret-id > secret-id
      openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=node -keyout node.key -out node.pem
      vault write auth/cert/certs/node certificate=@node.pem token_policies=quorumkeep
      vault write auth/jwt/config jwt_validation_pubkeys="$(openssl pkey -in node.key -pubout)"
      vault write auth/jwt/role/node role_type=jwt user_claim=sub bound_subject=node token_policies=quorumkeep
      encode() { basenc --base64url -w0 | tr -d =; }
      now=$(date +%s)
      signed=$(echo '{"alg":"RS256"}' | encode).$(echo '{"sub":"node","iat":'$now',"exp":'$((now + 900))'}' | encode)
      echo "$signed.$(printf %s "$signed" | openssl dgst -sha256 -sign node.key | encode)" > jwt
      """;

  @Test
  void givenVault_whenItRotatesAndIsReplacedByACluster_thenTheNodeKeepsItsKeys(
      SharedCluster other, ThirdPartyClients user) throws IOException {
    String address = "127.0.0.1:" + Ports.free(1).get(0);
    startVault(user, address);
    String vault = "{address: 'https://" + address + "', key: quorumkeep, ca: ../../vault-ca.pem, ";
    String byToken = vault + "tokenFile: ../../token}";
    ClusterOptions oneNode = new ClusterOptions(1, null, List.of(), Map.of());
    try (LocalCluster cluster = LocalCluster.create(user.home().resolve("cluster"), oneNode)) {
      NodeProcess node = cluster.nodes().get(0);
      configure(node, byToken);
      node.start();
      awaitReadiness(node, "[-]unsealed", "transit key transit/quorumkeep", "status 403");
      user.sh(new DocCodeBlocks("operations/kms-seals.md").sh("Vault"));
      cluster.awaitReady();
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, TIMEOUT)) {
        client.admin().createKey(CommonRequests.createKey(CARD));
      }
      String before = fingerprint(cluster);

      user.sh("vault write -f transit/keys/quorumkeep/rotate");
      await().atMost(TIMEOUT).until(() -> check(node).endsWith("with version 2"));
      awaitAuditRecord(cluster, "REPLACE_ROOT_KEY");
      user.sh("vault write transit/keys/quorumkeep/config min_decryption_version=2");
      for (String login :
          List.of(
              "roleId: node, secretIdFile: ../../secret-id}",
              "jwtFile: ../../jwt, role: node, authMount: jwt}",
              "certificate: ../../node.pem, privateKey: ../../node.key, role: node}")) {
        configure(node, vault + login);
        assertThat(check(node)).as(login).isEqualTo("decrypts the root key with version 2");
      }

      String site = keyOf(other);
      restart(node, byToken + ", " + site);
      cluster.awaitReady();
      other.admin().suspendKey(SuspendKeyRequest.newBuilder().setName(SITE_KEY).build());
      awaitReadiness(node, "[!]kms", "SUSPENDED", "[+]unsealed");
      restart(node, site);
      awaitReadiness(node, "[-]unsealed", "SUSPENDED");
      other.admin().reactivateKey(ReactivateKeyRequest.newBuilder().setName(SITE_KEY).build());
      cluster.awaitReady();

      assertThat(fingerprint(cluster)).isEqualTo(before);
      assertThat(CommandRun.ofServer("doctor", "--config", node.config().toString()).output())
          .containsPattern("ok +kms +transit key seals/site decrypts the root key");
    }
  }

  private static void startVault(ThirdPartyClients user, String address) {
    ShellJob server =
        user.start("exec vault server -dev-tls -dev-tls-cert-dir=. -dev-listen-address=" + address);
    await().atMost(TIMEOUT).until(() -> server.output().contains("Root Token:"));
    user.set("VAULT_ADDR", "https://" + address).set("VAULT_CACERT", "vault-ca.pem").sh(LOGINS);
  }

  /** Creates a key in the other cluster, and returns its entry for {@code seal.transit}. */
  private static String keyOf(SharedCluster other) {
    other.local().addClient("site");
    other.admin().createKey(CommonRequests.createKey(SITE_KEY));
    other
        .admin()
        .createGrant(
            CommonRequests.allow(
                "site", SITE_KEY, Permission.PERMISSION_ENCRYPT, Permission.PERMISSION_DECRYPT));
    return String.format(
        Locale.ROOT,
        "{address: '%s', mount: seals, key: site, ca: %s, certificate: %s, privateKey: %s}",
        other.url(),
        other.local().clientCa(),
        other.local().clientCertificate("site"),
        other.local().clientKey("site"));
  }

  private static void configure(NodeProcess node, String keys) throws IOException {
    String seal = "seal: {kmsCheckInterval: 1s, kmsTimeout: 30s, transit: [" + keys + "]}";
    Files.writeString(
        node.config(), Files.readString(node.config()).replaceFirst("(?m)^seal: .*", seal));
  }

  private static void restart(NodeProcess node, String keys) throws IOException {
    node.kill();
    configure(node, keys);
    node.start();
  }

  private static String check(NodeProcess node) {
    KmsSettings settings = ConfigReader.read(node.config(), Map.of()).seal().kms();
    KmsSeal seal = KmsSeal.allOf(settings, Map.of(), new SystemEntropy(), new SystemTime()).get(0);
    return seal.check(StoredRootKey.read(node.data().resolve("epoch"))).description();
  }

  private static void awaitReadiness(NodeProcess node, String... texts) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(node.readiness()).as(node::lastOutput).contains(texts));
  }

  private static void awaitAuditRecord(LocalCluster cluster, String operation) {
    var all = ListAuditRecordsRequest.newBuilder().setPageSize(1_000).build();
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, TIMEOUT)) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(client.admin().listAuditRecords(all).getRecordsList())
                  .anyMatch(record -> record.getOperation().equals(operation)));
    }
  }

  private static String fingerprint(LocalCluster cluster) {
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, TIMEOUT);
        RetrievedKey key = client.retrieve(CARD)) {
      StringBuilder hash = new StringBuilder();
      key.useMaterial(bytes -> hash.append(HexFormat.of().formatHex(Hashing.sha256(bytes))));
      return hash.toString();
    }
  }
}
