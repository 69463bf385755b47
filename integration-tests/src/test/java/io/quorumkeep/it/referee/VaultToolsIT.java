// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.v1.AuditRecord;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tools that are built on Vault's API, with their default settings. */
@RealClients
class VaultToolsIT {
  /** Runs the program that {@code PROGRAM} names, on a JVM that trusts the cluster. */
  private static final String JAVA =
      """
      "$JAVA_HOME/bin/keytool" -importcert -noprompt -file "$VAULT_CACERT" -keystore trust.p12 -storepass public
      "$JAVA_HOME/bin/java" -ea -XX:TieredStopAtLevel=1 -cp "$EXTRA_CLIENTS/java/*" \\
        -Djavax.net.ssl.trustStore=trust.p12 -Djavax.net.ssl.trustStorePassword=public "$FILES/$PROGRAM.java"
      """;

  @BeforeEach
  void logIn(SharedCluster cluster, ThirdPartyClients user) {
    user.set(
            "FILES",
            ThirdPartyClients.PROJECT.resolve("integration-tests/src/test/resources/vault"))
        .set("VAULT_ADDR", cluster.url())
        .set("VAULT_CACERT", cluster.local().clientCa())
        .set("CERT", cluster.local().clientCertificate("admin"))
        .set("KEY", cluster.local().clientKey("admin"));
    user.set(
        "VAULT_TOKEN",
        user.sh(
            "vault login -token-only -method=cert -client-cert=\"$CERT\" -client-key=\"$KEY\""));
  }

  @Test
  void givenVault_whenItManagesMountsAndChildTokens_thenEachCommandWorks(ThirdPartyClients user) {
    String said =
        user.sh(
            """
            export VAULT_NAMESPACE=root
            VAULT_TOKEN=$(vault token create -ttl=10m -field=token)
            vault secrets enable -path=tools/cli -description=first transit
            vault secrets tune -description=second -max-lease-ttl=1h tools/cli
            vault secrets list -detailed >&2
            vault secrets list | tr -s ' ' | grep tools/cli
            vault secrets disable tools/cli
            vault secrets list | grep -c tools/cli || true
            """);

    assertThat(said.lines()).contains("tools/cli/ transit transit_tools~cli second", "0");
  }

  @Test
  void givenVaultProxy_whenItsTokenIsRevoked_thenItLogsInAgain(
      SharedCluster cluster, ThirdPartyClients user) {
    user.set("PROXY", "127.0.0.1:" + Ports.free(1).get(0));
    user.start(
        """
        cat > proxy.hcl <<END
        auto_auth {
          method "cert" { config = { client_cert = "$CERT", client_key = "$KEY", ca_cert = "$VAULT_CACERT" } }
          sink "file" { config = { path = "proxy.token" } }
        }
        api_proxy { use_auto_auth_token = true }
        listener "tcp" {
          address     = "$PROXY"
          tls_disable = true
        }
        END
        exec env -u VAULT_TOKEN vault proxy -config=proxy.hcl
        """);
    String encrypt =
        "curl -sS --fail -d '{\"plaintext\": \"aGk=\"}' \"http://$PROXY/v1/tools/proxy/encrypt/k\"";
    await().atMost(Duration.ofSeconds(90)).until(() -> user.attempt(encrypt).exitCode() == 0);

    user.sh("vault token revoke \"$(cat proxy.token)\"");

    await().atMost(Duration.ofSeconds(90)).until(() -> user.attempt(encrypt).exitCode() == 0);
    assertThat(
            cluster.records("namespaces/tools~proxy").stream()
                .map(record -> SharedCluster.detail(record, "token"))
                .distinct())
        .hasSize(2);
  }

  @Test
  @Tag("extra")
  void givenTerraform_whenItCreatesUpdatesAndDestroys_thenNoPlanShowsDrift(
      SharedCluster cluster, ThirdPartyClients user) {
    user.set("TF_VAR_mount", "tools/terraform").set("TF_CLI_ARGS", "-no-color");

    user.sh(
        """
        cp "$FILES/main.tf" .
        tofu init -plugin-dir="$TOFU_PROVIDERS"
        tofu apply -auto-approve
        tofu plan -detailed-exitcode
        """);
    user.sh(
        """
        export TF_VAR_days=90
        tofu apply -auto-approve
        tofu plan -detailed-exitcode
        tofu destroy -auto-approve
        """);

    assertThat(user.sh("vault secrets list")).doesNotContain("tools/terraform");
    assertThat(cluster.records("namespaces/tools~terraform/keys/Card"))
        .extracting(AuditRecord::getOperation)
        .contains("CREATE_KEY", "UPDATE_KEY", "ENCRYPT", "SCHEDULE_DESTRUCTION");
  }

  @Test
  @Tag("extra")
  void givenSpringVault_whenItCallsEachMethod_thenItUnderstandsTheAnswers(ThirdPartyClients user) {
    user.set("MOUNT", "tools/spring").set("PROGRAM", "SpringVault");

    assertThat(user.sh(JAVA)).endsWith("done");
  }

  @Test
  @Tag("extra")
  void givenCosign_whenItSignsWithRsaOrItsOwnKey_thenBothVerify(ThirdPartyClients user) {
    user.sh(
        """
        export TRANSIT_SECRET_ENGINE_PATH=tools/cosign
        echo release > data
        vault write tools/cosign/keys/rsa type=rsa-4096
        cosign generate-key-pair --kms hashivault://own
        for key in rsa own; do
          cosign public-key --key hashivault://$key > $key.pem
          cosign sign-blob --yes --key hashivault://$key --use-signing-config=false --tlog-upload=false --bundle $key.json data
          cosign verify-blob --key $key.pem --insecure-ignore-tlog --bundle $key.json data
        done
        # For RSA, cosign leaves out the padding here, so that fails with Vault too.
        cosign verify-blob --key hashivault://own --insecure-ignore-tlog --bundle own.json data
        """);
  }

  @Test
  @Tag("extra")
  void givenKeyOfTheJavaDriver_whenJsignSigns_thenOpenSslVerifies(ThirdPartyClients user) {
    user.set("MOUNT", "tools/jsign").set("PROGRAM", "DriverAndJsign").write("data", "release");

    String said =
        user.sh(
            JAVA
                + """
                vault read -format=json tools/jsign/keys/code | jq -r '.data.keys."1".public_key' > code.pem
                openssl dgst -sha256 -verify code.pem -signature data.sig data
                """);

    assertThat(said).endsWith("Verified OK");
  }
}
