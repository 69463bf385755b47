// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static io.quorumkeep.node.transport.grpc.ApiFixture.refusal;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.rpc.ErrorInfo;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.KeyTransport;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.ExportKeyRequest;
import io.quorumkeep.v1.GenerateDataKeyPairRequest;
import io.quorumkeep.v1.GenerateDataKeyPairResponse;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.GovernanceServiceGrpc;
import io.quorumkeep.v1.GuardedAction;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.ImportMaterialRequest;
import io.quorumkeep.v1.ImportMaterialResponse;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.NamespacePolicy;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import io.quorumkeep.v1.SignRequest;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CryptoServiceTest {
  private static final ByteString TEXT = ByteString.copyFromUtf8("4111 1111 1111 1111");
  private static final ByteString CONTEXT = ByteString.copyFromUtf8("customer 7");
  private static final AtomicInteger NAMES = new AtomicInteger();

  private static ApiFixture api;
  private static CryptoServiceGrpc.CryptoServiceBlockingStub crypto;
  private static KeyServiceGrpc.KeyServiceBlockingStub keys;

  @BeforeAll
  static void start() {
    api = ApiFixture.start();
    crypto = CryptoServiceGrpc.newBlockingStub(api.admin());
    keys = KeyServiceGrpc.newBlockingStub(api.admin());
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static String create(KeyAlgorithm algorithm, KeyUsage... usages) {
    return keys.createKey(
            CreateKeyRequest.newBuilder()
                .setParent("namespaces/pay")
                .setKeyId("key-" + NAMES.incrementAndGet())
                .setAlgorithm(algorithm)
                .setExportable(false)
                .addAllUsages(List.of(usages))
                .build())
        .getKey()
        .getName();
  }

  private static EncryptRequest encryption(String key) {
    return EncryptRequest.newBuilder()
        .setName(key)
        .setPlaintext(TEXT)
        .setAssociatedData(CONTEXT)
        .build();
  }

  private static DecryptRequest decryption(ByteString ciphertext) {
    return DecryptRequest.newBuilder().setCiphertext(ciphertext).setAssociatedData(CONTEXT).build();
  }

  private static AuditRecord lastRecord() {
    return AuditServiceGrpc.newBlockingStub(api.admin())
        .listAuditRecords(
            ListAuditRecordsRequest.newBuilder()
                .setFromSequence(api.node().auditSequence())
                .setPageSize(1)
                .build())
        .getRecords(0);
  }

  @Test
  void givenKeyThatIsNotExportable_whenUsed_thenTheClusterEncryptsAndDecrypts() {
    for (KeyAlgorithm algorithm :
        List.of(
            KeyAlgorithm.KEY_ALGORITHM_AES_128,
            KeyAlgorithm.KEY_ALGORITHM_AES_256,
            KeyAlgorithm.KEY_ALGORITHM_CHACHA20,
            KeyAlgorithm.KEY_ALGORITHM_XCHACHA20)) {
      String key = create(algorithm);

      EncryptResponse encrypted = crypto.encrypt(encryption(key));
      AuditRecord record = lastRecord();
      assertThat(record.getOperation()).isEqualTo("ENCRYPT");
      assertThat(record.getSequence()).isEqualTo(encrypted.getAuditSequence());
      DecryptResponse decrypted = crypto.decrypt(decryption(encrypted.getCiphertext()));

      assertThat(encrypted.getName()).isEqualTo(key + "/versions/1");
      assertThat(decrypted.getPlaintext()).isEqualTo(TEXT);
      assertThat(
              refusal(() ->
                      RetrievalServiceGrpc.newBlockingStub(api.admin())
                          .retrieveKey(RetrieveKeyRequest.newBuilder().setName(key).build()))
                  .reason())
          .isEqualTo("KEY_NOT_EXPORTABLE");
    }
  }

  @Test
  void givenChangedCiphertext_whenDecrypted_thenOneReasonWhateverTheByteAndItIsRecorded() {
    ByteString good =
        crypto.encrypt(encryption(create(KeyAlgorithm.KEY_ALGORITHM_AES_256))).getCiphertext();

    Set<String> answers = new HashSet<>();
    for (int at = 0; at < good.size(); at++) {
      byte[] changed = good.toByteArray();
      changed[at] ^= 1;
      String reason =
          refusal(() -> crypto.decrypt(decryption(ByteString.copyFrom(changed)))).reason();
      answers.add(reason);
      if (reason.equals("INPUT_REFUSED")) {
        assertThat(lastRecord().getReason()).isEqualTo("INPUT_REFUSED");
      }
    }
    DecryptRequest elsewhere =
        decryption(good).toBuilder().setAssociatedData(ByteString.EMPTY).build();
    assertThat(refusal(() -> crypto.decrypt(elsewhere)).reason()).isEqualTo("INPUT_REFUSED");

    // A changed name or number is that of another key or version, of which the log says so.
    assertThat(answers).containsOnly("INPUT_REFUSED", "KEY_NOT_FOUND", "KEY_VERSION_NOT_FOUND");
    assertThat(crypto.decrypt(decryption(good)).getPlaintext()).isEqualTo(TEXT);
  }

  @Test
  void givenWhatIsNoCiphertextAtAll_whenDecrypted_thenTheErrorSaysWhatEverybodyCanSee() {
    String key = create(KeyAlgorithm.KEY_ALGORITHM_AES_256);
    ByteString good = crypto.encrypt(encryption(key)).getCiphertext();
    String base64 = Base64.getMimeEncoder().encodeToString(good.toByteArray());
    Map<ByteString, String> mistakes =
        Map.of(
            ByteString.EMPTY,
            "EMPTY",
            ByteString.copyFromUtf8(base64 + "\n"),
            "TEXT",
            ByteString.copyFrom(new byte[] {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0}),
            "UNKNOWN_FORMAT",
            good.substring(0, good.size() - 1),
            "");

    for (String name : List.of("", key)) {
      mistakes.forEach((given, input) -> {
        DecryptRequest request = decryption(given).toBuilder().setName(name).build();

        ApiFixture.Refusal refusal = refusal(() -> crypto.decrypt(request));

        assertThat(refusal.reason()).isEqualTo("INPUT_REFUSED");
        assertThat(refusal.detail(ErrorInfo.class).getMetadataOrDefault("input", ""))
            .isEqualTo(input);
        assertThat(lastRecord().getReason()).isEqualTo("INPUT_REFUSED");
      });
    }
  }

  @Test
  void givenDataKeyPair_whenItsCiphertextIsDecrypted_thenItBelongsToThePublicKey()
      throws GeneralSecurityException {
    String key = create(KeyAlgorithm.KEY_ALGORITHM_AES_256);
    GenerateDataKeyPairRequest request =
        GenerateDataKeyPairRequest.newBuilder()
            .setName(key)
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_EC_P256)
            .setAssociatedData(CONTEXT)
            .setWithoutPrivateKey(true)
            .build();

    GenerateDataKeyPairResponse made = crypto.generateDataKeyPair(request);

    assertThat(made.getPrivateKey().isEmpty()).isTrue();
    ByteString pkcs8 = crypto.decrypt(decryption(made.getCiphertext())).getPlaintext();
    KeyFactory factory = KeyFactory.getInstance("EC");
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(factory.generatePrivate(new PKCS8EncodedKeySpec(pkcs8.toByteArray())));
    signature.update(TEXT.toByteArray());
    byte[] signed = signature.sign();
    signature.initVerify(
        factory.generatePublic(new X509EncodedKeySpec(made.getPublicKey().toByteArray())));
    signature.update(TEXT.toByteArray());
    assertThat(signature.verify(signed)).isTrue();
    GenerateDataKeyPairRequest secretKey =
        request.toBuilder().setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256).build();
    assertThat(refusal(() -> crypto.generateDataKeyPair(secretKey)).reason())
        .isEqualTo("INVALID_ARGUMENT");
  }

  @Test
  @Tag("slow")
  void givenExportableKey_whenExportedForAKeyPairAndImported_thenItIsTheSameKey() {
    for (KeyAlgorithm transport :
        List.of(
            KeyAlgorithm.KEY_ALGORITHM_X25519,
            KeyAlgorithm.KEY_ALGORITHM_RSA_3072,
            KeyAlgorithm.KEY_ALGORITHM_X_WING_AES_256)) {
      for (KeyAlgorithm algorithm :
          List.of(KeyAlgorithm.KEY_ALGORITHM_AES_256, KeyAlgorithm.KEY_ALGORITHM_RSA_3072)) {
        move(transport, algorithm);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"32, ''", "64, ''", "65, quorumkeep fingerprint", "1024, quorumkeep fingerprint"})
  void givenHmacKey_whenImported_thenItsFingerprintIsTheDocumentedOneAndNoKey(
      int length, String prefix) throws GeneralSecurityException {
    byte[] material = new byte[length];
    new Random(length).nextBytes(material);

    byte[] fingerprint = importHmacKey(material).getFingerprint().toByteArray();

    assertThat(hmac(fingerprint)).isNotEqualTo(hmac(material));
    assertThat(fingerprint).isEqualTo(Hashing.sha256(prefix.getBytes(US_ASCII), material));
  }

  private static ImportMaterialResponse importHmacKey(byte[] material) {
    String pair =
        create(
            KeyAlgorithm.KEY_ALGORITHM_X25519,
            KeyUsage.KEY_USAGE_ENCRYPT,
            KeyUsage.KEY_USAGE_DECRYPT);
    ByteString publicKey =
        crypto.getPublicKey(GetPublicKeyRequest.newBuilder().setName(pair).build()).getPublicKey();
    try (SecretBytes copy = SecretBytes.takeOwnership(material.clone())) {
      byte[] wrapped =
          KeyTransport.wrap("X25519", publicKey.toByteArray(), new Random(1)::nextBytes, copy);
      return crypto.importMaterial(
          ImportMaterialRequest.newBuilder()
              .setName(pair)
              .setWrappedMaterial(ByteString.copyFrom(wrapped))
              .setKey("namespaces/pay/keys/mac")
              .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_HMAC_SHA256)
              .build());
    }
  }

  private static byte[] hmac(byte[] key) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(TEXT.toByteArray());
  }

  private static void move(KeyAlgorithm transport, KeyAlgorithm algorithm) {
    String pair = create(transport, KeyUsage.KEY_USAGE_ENCRYPT, KeyUsage.KEY_USAGE_DECRYPT);
    CreateKeyRequest original =
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/pay")
            .setKeyId("original-" + NAMES.incrementAndGet())
            .setAlgorithm(algorithm)
            .addAllUsages(List.of(KeyUsage.KEY_USAGE_ENCRYPT, KeyUsage.KEY_USAGE_DECRYPT))
            .build();
    String source = keys.createKey(original).getKey().getName();
    ByteString wrapped =
        crypto
            .exportKey(
                ExportKeyRequest.newBuilder()
                    .setName(source)
                    .setRecipientAlgorithm(transport)
                    .setRecipientPublicKey(
                        crypto
                            .getPublicKey(GetPublicKeyRequest.newBuilder().setName(pair).build())
                            .getPublicKey())
                    .build())
            .getWrappedMaterial();
    CreateKeyRequest copy =
        original.toBuilder().setKeyId("copy-" + NAMES.incrementAndGet()).build();
    ImportMaterialRequest request =
        ImportMaterialRequest.newBuilder()
            .setName(pair)
            .setWrappedMaterial(wrapped)
            .setKey("namespaces/pay/keys/" + copy.getKeyId())
            .setAlgorithm(algorithm)
            .addAllUsages(copy.getUsagesList())
            .build();
    ByteString sealed = crypto.importMaterial(request).getSealedMaterial();

    String target =
        keys.createKey(copy.toBuilder().setSealedMaterial(sealed).build()).getKey().getName();

    RetrievalServiceGrpc.RetrievalServiceBlockingStub retrieval =
        RetrievalServiceGrpc.newBlockingStub(api.admin());
    ByteString before =
        retrieval
            .retrieveKey(RetrieveKeyRequest.newBuilder().setName(source).build())
            .getMaterial();
    ByteString after =
        retrieval
            .retrieveKey(RetrieveKeyRequest.newBuilder().setName(target).build())
            .getMaterial();
    // No failure may print them.
    assertThat(after.equals(before)).isTrue();
    CreateKeyRequest another =
        copy.toBuilder().setKeyId("another").setSealedMaterial(sealed).build();
    assertThat(refusal(() -> keys.createKey(another)).reason()).isEqualTo("INVALID_ARGUMENT");
    ImportMaterialRequest forged = request.toBuilder().setWrappedMaterial(TEXT).build();
    assertThat(refusal(() -> crypto.importMaterial(forged)).reason()).isEqualTo("INPUT_REFUSED");
  }

  @Test
  @Tag("slow")
  void givenPolicy_whenItNamesKeysForPkcs1Signatures_thenOnlyThenTheyCanBeMadeAndSign()
      throws GeneralSecurityException {
    CreateKeyRequest request =
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/partner")
            .setKeyId("receipts")
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_RSA_3072_PKCS1)
            .build();
    assertThat(refusal(() -> keys.createKey(request)).reason()).isEqualTo("ALGORITHM_FORBIDDEN");

    letPartnerHave(request.getAlgorithm());
    String key = keys.createKey(request).getKey().getName();

    ByteString signature =
        crypto.sign(SignRequest.newBuilder().setName(key).setMessage(TEXT).build()).getSignature();
    Signature verifier = Signature.getInstance("SHA256withRSA");
    verifier.initVerify(
        KeyFactory.getInstance("RSA")
            .generatePublic(
                new X509EncodedKeySpec(
                    crypto
                        .getPublicKey(GetPublicKeyRequest.newBuilder().setName(key).build())
                        .getPublicKey()
                        .toByteArray())));
    verifier.update(TEXT.toByteArray());
    assertThat(verifier.verify(signature.toByteArray())).isTrue();
  }

  private static void letPartnerHave(KeyAlgorithm algorithm) {
    GuardedAction action =
        GuardedAction.newBuilder()
            .setOperation(GuardedOperation.GUARDED_OPERATION_SET_NAMESPACE_POLICY)
            .setResource("namespaces/partner")
            .setPolicy(NamespacePolicy.newBuilder().addAlgorithms(algorithm))
            .build();
    var unused =
        GovernanceServiceGrpc.newBlockingStub(api.admin())
            .setNamespacePolicy(
                SetNamespacePolicyRequest.newBuilder()
                    .setName(action.getResource())
                    .setPolicy(action.getPolicy())
                    .setProposal(new DualControlFixture(api).approved(action))
                    .build());
  }

  @Test
  void givenEncryptedDataKey_whenImportedAsIfItWereMaterial_thenRefused() {
    for (KeyAlgorithm algorithm :
        List.of(KeyAlgorithm.KEY_ALGORITHM_X25519, KeyAlgorithm.KEY_ALGORITHM_RSA_3072)) {
      String pair = create(algorithm, KeyUsage.KEY_USAGE_ENCRYPT, KeyUsage.KEY_USAGE_DECRYPT);
      ByteString dataKey =
          crypto
              .generateDataKey(GenerateDataKeyRequest.newBuilder().setName(pair).build())
              .getCiphertext();
      ImportMaterialRequest request =
          ImportMaterialRequest.newBuilder()
              .setName(pair)
              .setWrappedMaterial(dataKey)
              .setKey("namespaces/pay/keys/stolen")
              .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
              .build();

      assertThat(refusal(() -> crypto.importMaterial(request)).reason()).isEqualTo("INPUT_REFUSED");
    }
  }

  @Test
  void givenManyInOneCall_whenSomeAreForged_thenEachHasAnOutcomeAndNoNonceComesTwice() {
    String key = create(KeyAlgorithm.KEY_ALGORITHM_AES_256);
    ComputeRequest.Builder call = ComputeRequest.newBuilder();
    for (int i = 0; i < 100; i++) {
      call.addItems(ComputeItem.newBuilder().setEncrypt(encryption(key)));
    }
    call.addItems(ComputeItem.newBuilder().setDecrypt(decryption(TEXT)));

    List<ComputeResult> results = crypto.compute(call.build()).getResultsList();

    assertThat(results).hasSize(101);
    assertThat(refusal(results.get(100).getError()).reason()).isEqualTo("INPUT_REFUSED");
    int header = 8 + "pay".length() + key.length() - "namespaces/pay/keys/".length();
    assertThat(results.subList(0, 100))
        .extracting(result -> result.getEncrypt().getCiphertext().substring(header, header + 12))
        .doesNotHaveDuplicates();
    assertThat(
            crypto.decrypt(decryption(results.get(99).getEncrypt().getCiphertext())).getPlaintext())
        .isEqualTo(TEXT);
  }

  @Test
  void givenOperationOfAnItem_whenItsResultIsLookedUpByNumber_thenItHasTheSameName() {
    assertThat(ComputeItem.getDescriptor().getFields())
        .allSatisfy(field ->
            assertThat(ComputeResult.getDescriptor().findFieldByNumber(field.getNumber()))
                .returns(field.getName(), result -> result.getName()));
  }

  @Test
  void givenItemsThatShareAKey_whenOneIsRefusedForItsScheme_thenTheNextStillGetsItsAnswer() {
    EncryptRequest usual = encryption(create(KeyAlgorithm.KEY_ALGORITHM_AES_256));
    ComputeRequest.Builder call = ComputeRequest.newBuilder();
    call.addItemsBuilder().setEncrypt(usual);
    call.addItemsBuilder().setEncrypt(usual.toBuilder().addSchemes("RSA-PSS-SHA-256"));
    call.addItemsBuilder().setEncrypt(usual);

    List<ComputeResult> results = crypto.compute(call.build()).getResultsList();

    assertThat(results).extracting(ComputeResult::hasError).containsExactly(false, true, false);
    ByteString last = results.get(2).getEncrypt().getCiphertext();
    assertThat(crypto.decrypt(decryption(last)).getPlaintext()).isEqualTo(TEXT);
  }

  @Test
  void givenItemsOfOneKey_whenInOneCall_thenOneRecordSaysHowManyExceptOfThoseWithIds() {
    String key = create(KeyAlgorithm.KEY_ALGORITHM_AES_256);
    ByteString ciphertext = crypto.encrypt(encryption(key)).getCiphertext();
    ComputeItem encrypt = ComputeItem.newBuilder().setEncrypt(encryption(key)).build();
    ComputeItem decrypt = ComputeItem.newBuilder().setDecrypt(decryption(ciphertext)).build();
    ComputeItem named =
        ComputeItem.newBuilder()
            .setEncrypt(encryption(key).toBuilder().setRequestId(UUID.randomUUID().toString()))
            .build();
    long before = api.node().auditSequence();

    List<ComputeResult> results =
        crypto
            .compute(
                ComputeRequest.newBuilder()
                    .addAllItems(List.of(encrypt, decrypt, encrypt, decrypt, encrypt, named))
                    .build())
            .getResultsList();

    assertThat(results)
        .extracting(result ->
            result.hasDecrypt()
                ? result.getDecrypt().getAuditSequence()
                : result.getEncrypt().getAuditSequence())
        .containsExactly(before + 1, before + 2, before + 1, before + 2, before + 1, before + 3);
    assertThat(
            AuditServiceGrpc.newBlockingStub(api.admin())
                .listAuditRecords(
                    ListAuditRecordsRequest.newBuilder()
                        .setFromSequence(before + 1)
                        .setPageSize(3)
                        .build())
                .getRecordsList())
        .extracting(record -> record.getDetails(0).getValue(), record -> record.getRequestId())
        .satisfies(records -> {
          assertThat(records.get(0).toList().get(0)).isEqualTo("3");
          assertThat(records.get(1).toList().get(0)).isEqualTo("2");
          assertThat(records.get(2).toList())
              .containsExactly("1", named.getEncrypt().getRequestId());
        });
  }
}
