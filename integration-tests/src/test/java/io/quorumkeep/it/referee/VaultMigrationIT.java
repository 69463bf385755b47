// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.raft.local.Ports;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A real Vault is migrated by the commands of the guide, and switched off. */
@RealClients
class VaultMigrationIT {
  private static final DocCodeBlocks PAGE = new DocCodeBlocks("guides/migrate-vault.md");
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** The application. It knows only an address, a token and a CA. */
  private static final String APP =
      """
      import base64, hvac, json, os
      client = hvac.Client(os.environ["VAULT_ADDR"], os.environ["VAULT_TOKEN"], verify=os.environ["VAULT_CACERT"])
      MOUNT = os.environ["MOUNT"]
      def text(data): return base64.b64encode(data.encode()).decode()
      def call(name, *given, **named):
          answer = getattr(client.secrets.transit, name)(*given, mount_point=MOUNT, **named)
          return answer["data"] if isinstance(answer, dict) else None
      KEYS = {
          "orders": {"type": "aes256-gcm96", "auto_rotate_period": "720h"},
          "Small": {"type": "aes128-gcm96", "exportable": True},
          "chacha": {"type": "chacha20-poly1305"},
          "trimmed": {"type": "aes256-gcm96"},
          "tenants": {"type": "aes256-gcm96", "derived": True},
          "lookup": {"type": "aes256-gcm96", "derived": True, "convergent_encryption": True},
          "lookup-chacha": {"type": "chacha20-poly1305", "derived": True, "convergent_encryption": True},
          "index": {"type": "hmac", "key_size": 40},
          "inbox": {"type": "rsa-3072"},
          "receipts": {"type": "rsa-3072"},
          "signing": {"type": "ecdsa-p256"},
          "p384": {"type": "ecdsa-p384"},
          "ed": {"type": "ed25519"},
          "ed-derived": {"type": "ed25519", "derived": True},
      }
      def context(key): return {"context": text("tenant 7")} if KEYS[key].get("derived") else {}
      def load(): return json.load(open("rows.json")) if os.path.exists("rows.json") else []
      def use(key):
          read = call("read_key", key)
          row = {"key": key, "version": read["latest_version"], "data": text(f"{key} {read['latest_version']}")}
          row["hmac"] = call("generate_hmac", key, row["data"])["hmac"]
          if read["supports_encryption"] and key != "receipts":
              row["ciphertext"] = call("encrypt_data", key, row["data"], **context(key))["ciphertext"]
          elif read["supports_signing"]:
              row["signatures"] = [
                  [how, call("sign_data", key, row["data"], **how, **context(key))["signature"]]
                  for how in ([{}, {"signature_algorithm": "pkcs1v15"}] if key == "receipts" else [{}])]
          rows = load() + [row]
          with open("rows.json", "w") as out: json.dump(rows, out)
      def rotate(key):
          call("rotate_key", key)
          use(key)
      def create(key):
          client.write_data(f"{MOUNT}/keys/{key}", data=KEYS[key])
          use(key)
          rotate(key)
      def settings(key):
          read = call("read_key", key)
          return {name: read.get(name) or 0 for name in (
              "type", "latest_version", "min_decryption_version", "min_encryption_version", "derived",
              "convergent_encryption", "exportable", "deletion_allowed", "auto_rotate_period")}
      """;

  private static final String FILL =
      """
      for key in KEYS: create(key)
      for _ in range(3): rotate("trimmed")
      call("update_key_configuration", "trimmed", min_decryption_version=3, min_encryption_version=4)
      call("trim_key", "trimmed", 2)
      call("update_key_configuration", "ed", min_encryption_version=2, deletion_allowed=True)
      json.dump({key: settings(key) for key in KEYS}, open("settings.json", "w"))
      """;

  private static final String GO_ON =
      """
      assert sorted(call("list_keys")["keys"]) == sorted(KEYS)
      assert settings("trimmed")["min_decryption_version"] == 3
      rotate("orders")
      call("update_key_configuration", "chacha", min_encryption_version=2)
      saved = json.load(open("settings.json"))
      saved["orders"]["latest_version"], saved["chacha"]["min_encryption_version"] = 3, 2
      json.dump(saved, open("settings.json", "w"))
      """;

  private static final String READ_ALL =
      """
      saved = json.load(open("settings.json"))
      assert {key: settings(key) for key in KEYS} == saved, [(settings(key), saved[key]) for key in KEYS]
      for row in load():
          key, data, version = row["key"], row["data"], row["version"]
          if version < saved[key]["min_decryption_version"]:
              try: call("decrypt_data", key, row["ciphertext"])
              except hvac.exceptions.InvalidRequest: continue
              raise AssertionError(f"{key} {version} is retired")
          assert call("verify_signed_data", key, data, hmac=row["hmac"])["valid"], row
          if version >= saved[key]["min_encryption_version"]:
              assert call("generate_hmac", key, data, key_version=version)["hmac"] == row["hmac"], row
          for how, signature in row.get("signatures", []):
              assert call("verify_signed_data", key, data, signature=signature, **how, **context(key))["valid"], row
          if "ciphertext" in row:
              old = row["ciphertext"]
              assert call("decrypt_data", key, old, **context(key))["plaintext"] == data, row
              new = call("rewrap_data", key, old, **context(key))["ciphertext"]
              assert new.startswith(f"vault:v{saved[key]['latest_version']}:"), row
              assert call("decrypt_data", key, new, **context(key))["plaintext"] == data, row
              assert key != "orders" or 0 < len(new) - len(old) <= 32, row
              if KEYS[key].get("convergent_encryption"):
                  assert call("encrypt_data", key, data, key_version=version, **context(key))["ciphertext"] == old
      """;

  private ShellJob vault;

  @BeforeEach
  void startVault(ThirdPartyClients user) {
    String address = "127.0.0.1:" + Ports.free(1).get(0);
    user.set("VAULT_ADDR", "https://" + address)
        .set("VAULT_CACERT", user.home().resolve("tls/vault-ca.pem"))
        .set("VAULT_TOKEN", "root");
    vault =
        user.start(
            "mkdir tls; exec vault server -dev-tls -dev-tls-cert-dir=tls -dev-no-store-token"
                + (" -dev-root-token-id=root -dev-listen-address=" + address));
    await().atMost(TIMEOUT).until(() -> !vault.isAlive() || vault.output().contains("Root Token"));
  }

  @Test
  void givenVaultWithAllKindsOfKeys_whenMigratedAndSwitchedOff_thenTheApplicationReadsAllItsData(
      SharedCluster cluster, ThirdPartyClients user) {
    enable(user, "shopping");
    user.python(APP + FILL);
    cluster.local().addClient("migration");
    user.write("policy.hcl", PAGE.code("hcl", "Permissions").replace("transit", "shopping"));
    user.sh("vault policy write migration policy.hcl\n" + guide("Permissions", "shopping"));
    String asMigration =
        ("export VAULT_TOKEN=" + user.sh("vault token create -field=token -policy=migration"))
            + (" QUORUMKEEP_CERT=" + cluster.local().clientCertificate("migration"))
            + (" QUORUMKEEP_KEY=" + cluster.local().clientKey("migration") + "\n");
    String copy = asMigration + guide("Copy the keys", "shopping");

    String first = user.sh(copy).replaceAll(" +", " ");
    user.python(APP + GO_ON);
    String second = user.sh(copy).replaceAll(" +", " ");
    vault.close();
    user.write("app.py", APP + READ_ALL);
    String status =
        user.sh(
            guide("Switch the applications", "shopping")
                + "python app.py\nold=$(jq -r '.[0].ciphertext' rows.json)\n"
                + guide("Rewrap", "shopping"));

    assertThat(first.lines().filter(line -> line.contains(" complete "))).hasSize(14);
    assertThat(first)
        .contains("trimmed aes256-gcm96 2-5 copy 2-5 32 complete ciphertexts 2-5, HMACs 2-5")
        .contains("complete ciphertexts 1-2, equal ciphertexts 1-2, HMACs 1-2")
        .contains("ed ed25519 1-2 copy 1-2 - complete signatures 1-2, public keys 1-2, HMACs 1-2")
        .doesNotContain("not checked");
    assertThat(second)
        .contains("orders aes256-gcm96 1-3 copy 3 32 complete ciphertexts 1-3, HMACs 1-3")
        .contains("chacha chacha20-poly1305 1-2 version_limits 32 complete")
        .contains("trimmed: not checked with Vault in this run: 2-3");
    assertThat(status.replaceAll(" +", " "))
        .contains("shopping/orders " + LocalCluster.principal("shop") + " 3 4 ")
        .doesNotContain(LocalCluster.principal("migration"));
  }

  @Test
  void givenSavedResponses_whenImported_thenOldDataIsReadAndOtherMaterialIsRefused(
      ThirdPartyClients user) {
    enable(user, "carried");
    user.python(APP + "create('orders'); create('signing')");

    String report =
        user.sh(guide("Without a connection to Vault", "carried")).replaceAll(" +", " ");
    String again = user.sh("quorumkeep migrate vault carried --from saved --compact -o json");
    user.sh("vault secrets disable carried");
    enable(user, "carried");
    CommandRun other =
        user.attempt(
            "vault write -f carried/keys/orders exportable=true\nquorumkeep migrate vault carried");
    vault.close();

    assertThat(report)
        .contains("orders aes256-gcm96 1-2 copy 1-2 28 partial -")
        .contains("signing ecdsa-p256 1-2 copy 1-2 - partial public keys 1-2");
    assertThat(again).contains("\"change\":\"compact_ciphertexts\"");
    assertThat(other.exitCode()).isEqualTo(5);
    assertThat(other.toString()).contains("carried/orders exists, and has other material");
    user.write(
        "app.py",
        APP
            + """
            assert not settings("orders")["exportable"]
            for row in load()[:2]:
                assert call("decrypt_data", "orders", row["ciphertext"])["plaintext"] == row["data"]
                assert len(call("encrypt_data", "orders", row["data"])["ciphertext"]) == len(row["ciphertext"])
            for row in load()[2:]:
                assert call("verify_signed_data", "signing", row["data"], signature=row["signatures"][0][1])["valid"]
            """);
    user.sh(
        guide("Switch the applications", "carried").replace("shop", "carrier") + "python app.py");
  }

  private static void enable(ThirdPartyClients user, String mount) {
    user.set("MOUNT", mount).sh("vault secrets enable -path=" + mount + " transit");
  }

  /** Other tests of the shared cluster use the namespace "transit". */
  private static String guide(String heading, String mount) {
    return PAGE.sh(heading).replace("transit", mount);
  }
}
