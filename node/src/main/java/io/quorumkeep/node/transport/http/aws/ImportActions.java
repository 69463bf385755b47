// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import io.quorumkeep.common.Feature;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.ImportMaterialRequest;
import io.quorumkeep.v1.ImportMaterialResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyTraits;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The actions that import key material. A key of the origin EXTERNAL has the trait {@code
 * external}, so the log refuses every use of its generated first version. The import adds the next
 * one. Only wrapped and sealed material passes through here.
 *
 * <p>Each import has a wrapping key of its own. The import token names both keys. It confers no
 * right, so it needs no protection.
 */
final class ImportActions {
  private static final String KEY = "KeyId";
  private static final String TOKEN = "ImportToken";
  private static final String WRAPPING_KEY = "import-";
  private static final Duration VALIDITY = Duration.newBuilder().setSeconds(KeyActions.DAY).build();
  private static final Duration SOONEST_DESTRUCTION =
      Duration.newBuilder().setSeconds(7 * KeyActions.DAY).build();

  /** The cluster tells them apart by the length of what was wrapped. */
  private enum WrappingAlgorithm {
    RSAES_OAEP_SHA_256,
    RSA_AES_KEY_WRAP_SHA_256
  }

  private ImportActions() {}

  static void declare(KmsActions to) {
    to.add(
        "GetParametersForImport",
        "KeyId WrappingAlgorithm WrappingKeySpec",
        ImportActions::parameters);
    to.add(
        "ImportKeyMaterial",
        "KeyId ImportToken EncryptedKeyMaterial ExpirationModel ValidTo ImportType",
        ImportActions::importMaterial);
    to.add(
        "DeleteImportedKeyMaterial",
        KEY,
        call -> {
          throw AwsError.UNSUPPORTED_OPERATION.because(
              "no single caller may destroy key material at once: use DisableKey to stop all use"
                  + " now, and ScheduleKeyDeletion to destroy it");
        });
  }

  static boolean isPendingImport(Key key) {
    return key.getTraits().getExternal() && key.getCurrentVersion() <= 1;
  }

  private static CompletableFuture<GetKeyResponse> readPendingKey(KmsCall call) {
    return call.getKey(call.key(KEY).resource())
        .thenApply(found -> {
          Key key = found.getKey();
          call.requireNotPending(key);
          if (!key.getTraits().getExternal()) {
            throw AwsError.UNSUPPORTED_OPERATION.because(
                "the key's origin is AWS_KMS; create a key with the Origin EXTERNAL");
          }
          if (!isPendingImport(key) || key.getWaitingVersion() > 1) {
            throw AwsError.INVALID_STATE.because(
                "the key already has its material; import other material into a new key");
          }
          return found;
        });
  }

  private static CompletableFuture<HttpApiResponse> parameters(KmsCall call) {
    var unused = call.oneOf("WrappingAlgorithm", List.of(WrappingAlgorithm.values()));
    AwsKeySpec spec =
        call.oneOf(
            "WrappingKeySpec",
            List.of(AwsKeySpec.RSA_2048, AwsKeySpec.RSA_3072, AwsKeySpec.RSA_4096));
    KmsKeyIdentifier name = call.key(KEY);
    CreateKeyRequest.Builder create =
        CreateKeyRequest.newBuilder()
            .setParent(name.parent())
            .setKeyId(WRAPPING_KEY + call.requestId())
            .setDescription("Wraps the material to import into " + name.id())
            .setAlgorithm(spec.kind())
            .addUsages(KeyUsage.KEY_USAGE_DECRYPT)
            .setTraits(KeyTraits.newBuilder().setImportOnly(true))
            .setOriginatorUsagePeriod(VALIDITY)
            .setRecipientUsagePeriod(VALIDITY)
            .setExportable(false);
    if (Feature.IMPORT_TARGETS.isEnabledAt(call.http().featureLevel())) {
      create.setImportTarget(name.resource());
    }
    ByteString token = ByteString.copyFromUtf8(name.resource() + " " + call.requestId());
    return readPendingKey(call)
        .thenCompose(pending -> call.read(create, CreateKeyResponse::getKey))
        .thenCompose(wrapping ->
            call.ask(
                GetPublicKeyRequest.newBuilder().setName(wrapping.getName()),
                (JsonOutput out, GetPublicKeyResponse answer) ->
                    out.text(KEY, name.arn())
                        .base64(TOKEN, token)
                        .base64("PublicKey", answer.getPublicKey())
                        .number(
                            "ParametersValidTo",
                            wrapping.getCreateTime().getSeconds() + VALIDITY.getSeconds())));
  }

  private static CompletableFuture<HttpApiResponse> importMaterial(KmsCall call) {
    if (!call.get("ExpirationModel").text("").equals("KEY_MATERIAL_DOES_NOT_EXPIRE")
        || call.get("ValidTo").isPresent()) {
      throw AwsError.UNSUPPORTED_OPERATION.because(
          "set ExpirationModel to KEY_MATERIAL_DOES_NOT_EXPIRE and omit ValidTo; for an end, set"
              + " usage periods with \"quorumkeep key update\" before the import");
    }
    if (!call.get("ImportType").text("NEW_KEY_MATERIAL").equals("NEW_KEY_MATERIAL")) {
      throw call.get("ImportType").refusal("must be NEW_KEY_MATERIAL");
    }
    KmsKeyIdentifier name = call.key(KEY);
    ByteString wrapped = call.bytes("EncryptedKeyMaterial");
    return readPendingKey(call)
        .thenCompose(found -> seal(call, found, wrappingKey(call, name), wrapped))
        .thenCompose(rotation -> call.ask(rotation, (out, answer) -> out.text(KEY, name.arn())))
        .thenCompose(done -> retire(call, wrappingKey(call, name), done));
  }

  private static String wrappingKey(KmsCall call, KmsKeyIdentifier key) {
    String[] token = call.bytes(TOKEN).toStringUtf8().split(" ", -1);
    if (token.length != 2 || !token[0].equals(key.resource()) || !KmsCall.isUuid(token[1])) {
      throw AwsError.INVALID_IMPORT_TOKEN.because(
          "ImportToken must come from GetParametersForImport for this key");
    }
    return key.key(WRAPPING_KEY + token[1]).resource();
  }

  /** Seals the material for the key's next version, and returns the request that adds it. */
  private static CompletableFuture<RotateKeyRequest.Builder> seal(
      KmsCall call, GetKeyResponse found, String wrappingKey, ByteString wrapped) {
    Key key = found.getKey();
    int version = found.hasNextVersion() ? found.getNextVersion() : 2;
    CompletableFuture<RotateKeyRequest.Builder> rotation =
        call.read(
            ImportMaterialRequest.newBuilder()
                .setName(wrappingKey)
                .setWrappedMaterial(wrapped)
                .setKey(key.getName())
                .setVersion(version)
                .setAlgorithm(key.getAlgorithm())
                .addAllUsages(key.getUsagesList())
                .setTraits(key.getTraits()),
            (ImportMaterialResponse answer) ->
                RotateKeyRequest.newBuilder()
                    .setName(key.getName())
                    .setImportedVersion(version)
                    .setSealedMaterial(
                        ByteString.copyFrom(answer.getSealedMaterial().toByteArray())));
    return KmsCall.translate(
        rotation,
        refused ->
            switch (refused.error()) {
              case INPUT_REFUSED ->
                  AwsError.INVALID_CIPHERTEXT.because(
                      "the material was not wrapped with the public key of this import token");
              case INVALID_ARGUMENT ->
                  AwsError.INCORRECT_KEY_MATERIAL.because(refused.status().getMessage());
              case KEY_NOT_FOUND -> AwsError.INVALID_IMPORT_TOKEN.because("the token is unknown");
              case OUTSIDE_CRYPTOPERIOD, KEY_STATE_FORBIDS, DESTRUCTION_SCHEDULED ->
                  AwsError.EXPIRED_IMPORT_TOKEN.because("call GetParametersForImport again");
              default -> refused;
            });
  }

  /** Without the right to destroy it, the wrapping key just expires. */
  private static CompletableFuture<HttpApiResponse> retire(
      KmsCall call, String wrappingKey, HttpApiResponse done) {
    return KmsCall.recover(
        call.read(
            ScheduleDestructionRequest.newBuilder()
                .setName(wrappingKey)
                .setAfter(SOONEST_DESTRUCTION),
            scheduled -> done),
        ErrorCatalog.PERMISSION_DENIED,
        denied -> CompletableFuture.completedFuture(done));
  }
}
