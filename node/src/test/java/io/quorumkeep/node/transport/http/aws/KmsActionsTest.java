// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.crypto.algorithm.Scheme;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.GrantConditions;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.Permission;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the actions of AWS KMS do with keys and data. */
class KmsActionsTest {
  private static final String KEY = "{'KeyId':'%s'}";
  private static final String ENCRYPT = "{'KeyId':'%s','Plaintext':'aGk=','EncryptionContext':%s}";
  private static final String DECRYPT = "{'CiphertextBlob':'%s','EncryptionContext':%s}";
  private static final String ARN = "arn:aws:kms:pay:000000000000:key/";

  private static HttpFixture plane;
  private static KmsUser admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    plane = HttpFixture.of(SingleNode.start(), directory);
    admin = KmsUser.of(plane, "admin");
  }

  @AfterAll
  static void stop() {
    plane.close();
  }

  private static String encrypt(String key, String context) {
    return admin.ask("Encrypt", ENCRYPT, key, context).get("CiphertextBlob").asText();
  }

  private static ByteString decoded(String base64) {
    return ByteString.copyFrom(Base64.getDecoder().decode(base64));
  }

  @Test
  void givenEachFormOfAKeyId_whenEncrypted_thenTheAnswerHasTheOneArn() {
    String key = admin.createKey("{}");
    KmsUser elsewhere = admin.in("us-east-1");

    assertThat(
            List.of(
                admin.ask("Encrypt", ENCRYPT, key, "{}"),
                elsewhere.ask("Encrypt", ENCRYPT, "pay/" + key, "{}"),
                elsewhere.ask("Encrypt", ENCRYPT, ARN + key, "{}")))
        .extracting(answer -> answer.get("KeyId").asText())
        .containsOnly(ARN + key);
    assertThat(List.of(key, ARN.replace(":000", ":123") + key, "pay/" + key + "/versions/1"))
        .extracting(id -> elsewhere.refusal("Encrypt", ENCRYPT, id, "{}"))
        .containsOnly("NotFoundException");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {}                             | ""
          {'tenant':'acme','row':'7'}    | row=7,tenant=acme
          {'b':'x=y','B':'','é':'a b'}   | B=,b=x=y,é=a b
          {'a':'1,b=2'}                  | a=1~,b=2
          {'a=1':'2','a\\n':'\\n'}       | a~~=~~,a~=1=2
          {'😀':'','\\uffff':''}         | \uffff=,😀=
          """)
  void givenAContext_whenEncrypted_thenOtherClientsDecryptWithTheseBytes(
      String context, String bytes) {
    String ciphertext = encrypt(admin.createKey("{}"), context);

    DecryptRequest request =
        DecryptRequest.newBuilder()
            .setCiphertext(decoded(ciphertext))
            .setAssociatedData(ByteString.copyFromUtf8(bytes.replace('~', '\n')))
            .build();

    assertThat(
            KmsUser.<DecryptResponse, String>asAdmin(
                plane, request, answer -> answer.getPlaintext().toStringUtf8()))
        .isEqualTo("hi");
  }

  @Test
  void givenAGrantForOneTenant_whenContextsAreUsed_thenOnlyItsIsAllowed() {
    String key = admin.createKey("{}");
    KmsUser user = KmsUser.of(plane, "tenant");
    admin.asAdmin(
        user.grant(key, Permission.PERMISSION_ENCRYPT)
            .setConditions(GrantConditions.newBuilder().addAssociatedData("tenant=acme")));

    user.ask("Encrypt", ENCRYPT, key, "{'tenant':'acme','row':'7'}");

    assertThat(
            List.of("{}", "{'tenant':'evil'}", "{'row':'7,tenant=acme'}", "{'a=1,tenant':'acme'}"))
        .extracting(context -> user.refusal("Encrypt", ENCRYPT, key, context))
        .containsOnly("AccessDeniedException");
  }

  @Test
  void givenACiphertext_whenContextOrKeyDiffer_thenItIsInvalid() {
    String key = admin.createKey("{}");
    String other = admin.createKey("{}");
    String blob = encrypt(key, "{'a':'1','b':'2'}");
    String move =
        "{'CiphertextBlob':'%s','SourceKeyId':'%s','SourceEncryptionContext':{'a':'1','b':'2'},"
            + "'DestinationKeyId':'%s','DestinationEncryptionContext':{'c':'3'}}";
    String named = "{'CiphertextBlob':'%s','KeyId':'%s','EncryptionContext':{'a':'1','b':'2'}}";

    assertThat(admin.refusal("Decrypt", DECRYPT, blob, "{'a':'1,b=2'}"))
        .isEqualTo("InvalidCiphertextException");
    assertThat(
            List.of(
                admin.refusal("Decrypt", named, blob, other),
                admin.refusal("ReEncrypt", move, blob, other, other)))
        .containsOnly("IncorrectKeyException");
    JsonNode moved = admin.ask("ReEncrypt", move, blob, key, other);
    assertThat(moved.get("SourceKeyId").asText()).isEqualTo(ARN + key);
    JsonNode opened =
        admin.ask("Decrypt", DECRYPT, moved.get("CiphertextBlob").asText(), "{'c':'3'}");
    assertThat(opened.get("KeyId").asText()).isEqualTo(ARN + other);
    assertThat(opened.get("Plaintext").asText()).isEqualTo("aGk=");
  }

  @ParameterizedTest
  @CsvSource({
    "GenerateDataKey, KeySpec, AES_128, Plaintext, CiphertextBlob, 16",
    "GenerateDataKey, NumberOfBytes, 1, Plaintext, CiphertextBlob, 1",
    "GenerateDataKey, NumberOfBytes, 64, Plaintext, CiphertextBlob, 64",
    "GenerateDataKeyPair, KeyPairSpec, ECC_NIST_EDWARDS25519, PrivateKeyPlaintext,"
        + " PrivateKeyCiphertextBlob, 48"
  })
  void givenADataKey_whenDecrypted_thenItIsTheSame(
      String action, String parameter, String value, String plain, String blob, int bytes) {
    String body = "{'KeyId':'" + admin.createKey("{}") + "','" + parameter + "':'" + value + "'}";

    JsonNode made = admin.ask(action, body);

    assertThat(decoded(made.get(plain).asText()).size()).isEqualTo(bytes);
    JsonNode opened = admin.ask("Decrypt", DECRYPT, made.get(blob).asText(), "{}");
    assertThat(opened.get("Plaintext").equals(made.get(plain))).isTrue();
    assertThat(admin.ask(action + "WithoutPlaintext", body).has(plain)).isFalse();
  }

  @Test
  void givenAnRsaKey_whenItSignsByANamedAlgorithm_thenJavaVerifiesThat() throws Exception {
    String key = admin.createKey("{'KeySpec':'RSA_3072','KeyUsage':'SIGN_VERIFY'}");
    String sign = "{'KeyId':'%s','Message':'aGk=','SigningAlgorithm':'RSASSA_%s'%s}";

    String signature = admin.ask("Sign", sign, key, "PSS_SHA_256", "").get("Signature").asText();

    JsonNode shown = admin.ask("GetPublicKey", KEY, key);
    // cosign signs by the first, and verifies by PKCS#1 v1.5.
    assertThat(shown.get("SigningAlgorithms")).hasSize(6);
    assertThat(shown.at("/SigningAlgorithms/0").asText()).isEqualTo("RSASSA_PKCS1_V1_5_SHA_256");
    byte[] der = decoded(shown.get("PublicKey").asText()).toByteArray();
    Signature java = Signature.getInstance("RSASSA-PSS");
    java.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
    java.initVerify(KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(der)));
    java.update(KmsUser.bytes("hi"));
    assertThat(java.verify(decoded(signature).toByteArray())).isTrue();
    String with = ",'Signature':'" + signature + "'";
    assertThat(
            admin.ask("Verify", sign, key, "PSS_SHA_256", with).get("SignatureValid").asBoolean())
        .isTrue();
    assertThat(admin.refusal("Verify", sign, key, "PSS_SHA_384", with))
        .isEqualTo("KMSInvalidSignatureException");
    Signature rs256 = Signature.getInstance("SHA256withRSA");
    rs256.initVerify(KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(der)));
    rs256.update(KmsUser.bytes("hi"));
    JsonNode signed = admin.ask("Sign", sign, key, "PKCS1_V1_5_SHA_256", "");
    assertThat(rs256.verify(signed.get("Signature").binaryValue())).isTrue();
    assertThat(admin.refusal("RotateKeyOnDemand", KEY, key))
        .isEqualTo("UnsupportedOperationException");
  }

  @Test
  @Tag("slow")
  void givenAnRsaKey_whenJavaOrTheClusterEncrypts_thenTheClusterDecryptsBoth() throws Exception {
    String key = admin.createKey("{'KeySpec':'RSA_3072','KeyUsage':'ENCRYPT_DECRYPT'}");
    String byRsa = "{'KeyId':'%s','%s':'%s','EncryptionAlgorithm':'RSAES_OAEP_SHA_256'}";
    byte[] der =
        decoded(admin.ask("GetPublicKey", KEY, key).get("PublicKey").asText()).toByteArray();
    Cipher java = Cipher.getInstance("RSA/ECB/OAEPPadding");
    java.init(
        Cipher.ENCRYPT_MODE,
        KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(der)),
        new OAEPParameterSpec(
            "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));

    List<String> ciphertexts =
        List.of(
            Base64.getEncoder().encodeToString(java.doFinal(KmsUser.bytes("hi"))),
            admin.ask("Encrypt", byRsa, key, "Plaintext", "aGk=").get("CiphertextBlob").asText());

    assertThat(ciphertexts)
        .extracting(each -> admin.ask("Decrypt", byRsa, key, "CiphertextBlob", each))
        .extracting(answer -> answer.get("Plaintext").asText())
        .containsOnly("aGk=");
  }

  @Test
  void givenAKey_whenItsPolicyIsRead_thenOnlyTheDefaultIsThere() {
    String key = admin.createKey("{}");

    assertThat(admin.ask("GetKeyPolicy", KEY, key).get("Policy").asText()).contains("Statement");
    assertThat(admin.refusal("GetKeyPolicy", "{'KeyId':'%s','PolicyName':'other'}", key))
        .isEqualTo("NotFoundException");
  }

  @Test
  void givenADigest_whenSigned_thenItsMessageVerifies() throws Exception {
    String key = admin.createKey("{'KeySpec':'ECC_NIST_P256','KeyUsage':'SIGN_VERIFY'}");
    String body = "{'KeyId':'%s','SigningAlgorithm':'ECDSA_SHA_256','Message':'%s'%s}";
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(KmsUser.bytes("hi"));
    String digest = Base64.getEncoder().encodeToString(hash);
    String type = ",'MessageType':'DIGEST'";

    String with = ",'Signature':" + admin.ask("Sign", body, key, digest, type).get("Signature");

    admin.ask("Verify", body, key, "aGk=", with);
    admin.ask("Verify", body, key, digest, type + with);
    assertThat(admin.refusal("Verify", body, key, digest, with))
        .isEqualTo("KMSInvalidSignatureException");
  }

  @Test
  void givenAMac_whenVerified_thenOnlyItsMessageAndAlgorithmPass() {
    String key = admin.createKey("{'KeySpec':'HMAC_384','KeyUsage':'GENERATE_VERIFY_MAC'}");
    String body = "{'KeyId':'%s','Message':'%s','MacAlgorithm':'HMAC_SHA_%s'%s}";

    String mac = ",'Mac':" + admin.ask("GenerateMac", body, key, "aGk=", 384, "").get("Mac");

    assertThat(admin.ask("VerifyMac", body, key, "aGk=", 384, mac).get("MacValid").asBoolean())
        .isTrue();
    assertThat(admin.refusal("VerifyMac", body, key, "aG8=", 384, mac))
        .isEqualTo("KMSInvalidMacException");
    assertThat(admin.refusal("GenerateMac", body, key, "aGk=", 256, ""))
        .isEqualTo("InvalidKeyUsageException");
  }

  @Test
  void givenTwoPairs_whenEachDerivesWithTheOther_thenTheSecretIsTheSame() {
    String spec = "{'KeySpec':'ECC_NIST_P256','KeyUsage':'KEY_AGREEMENT'}";
    String one = admin.createKey(spec);
    String two = admin.createKey(spec);
    BiFunction<String, String, String> derive =
        (own, peer) ->
            admin
                .ask(
                    "DeriveSharedSecret",
                    "{'KeyId':'%s','KeyAgreementAlgorithm':'ECDH','PublicKey':%s}",
                    own,
                    admin.ask("GetPublicKey", KEY, peer).get("PublicKey"))
                .get("SharedSecret")
                .asText();

    assertThat(derive.apply(one, two)).hasSize(44).isEqualTo(derive.apply(two, one));
  }

  @Test
  void givenTheTables_whenComparedWithTheCatalogue_thenEachAlgorithmIsOneOfItsKeys() {
    for (AwsKeySpec spec : AwsKeySpec.values()) {
      String label = spec.kind().name().substring("KEY_ALGORITHM_".length());
      List<String> schemes =
          SchemeRegistry.forKey(
                  Scheme.class, io.quorumkeep.node.domain.key.KeyAlgorithm.valueOf(label).label())
              .stream()
              .map(Scheme::name)
              .toList();
      assertThat(
              Stream.of(AwsKeyUsage.values())
                  .flatMap(usage -> spec.algorithms(spec.kind(), usage).stream()))
          .isNotEmpty()
          .allSatisfy(name ->
              assertThat(schemes).containsAnyElementsOf(AwsAlgorithm.valueOf(name).schemes()));
    }
    assertThat(SchemeRegistry.all().stream().map(Scheme::name))
        .containsAll(
            Stream.of(AwsAlgorithm.values()).flatMap(each -> each.schemes().stream()).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Encrypt     | 'KeyId':'%s','Plaintext':'aGk=','DryRun':true     | UnsupportedOperation
          Encrypt     | 'KeyId':'%s','Plaintext':'aGk=','GrantTokens':['t'] | InvalidGrantToken
          Encrypt     | 'KeyId':'%s','Plaintext':''                       | Validation
          Decrypt     | 'CiphertextBlob':'aGk=','Recipient':{}            | UnsupportedOperation
          Decrypt     | 'CiphertextBlob':'aGk='                           | InvalidCiphertext
          Encrypt     | 'KeyId':'%s','Plaintext':'aGk=','EncryptionAlgorithm':'RSAES_OAEP_SHA_256' \
                                                                          | InvalidKeyUsage
          CreateKey   | 'Policy':'{}'                                     | MalformedPolicyDocument
          CreateKey   | 'MultiRegion':true                                | UnsupportedOperation
          CreateKey   | 'Origin':'AWS_CLOUDHSM'                           | Validation
          DeleteImportedKeyMaterial | 'KeyId':'%s'                        | UnsupportedOperation
          ImportKeyMaterial | 'KeyId':'%s','ValidTo':1                    | UnsupportedOperation
          CreateKey   | 'KeySpec':'RSA_2048'                              | UnsupportedOperation
          CreateKey   | 'KeySpec':'ECC_NIST_P256'                         | Validation
          CreateKey   | 'Tags':[{'TagKey':'a,b','TagValue':'x'}]          | Tag
          CreateKey   | 'Tags':[{'TagKey':'AWS:a','TagValue':'x'}]        | Tag
          CreateKey   | 'Tags':[{'TagKey':'a','TagValue':'x'},{'TagKey':'a','TagValue':'y'}] | Tag
          CreateKey   | 'Tags':[{'TagKey':'a','TagValue':'x','Scope':'y'}] | Validation
          TagResource | 'KeyId':'%s'                                      | Validation
          UntagResource | 'KeyId':'%s'                                    | Validation
          CreateGrant | 'KeyId':'%s','GranteePrincipal':'arn:aws:iam::1:root' | InvalidArn
          ReplicateKey | 'KeyId':'%s'                                     | UnsupportedOperation
          Sign        | 'KeyId':'%s','Message':'aGk=','MessageType':'DIGEST', \
                        'SigningAlgorithm':'ECDSA_SHA_256'                | Validation
          ListKeys    | 'Marker':'x'                                      | InvalidMarker
          GenerateDataKey | 'KeyId':'%s','NumberOfBytes':0                | Validation
          """)
  @Tag("slow")
  void givenWhatCannotBeHonoured_whenAsked_thenItIsRefused(
      String action, String fields, String type) {
    assertThat(admin.refusal(action, "{" + fields + "}", admin.createKey("{}")))
        .isEqualTo(type + "Exception");
  }

  @Test
  void givenAnyRequest_whenAnswered_thenTheTrailHasItsRequestId() {
    KmsUser user = KmsUser.of(plane, "traced");
    admin.asAdmin(
        user.grant("*", Permission.PERMISSION_CREATE_KEY, Permission.PERMISSION_LIST_KEYS));

    for (String action : List.of("CreateKey", "ListKeys", "ListAliases")) {
      assertThat(user.send(user.signed(action, "{}")).headers().firstValue("x-amzn-RequestId"))
          .hasValue(user.lastRecord().getRequestId());
    }
  }

  @Test
  void givenACredential_whenStsIsAskedWhoseItIs_thenThePrincipalAndAccountAreNamed() {
    String ask = "Action=GetCallerIdentity&Version=2011-06-15";
    KmsUser forger = new KmsUser(plane, admin.id(), "wrong", "pay");

    assertThat(admin.send(admin.signedForSts(ask)).body())
        .contains("<Arn>arn:aws:iam::000000000000:user/quorumkeep.test/admin</Arn>");
    assertThat(admin.send(admin.signedForSts("Action=AssumeRole")).body())
        .contains("<Code>UnsupportedOperationException</Code>");
    assertThat(forger.send(forger.signedForSts(ask)).body())
        .contains("<Code>UnrecognizedClientException</Code>");
  }

  @Test
  void givenTagsAndADescriptionAtTheLimitsOfAws_whenAKeyIsCreated_thenTheyComeBack() {
    String description = "é".repeat(8_191);
    String tags =
        IntStream.range(10, 60)
            .mapToObj(
                i -> "{'TagKey':'Cost Center:" + i + "','TagValue':'" + "V".repeat(256) + "'}")
            .collect(Collectors.joining(",", "[", "]"));

    String key = admin.createKey("{'Description':'" + description + "\\n','Tags':" + tags + "}");

    assertThat(admin.ask("ListResourceTags", KEY, key).get("Tags").toString())
        .isEqualTo(tags.replace('\'', '"'));
    assertThat(admin.ask("DescribeKey", KEY, key).at("/KeyMetadata/Description").asText())
        .isEqualTo(description + "\n");
  }

  @Test
  void givenTheSameInvocationTwice_whenAKeyIsCreated_thenThereIsOneThatNeverLeaves() {
    KmsUser user = admin.in("once");
    HttpRequest.Builder create =
        user.signed("CreateKey", "{'MultiRegion':false,'Origin':'AWS_KMS'}")
            .header("amz-sdk-invocation-id", UUID.randomUUID().toString());

    assertThat(user.send(create).body()).isEqualTo(user.send(create).body());

    ListKeysResponse keys =
        admin.asAdmin(
            ListKeysRequest.newBuilder().setParent("namespaces/once"), ListKeysResponse.class);
    assertThat(keys.getKeysList()).extracting(Key::getExportable).containsExactly(false);
    assertThat(user.ask("ListKeys", "{}").get("Keys")).hasSize(1);
  }

  @Test
  void givenAKey_whenDisabledAndScheduledForDeletion_thenStatesAndErrorsAreThoseOfAws() {
    String key = admin.createKey("{}");
    Supplier<String> state =
        () -> admin.ask("DescribeKey", KEY, key).at("/KeyMetadata/KeyState").asText();
    assertThat(admin.ask("GetKeyLastUsage", KEY, key).has("KeyLastUsage")).isFalse();

    admin.ask("DisableKey", KEY, key);
    admin.ask("DisableKey", KEY, key);
    assertThat(state.get()).isEqualTo("Disabled");
    assertThat(admin.refusal("Encrypt", ENCRYPT, key, "{}")).isEqualTo("DisabledException");

    admin.ask("EnableKey", KEY, key);
    admin.ask("EnableKey", KEY, key);
    JsonNode planned =
        admin.ask("ScheduleKeyDeletion", "{'KeyId':'%s','PendingWindowInDays':7}", key);
    assertThat(planned.get("DeletionDate").asLong() - Instant.now().getEpochSecond())
        .isBetween(7 * KeyActions.DAY - 600, 7 * KeyActions.DAY + 600);
    assertThat(state.get()).isEqualTo("PendingDeletion");
    assertThat(admin.refusal("Encrypt", ENCRYPT, key, "{}")).isEqualTo("KMSInvalidStateException");

    for (String action : List.of("EnableKey", "DisableKey", "EnableKeyRotation")) {
      assertThat(admin.refusal(action, KEY, key)).isEqualTo("KMSInvalidStateException");
    }

    admin.ask("CancelKeyDeletion", KEY, key);
    assertThat(state.get()).isEqualTo("Disabled");
    for (String action : List.of("EnableKeyRotation", "DisableKeyRotation", "RotateKeyOnDemand")) {
      assertThat(admin.refusal(action, KEY, key)).isEqualTo("DisabledException");
    }
    admin.ask("EnableKey", KEY, key);
    encrypt(key, "{}");
    assertThat(state.get()).isEqualTo("Enabled");
    assertThat(admin.ask("GetKeyLastUsage", KEY, key).has("KeyLastUsage")).isTrue();
  }

  @Test
  void givenAKey_whenTaggedDescribedAndRotated_thenItsAttributesSaySo() {
    String key =
        admin.createKey("{'Tags':[{'TagKey':'a','TagValue':'1'},{'TagKey':'b','TagValue':''}]}");
    String blob = encrypt(key, "{}");

    admin.ask("TagResource", "{'KeyId':'%s','Tags':[{'TagKey':'c','TagValue':'X y'}]}", key);
    admin.ask("UntagResource", "{'KeyId':'%s','TagKeys':['b']}", key);
    admin.ask("UpdateKeyDescription", "{'KeyId':'%s','Description':'cards'}", key);
    admin.ask("EnableKeyRotation", "{'KeyId':'%s','RotationPeriodInDays':90}", key);
    admin.ask("RotateKeyOnDemand", KEY, key);

    GetKeyResponse got =
        admin.asAdmin(
            GetKeyRequest.newBuilder().setName("namespaces/pay/keys/" + key), GetKeyResponse.class);
    assertThat(got.getKey().getLabelsMap()).isEqualTo(Map.of("a", "1", "c", "X y"));
    assertThat(got.getKey().getDescription()).isEqualTo("cards");
    assertThat(got.getKey().getCurrentVersion()).isEqualTo(2);
    assertThat(admin.ask("GetKeyRotationStatus", KEY, key).get("RotationPeriodInDays").asInt())
        .isEqualTo(90);
    admin.ask("DisableKeyRotation", KEY, key);
    assertThat(admin.ask("GetKeyRotationStatus", KEY, key).get("KeyRotationEnabled").asBoolean())
        .isFalse();
    admin.ask("Decrypt", DECRYPT, blob, "{}");
    JsonNode next =
        admin.ask("ListResourceTags", "{'KeyId':'%s','Limit':1}", key).get("NextMarker");
    assertThat(
            admin
                .ask("ListResourceTags", "{'KeyId':'%s','Marker':%s}", key, next)
                .findValuesAsText("TagKey"))
        .containsExactly("c");
  }
}
