// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.ReactivateKeyRequest;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Unmodified programs that are made for Vault's transit engine, and the page about them. */
@RealClients
class VaultClientsIT {
  private static final DocCodeBlocks PAGE = new DocCodeBlocks("guides/vault.md");
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String HVAC =
      """
      import base64, hvac, os, time
      def text(data): return base64.b64encode(data).decode()
      def connect(**more): return hvac.Client(os.environ["URL"], verify=os.environ["CA"], **more)
      def fails(error, call):
          try: call()
          except error: return
          raise AssertionError(f"no {error}")
      """;

  @Test
  void givenThePage_whenPasted_thenVaultSopsAndOpenTofuWork(
      SharedCluster cluster, ThirdPartyClients user) {
    user.write("main.tf", PAGE.code("hcl", "OpenTofu") + "output \"word\" { value = \"marlin\" }");

    String said =
        user.sh(
            PAGE.sh("", "SOPS")
                + """
                tofu apply -auto-approve -no-color >&2
                vault write -f transit/keys/orders/rotate >&2
                echo "state: $(tofu output -raw word)"
                echo "in the clear: $(cat secrets.yaml terraform.tfstate | grep -c 'swordfish\\|marlin')"
                echo "listed: $(vault list -format=json transit/keys | grep -c orders)"
                vault status | tr -s ' '
                vault token lookup | tr -s ' ' | grep display_name
                vault token renew -increment=2h | tr -s ' ' | grep token_duration
                vault token revoke -self
                sops decrypt secrets.yaml 2>&1 | grep -o 'Code: 403' || true
                tofu output -no-color 2>&1 | grep -o 'permission denied' || true
                """);

    assertThat(said.lines())
        .contains("hello", "password: swordfish", "state: marlin", "in the clear: 0", "listed: 1")
        .contains("Sealed false", "display_name " + LocalCluster.principal(LocalCluster.ADMIN))
        .contains("token_duration 2h", "Code: 403", "permission denied");
    List<AuditRecord> records = cluster.records("namespaces/transit/keys/orders");
    assertThat(records)
        .allMatch(record -> SharedCluster.detail(record, "front").equals("vault"))
        .extracting(AuditRecord::getOperation)
        .contains("CREATE_KEY", "ENCRYPT", "DECRYPT", "GENERATE_DATA_KEY", "ROTATE_KEY");
  }

  @Test
  void givenHvac_whenItUsesEachOperation_thenItUnderstandsTheAnswers(
      SharedCluster cluster, ThirdPartyClients user) {
    reach(cluster, user, LocalCluster.ADMIN);

    user.python(
        HVAC
            + """
            client = connect(cert=(os.environ["CERT"], os.environ["KEY"]))
            token = client.auth.cert.login()["auth"]["client_token"]
            client = connect(token=token)
            assert client.is_authenticated() and client.sys.is_initialized() and not client.sys.is_sealed()
            assert client.sys.read_health_status().status_code == 200
            def call(name, *given, **named):
                answer = getattr(client.secrets.transit, name)(*given, mount_point="transit-hvac", **named)
                return answer["data"] if isinstance(answer, dict) else None
            for key, kind in ("aes", None), ("ec", "ecdsa-p256"), ("ed", "ed25519"):
                call("create_key", key, key_type=kind)
            client.write_data("transit-hvac/keys/mac", data={"type": "hmac", "key_size": 32})
            assert call("list_keys")["keys"] == ["aes", "ec", "ed", "mac"]
            fails(hvac.exceptions.InvalidPath, lambda: call("read_key", "none"))

            old = call("encrypt_data", "aes", text(b"one"), context=text(b"row 7"))["ciphertext"]
            call("rotate_key", "aes")
            new = call("rewrap_data", "aes", old, context=text(b"row 7"))["ciphertext"]
            assert new.startswith("vault:v2:") and call("read_key", "aes")["latest_version"] == 2
            assert call("decrypt_data", "aes", new, context=text(b"row 7"))["plaintext"] == text(b"one")
            fails(hvac.exceptions.InvalidRequest, lambda: call("decrypt_data", "aes", new, context=text(b"row 8")))

            rows = [{"plaintext": text(bytes([i])), "reference": str(i)} for i in range(100)]
            sealed = call("encrypt_data", "aes", batch_input=rows)["batch_results"]
            items = [{"ciphertext": row["ciphertext"], "reference": row["reference"]} for row in sealed]
            assert call("decrypt_data", "aes", batch_input=items)["batch_results"] == rows
            made = call("generate_data_key", "aes", "plaintext")
            assert call("decrypt_data", "aes", made["ciphertext"])["plaintext"] == made["plaintext"]

            for key in "ec", "ed":
                signature = call("sign_data", key, text(b"one"))["signature"]
                assert call("verify_signed_data", key, text(b"one"), signature=signature)["valid"]
                assert not call("verify_signed_data", key, text(b"two"), signature=signature)["valid"]
            mac = call("generate_hmac", "mac", text(b"one"))["hmac"]
            assert call("verify_signed_data", "mac", text(b"one"), hmac=mac)["valid"]
            assert len(call("generate_random_bytes", 8, "hex")["random_bytes"]) == 16

            assert client.auth.token.renew_self()["auth"]["lease_duration"] == 3600
            client.auth.token.revoke_self()
            assert not client.is_authenticated()
            """);
  }

  @Test
  void givenAppRole_whenTheLeaderDies_thenItsTokenGoesOnWithinItsGrant(
      SharedCluster cluster, ThirdPartyClients user) {
    String key = grantedKey(cluster, "transit-app", "card", "transit-app");
    reach(cluster, user, LocalCluster.ADMIN);
    user.set("PRINCIPAL", LocalCluster.principal("transit-app"));
    user.set(
        "SECRET",
        user.sh(
            """
            jq -n '{credentialId: "transit-app", principal: env.PRINCIPAL}' |
              curl -sS --fail --cacert "$CA" --cert "$CERT" --key "$KEY" --json @- "$URL/v1/credentials" |
              jq -r '.secret | @base64d'
            """));
    user.write(
        "app.py",
        HVAC
            + """
            client = connect()
            client.auth.approle.login("transit-app", os.environ["SECRET"])
            transit, at = client.secrets.transit, {"mount_point": "transit-app"}
            fails(hvac.exceptions.Forbidden, lambda: transit.rotate_key("card", **at))
            fails(hvac.exceptions.Forbidden, lambda: transit.encrypt_data("other", "", **at))
            for i in range(2000):
                if os.path.exists("enough"): break
                try:
                    sealed = transit.encrypt_data("card", text(b"%d" % i), **at)["data"]["ciphertext"]
                    assert transit.decrypt_data("card", sealed, **at)["data"]["plaintext"] == text(b"%d" % i)
                    print("round trip", flush=True)
                except hvac.exceptions.VaultDown:
                    print("no leader", flush=True)
                time.sleep(0.05)
            """);
    ShellJob app = user.start("python app.py");
    awaitMoreRoundTrips(app);

    cluster.whileLeaderIsDead(() -> {
      awaitMoreRoundTrips(app);
      user.write("enough", "");
    });

    app.awaitSuccess(TIMEOUT);
    assertThat(cluster.records(key))
        .filteredOn(record -> record.getOperation().equals("DECRYPT"))
        .hasSizeGreaterThanOrEqualTo((int) roundTrips(app))
        .allSatisfy(record -> {
          assertThat(record.getPrincipal()).isEqualTo(LocalCluster.principal("transit-app"));
          assertThat(SharedCluster.detail(record, "front")).isEqualTo("vault");
          assertThat(SharedCluster.detail(record, "credential")).endsWith("transit-app");
        });
  }

  @Test
  void givenRealVault_whenItStarts_thenItUnsealsItselfUnlessTheKeyIsSuspended(
      SharedCluster cluster, ThirdPartyClients user) {
    cluster.local().addClient("transit-vault");
    String key = grantedKey(cluster, "transit", "unseal", "transit-vault");
    reach(cluster, user, "transit-vault");
    user.sh(
        "QUORUMKEEP_URL=$URL QUORUMKEEP_CA=$CA QUORUMKEEP_CERT=$CERT QUORUMKEEP_KEY=$KEY\n"
            + PAGE.sh("Vault auto-unseal"));
    String address = "127.0.0.1:" + Ports.free(1).get(0);
    user.set("VAULT_ADDR", "http://" + address);
    user.write(
        "server.hcl",
        """
        storage "file" { path = "data" }
        listener "tcp" {
          address     = "ADDRESS"
          tls_disable = true
        }
        disable_mlock      = true
        disable_clustering = true
        """
            .replace("ADDRESS", address));
    String server = "exec env -u VAULT_ADDR vault server -config=server.hcl -config=seal.hcl";
    try (ShellJob first = user.start(server)) {
      awaitOutput(first, "Vault server started");
      user.sh(
          "vault operator init -recovery-shares=1 -recovery-threshold=1"
              + " | sed -n 's/^Initial Root Token: //p' | tr -d '\\n' > .vault-token");
      awaitOutput(first, "vault is unsealed");
      user.sh("vault write cubbyhole/note word=marlin");
    }

    cluster.admin().suspendKey(SuspendKeyRequest.newBuilder().setName(key).build());
    try (ShellJob refused = user.start(server)) {
      awaitOutput(refused, "SUSPENDED");
      assertThat(user.attempt("vault read cubbyhole/note").exitCode()).isNotZero();
      assertThat(refused.output()).doesNotContain("vault is unsealed");
    }

    cluster.admin().reactivateKey(ReactivateKeyRequest.newBuilder().setName(key).build());
    cluster.admin().rotateKey(RotateKeyRequest.newBuilder().setName(key).build());
    try (ShellJob again = user.start(server)) {
      awaitOutput(again, "vault is unsealed");
      assertThat(user.sh("vault read -field=word cubbyhole/note")).isEqualTo("marlin");
    }
    assertThat(cluster.records(key))
        .filteredOn(record -> SharedCluster.detail(record, "front").equals("vault"))
        .allMatch(record -> record.getPrincipal().equals(LocalCluster.principal("transit-vault")))
        .extracting(AuditRecord::getReason)
        .containsOnly("", "KEY_STATE_FORBIDS");
  }

  private static void reach(SharedCluster cluster, ThirdPartyClients user, String client) {
    user.set("URL", cluster.url())
        .set("CA", cluster.local().clientCa())
        .set("CERT", cluster.local().clientCertificate(client))
        .set("KEY", cluster.local().clientKey(client));
  }

  /** Creates a key with which this client may encrypt and decrypt. Returns its name. */
  private static String grantedKey(SharedCluster cluster, String mount, String key, String client) {
    String name =
        cluster
            .admin()
            .createKey(
                CreateKeyRequest.newBuilder()
                    .setParent("namespaces/" + mount)
                    .setKeyId(key)
                    .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
                    .build())
            .getKey()
            .getName();
    CreateGrantRequest.Builder grant = CreateGrantRequest.newBuilder().setGrantId(client);
    grant
        .setPrincipal(LocalCluster.principal(client))
        .setResource(name)
        .setEffect(Effect.EFFECT_ALLOW)
        .addPermissions(Permission.PERMISSION_ENCRYPT)
        .addPermissions(Permission.PERMISSION_DECRYPT);
    cluster.admin().createGrant(grant.build());
    return name;
  }

  private static long roundTrips(ShellJob app) {
    return app.output().lines().filter("round trip"::equals).count();
  }

  /** One may have been in progress, so it takes more to show that the cluster serves. */
  private static void awaitMoreRoundTrips(ShellJob app) {
    long enough = roundTrips(app) + 3;
    await().atMost(TIMEOUT).until(() -> !app.isAlive() || roundTrips(app) >= enough);
    assertThat(app.isAlive()).as(app.output()).isTrue();
  }

  private static void awaitOutput(ShellJob job, String text) {
    await().atMost(TIMEOUT).until(() -> !job.isAlive() || job.output().contains(text));
    assertThat(job.output()).contains(text);
  }
}
