// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.CreateCredentialResponse;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.GrantConditions;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevokeCredentialRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Runs docs/guides/aws-kms.md, and the clients of AWS KMS. Each test has a namespace and a
 * credential.
 */
@RealClients
class AwsKmsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String BOTO3 =
      """
      import os, boto3
      from botocore.exceptions import ClientError
      kms = boto3.client("kms")
      def refusal(call, **parameters):
          try:
              call(**parameters)
          except ClientError as error:
              return error.response["Error"]["Code"]
      """;

  private final DocCodeBlocks page = new DocCodeBlocks("guides/aws-kms.md");
  private SharedCluster cluster;
  private ThirdPartyClients user;
  private String namespace = "aws-demo";

  @BeforeEach
  void meet(SharedCluster shared, ThirdPartyClients own) {
    cluster = shared;
    user = own;
  }

  /** Makes the key "card" in a namespace, and lets the user do this with all keys there. */
  private void logIn(String name, Permission... permissions) {
    namespace = name;
    String principal = "spiffe://quorumkeep.local/" + name;
    QuorumkeepAdmin admin = cluster.admin();
    admin.createKey(
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/" + name)
            .setKeyId("card")
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
            .build());
    admin.createGrant(
        CreateGrantRequest.newBuilder()
            .setGrantId(name)
            .setPrincipal(principal)
            .setEffect(Effect.EFFECT_ALLOW)
            .setResource("namespaces/" + name + "/keys/*")
            .addAllPermissions(List.of(permissions))
            .build());
    CreateCredentialResponse credential =
        admin.createCredential(
            CreateCredentialRequest.newBuilder()
                .setCredentialId(name)
                .setPrincipal(principal)
                .build());
    user.set("AWS_ACCESS_KEY_ID", name)
        .set("AWS_SECRET_ACCESS_KEY", credential.getSecret().toStringUtf8())
        .set("AWS_ENDPOINT_URL", cluster.url())
        .set("AWS_CA_BUNDLE", cluster.local().clientCa())
        .set("AWS_DEFAULT_REGION", name)
        .set("ARN", "arn:aws:kms:" + name + ":000000000000:key/card");
  }

  private void logInToEncrypt(String name) {
    logIn(
        name,
        Permission.PERMISSION_ENCRYPT,
        Permission.PERMISSION_DECRYPT,
        Permission.PERMISSION_GENERATE_DATA_KEY);
  }

  /**
   * What the trail says of the uses of the key, all of which must name protocol adapter and
   * credential.
   */
  private List<String> uses() {
    List<AuditRecord> records =
        cluster.records("namespaces/" + namespace + "/keys/card").stream()
            .filter(record -> record.getPrincipal().endsWith("/" + namespace))
            .toList();
    assertThat(records)
        .extracting(record ->
            SharedCluster.detail(record, "front")
                + " "
                + SharedCluster.detail(record, "credential"))
        .containsOnly("aws credentials/" + namespace);
    return records.stream()
        .map(each -> (each.getOperation() + " " + each.getReason()).strip())
        .toList();
  }

  @Test
  void givenThePage_whenItsLinesRun_thenTheCommandAndSopsAndOpenTofuGetTheirDataBack() {
    user.write(
        "main.tf",
        page.code("hcl", "Other clients") + "output \"pin\" { value = \"tangerine\" }\n");

    String output =
        user.sh(
            page.sh("", "SOPS")
                + """
                tofu init > /dev/null
                tofu apply -auto-approve > /dev/null
                tofu output -raw pin; echo
                echo "in the clear: $(cat secrets.yaml terraform.tfstate | grep -c 'hunter2\\|tangerine')"
                quorumkeep key suspend aws-demo/card > /dev/null
                (sops decrypt secrets.yaml 2>&1 || true) | grep -o DisabledException
                (tofu output -no-color 2>&1 || true) | grep -o DisabledException
                """);

    assertThat(output.lines().toList())
        .endsWith(
            "hello",
            "password: hunter2",
            "tangerine",
            "in the clear: 0",
            "DisabledException",
            "DisabledException");
    assertThat(uses()).startsWith("ENCRYPT", "DECRYPT", "ENCRYPT", "DECRYPT", "GENERATE_DATA_KEY");
  }

  @Test
  void givenBoto3_whenItManagesAndUsesKeys_thenItGetsTheAnswersAndErrorsOfAws() {
    logIn(
        "aws-boto3",
        Permission.PERMISSION_CREATE_KEY,
        Permission.PERMISSION_GET_KEY,
        Permission.PERMISSION_SUSPEND_KEY,
        Permission.PERMISSION_CHANGE_ALIASES,
        Permission.PERMISSION_READ_ALIASES,
        Permission.PERMISSION_ENCRYPT,
        Permission.PERMISSION_DECRYPT);

    String output =
        user.python(
            BOTO3
                + """
                key = kms.create_key(Tags=[{"TagKey": "team", "TagValue": "pay"}])["KeyMetadata"]
                print(key["KeyState"], key["KeySpec"], key["CreationDate"].year > 2000)
                kms.create_alias(AliasName="alias/cards", TargetKeyId=key["KeyId"])
                kms.update_alias(AliasName="alias/cards", TargetKeyId="card")
                print([alias["TargetKeyId"] for alias in kms.list_aliases()["Aliases"]])
                context = {"Tenant": "Müller, Inc."}
                made = kms.encrypt(KeyId="alias/cards", Plaintext=b"hello", EncryptionContext=context)
                blob = made["CiphertextBlob"]
                print(kms.decrypt(CiphertextBlob=blob, EncryptionContext=context)["Plaintext"])
                print(refusal(kms.decrypt, CiphertextBlob=blob))
                print(refusal(kms.generate_data_key, KeyId="card", KeySpec="AES_256"))
                kms.disable_key(KeyId="card")
                print(refusal(kms.decrypt, CiphertextBlob=blob, EncryptionContext=context))
                """);
    cluster
        .admin()
        .revokeCredential(
            RevokeCredentialRequest.newBuilder().setName("credentials/aws-boto3").build());

    assertThat(output.lines())
        .containsExactly(
            "Enabled SYMMETRIC_DEFAULT True",
            "['card']",
            "b'hello'",
            "InvalidCiphertextException",
            "AccessDeniedException",
            "DisabledException");
    assertThat(uses())
        .containsExactly(
            "ENCRYPT",
            "DECRYPT",
            "DECRYPT",
            "DECRYPT INPUT_REFUSED",
            "GENERATE_DATA_KEY PERMISSION_DENIED",
            "GET_KEY",
            "SUSPEND_KEY",
            "DECRYPT KEY_STATE_FORBIDS");
    assertThat(user.python(BOTO3 + "print(refusal(kms.describe_key, KeyId='card'))"))
        .isEqualTo("UnrecognizedClientException");
  }

  @Test
  void givenBoto3AtWork_whenTheLeaderIsKilled_thenNoCallFails() {
    logInToEncrypt("aws-failover");
    user.write(
        "work.py",
        BOTO3
            + """
            import time
            for n in range(10_000):
                if os.path.exists("stop"):
                    break
                blob = kms.encrypt(KeyId="card", Plaintext=str(n))["CiphertextBlob"]
                assert kms.decrypt(CiphertextBlob=blob)["Plaintext"] == str(n).encode()
                print(n, flush=True)
                time.sleep(0.02)
            """);
    ShellJob work = user.start("python work.py");
    Runnable goesOn =
        () -> {
          long before = work.output().lines().count();
          await()
              .atMost(TIMEOUT)
              .until(() -> !work.isAlive() || work.output().lines().count() > before + 3);
        };
    goesOn.run();

    cluster.whileLeaderIsDead(() -> {
      goesOn.run();
      user.write("stop", "");
    });

    int rounds = (int) work.awaitSuccess(TIMEOUT).lines().count();
    assertThat(uses()).containsOnly("ENCRYPT", "DECRYPT").hasSizeGreaterThanOrEqualTo(2 * rounds);
  }

  @Test
  void givenTheSdkForJavaScript_whenItEncrypts_thenOnlyTheSameContextDecrypts() {
    logInToEncrypt("aws-javascript");
    user.set("AWS_REGION", namespace).set("NODE_EXTRA_CA_CERTS", cluster.local().clientCa());

    String output =
        user.javascript(
            """
            import { KMS, InvalidCiphertextException } from "@aws-sdk/client-kms";
            const kms = new KMS();
            const EncryptionContext = { tenant: "acme" };
            const { CiphertextBlob } =
              await kms.encrypt({ KeyId: "card", Plaintext: Buffer.from("hello"), EncryptionContext });
            const { Plaintext } = await kms.decrypt({ CiphertextBlob, EncryptionContext });
            console.log(Buffer.from(Plaintext).toString());
            await kms.decrypt({ CiphertextBlob })
              .catch(error => console.log(error instanceof InvalidCiphertextException));
            """);

    assertThat(output.lines()).containsExactly("hello", "true");
    assertThat(uses()).containsExactly("ENCRYPT", "DECRYPT", "DECRYPT", "DECRYPT INPUT_REFUSED");
  }

  @Test
  void givenThePage_whenMaterialIsImported_thenTheKeyEncrypts() {
    logIn(
        "aws-import",
        Permission.PERMISSION_CREATE_KEY,
        Permission.PERMISSION_GET_KEY,
        Permission.PERMISSION_GET_PUBLIC_KEY,
        Permission.PERMISSION_IMPORT_MATERIAL,
        Permission.PERMISSION_ROTATE_KEY,
        Permission.PERMISSION_ENCRYPT);

    String output =
        user.sh(
            "openssl rand 32 > material.bin\n"
                + page.sh("Importing key material")
                + "aws kms encrypt --key-id $key --plaintext hi");

    assertThat(output).contains("CiphertextBlob");
  }

  @Test
  void givenTheEncryptionSdk_whenItEncrypts_thenAGrantCanAskForItsContext() {
    logIn("aws-esdk", Permission.PERMISSION_GENERATE_DATA_KEY);
    cluster
        .admin()
        .createGrant(
            CreateGrantRequest.newBuilder()
                .setGrantId("aws-esdk-acme")
                .setPrincipal("spiffe://quorumkeep.local/aws-esdk")
                .setEffect(Effect.EFFECT_ALLOW)
                .setResource("namespaces/aws-esdk/keys/card")
                .addPermissions(Permission.PERMISSION_DECRYPT)
                .setConditions(GrantConditions.newBuilder().addAssociatedData("tenant=acme"))
                .build());

    String output =
        user.python(
            """
            import os, aws_encryption_sdk as sdk
            client = sdk.EncryptionSDKClient()
            keys = sdk.StrictAwsKmsMasterKeyProvider(key_ids=[os.environ["ARN"]])
            for tenant in "acme", "other":
                message, _ = client.encrypt(
                    source=b"hello", key_provider=keys, encryption_context={"tenant": tenant})
                try:
                    print(client.decrypt(source=message, key_provider=keys)[0])
                except sdk.exceptions.DecryptKeyError:
                    print("refused")
            """);

    assertThat(output.lines()).containsExactly("b'hello'", "refused");
    assertThat(uses())
        .containsExactly(
            "GENERATE_DATA_KEY", "DECRYPT", "GENERATE_DATA_KEY", "DECRYPT PERMISSION_DENIED");
    assertThat(
            user.python(
                new DocCodeBlocks("guides/other-languages.md").code("python", "Encrypt locally")))
        .isEqualTo("b'4111'");
  }

  @Test
  void givenMongoDb_whenItsClientEncryptsAField_thenAnotherNeedsTheClusterToReadIt() {
    logInToEncrypt("aws-mongodb");
    user.set("PORT", Ports.free(1).get(0));
    user.start("mkdir db; exec mongod --dbpath db --bind_ip 127.0.0.1 --port $PORT --nounixsocket");

    String output =
        user.python(
            """
            from os import environ as env
            from pymongo import MongoClient
            from pymongo.encryption import Algorithm, ClientEncryption
            db = MongoClient("127.0.0.1", int(env["PORT"]), serverSelectionTimeoutMS=90_000)
            def encryption():
                aws = {"accessKeyId": env["AWS_ACCESS_KEY_ID"],
                       "secretAccessKey": env["AWS_SECRET_ACCESS_KEY"]}
                return ClientEncryption({"aws": aws}, "vault.keys", db, db.codec_options,
                                        kms_tls_options={"aws": {"tlsCAFile": env["AWS_CA_BUNDLE"]}})
            writer = encryption()
            key = writer.create_data_key("aws", master_key={
                "region": env["AWS_DEFAULT_REGION"], "key": env["ARN"],
                "endpoint": env["AWS_ENDPOINT_URL"].removeprefix("https://")})
            pin = writer.encrypt("tangerine", Algorithm.AEAD_AES_256_CBC_HMAC_SHA_512_Random, key)
            db.shop.cards.insert_one({"pin": pin})
            stored = db.shop.cards.find_one()["pin"]
            print(b"tangerine" in stored, encryption().decrypt(stored))
            """);

    assertThat(output).isEqualTo("False tangerine");
    assertThat(uses()).containsExactly("ENCRYPT", "DECRYPT", "DECRYPT");
  }
}
