// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.dev.cluster.VerifiedAuditTrail;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Five programs that know nothing of Quorumkeep use one of its keys, and lose the leader. */
final class ClientsDemo {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final String TEXT = "4111 1111 1111 1111";

  private static final String CURL =
      """
      api() { curl -sS --fail-with-body --cacert "$CA" --cert "$CERT" --key "$KEY" --json @- "$URL/v1/$1"; }
      jq -Rs '{plaintext: @base64}' card | api namespaces/pay/keys/card:encrypt > encrypted.json
      jq '{ciphertext}' encrypted.json | api keys:decrypt | jq -r '.plaintext | @base64d'
      """;

  private static final String HVAC =
      """
      import base64, hvac, os
      vault = hvac.Client(os.environ["URL"], verify=os.environ["CA"], cert=(os.environ["CERT"], os.environ["KEY"]))
      vault.auth.cert.login()
      transit, card = vault.secrets.transit, base64.b64encode(open("card", "rb").read()).decode()
      encrypted = transit.encrypt_data("card", card, mount_point="pay")["data"]["ciphertext"]
      print(base64.b64decode(transit.decrypt_data("card", encrypted, mount_point="pay")["data"]["plaintext"]).decode())
      """;

  private static final String AWS =
      """
      aws kms encrypt --key-id card --plaintext fileb://card --query CiphertextBlob --output text | base64 -d > card.enc
      aws kms decrypt --ciphertext-blob fileb://card.enc --query Plaintext --output text | base64 -d
      """;

  private static final String ENCRYPTION_SDK =
      """
      import aws_encryption_sdk as sdk
      client = sdk.EncryptionSDKClient()
      keys = sdk.StrictAwsKmsMasterKeyProvider(key_ids=["arn:aws:kms:pay:000000000000:key/card"])
      message, _ = client.encrypt(source=open("card", "rb").read(), key_provider=keys)
      print(client.decrypt(source=message, key_provider=keys)[0].decode())
      """;

  private static final String BOTO =
      """
      import boto3
      print(boto3.client("kms").decrypt(CiphertextBlob=open("card.enc", "rb").read())["Plaintext"].decode())
      """;

  private final DemoSteps steps;
  private final LocalCluster cluster;
  private final QuorumkeepAdmin admin;

  ClientsDemo(DemoSteps steps, LocalCluster cluster, QuorumkeepAdmin admin) {
    this.steps = steps;
    this.cluster = cluster;
    this.admin = admin;
  }

  /**
   * @param service has a certificate already
   */
  void run(Path home, String service) throws IOException {
    NodeProcess leader = cluster.leader();
    NodeProcess other =
        cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
    try (ThirdPartyClients user = new ThirdPartyClients(home, cluster, other)) {
      prepare(user, service, other.url());
      steps.step("curl calls the JSON API with a client certificate");
      expectCard(CURL, user.sh(CURL));
      steps.step("hvac, the Python client for Vault, logs in with the same certificate");
      expectCard(HVAC, user.python(HVAC));
      steps.step("the AWS CLI signs with the credential; the region is the namespace");
      expectCard(AWS, user.sh(AWS));
      steps.step("the AWS Encryption SDK gets a DEK for envelope encryption");
      expectCard(ENCRYPTION_SDK, user.python(ENCRYPTION_SDK));

      steps.step("kill -9 the leader, " + leader + "; boto3 decrypts what aws has encrypted");
      leader.kill();
      expectCard(BOTO, user.python(BOTO));

      steps.step("suspending the key blocks every client");
      admin.suspendKey(SuspendKeyRequest.newBuilder().setName(KEY).build());
      steps.expect(user.attempt(CURL).output().contains("returned error: 400"), "curl gets 400");
      steps.expect(
          user.attempt(AWS).output().contains("DisabledException"), "aws gets DisabledException");
    }
    showTrail();
  }

  private void prepare(ThirdPartyClients user, String service, String url) {
    steps.step("the administrator creates a key, a grant, and a credential for the same service");
    admin.createKey(CommonRequests.createKey(KEY));
    admin.createGrant(
        CommonRequests.allow(
            service,
            KEY,
            Permission.PERMISSION_ENCRYPT,
            Permission.PERMISSION_DECRYPT,
            Permission.PERMISSION_GENERATE_DATA_KEY));
    CreateCredentialRequest credential =
        CreateCredentialRequest.newBuilder()
            .setCredentialId(service)
            .setPrincipal(LocalCluster.principal(service))
            .build();
    user.set("URL", url)
        .set("CA", cluster.clientCa())
        .set("CERT", cluster.clientCertificate(service))
        .set("KEY", cluster.clientKey(service))
        .set("AWS_ENDPOINT_URL_KMS", url)
        .set("AWS_CA_BUNDLE", cluster.clientCa())
        .set("AWS_DEFAULT_REGION", "pay")
        .set("AWS_ACCESS_KEY_ID", service)
        .set(
            "AWS_SECRET_ACCESS_KEY", admin.createCredential(credential).getSecret().toStringUtf8());
    user.write("card", TEXT);
    steps.show("the clients get " + url + " as their endpoint, and nothing else is changed");
  }

  private void expectCard(String program, String output) {
    program.lines().forEach(line -> steps.show("| " + line));
    steps.expect(output.equals(TEXT), "decrypted: " + TEXT);
  }

  private void showTrail() {
    steps.step("one audit trail records every call, with its API and credential");
    Set<String> adapters = new TreeSet<>();
    VerifiedAuditTrail.read(
        admin,
        record -> {
          String front = detail(record, "front");
          if (!front.isEmpty()) {
            adapters.add(front);
            steps.show(
                String.format(
                        Locale.ROOT,
                        "%4d  %-8s %-18s %-6s %s",
                        record.getSequence(),
                        DemoSteps.name(record.getDecision()),
                        record.getOperation(),
                        front,
                        detail(record, "credential"))
                    .stripTrailing());
          }
        });
    steps.expect(adapters.equals(Set.of("aws", "json", "vault")), "its chain is verified");
  }

  private static String detail(AuditRecord record, String name) {
    return record.getDetailsList().stream()
        .filter(detail -> detail.getName().equals(name))
        .map(AuditDetail::getValue)
        .findFirst()
        .orElse("");
  }
}
