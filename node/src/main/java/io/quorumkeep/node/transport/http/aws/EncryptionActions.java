// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import com.google.protobuf.ByteString;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.GenerateDataKeyPairRequest;
import io.quorumkeep.v1.GenerateDataKeyPairResponse;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.GenerateDataKeyResponse;
import io.quorumkeep.v1.GenerateRandomBytesRequest;
import io.quorumkeep.v1.GenerateRandomBytesResponse;
import io.quorumkeep.v1.ReEncryptRequest;
import io.quorumkeep.v1.ReEncryptResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The actions that encrypt, decrypt and make secrets for the caller. */
final class EncryptionActions {
  private static final String KEY = "KeyId";
  private static final String CIPHERTEXT = "CiphertextBlob";
  private static final String PLAINTEXT = "Plaintext";
  private static final String LENGTH = "NumberOfBytes";
  private static final int MOST_BYTES = 1_024;

  private EncryptionActions() {}

  static void declare(KmsActions to) {
    String how = " EncryptionContext EncryptionAlgorithm";
    to.add("Encrypt", "KeyId Plaintext" + how, EncryptionActions::encrypt);
    to.add("Decrypt", "KeyId CiphertextBlob" + how, EncryptionActions::decrypt);
    to.add(
        "ReEncrypt",
        "CiphertextBlob SourceKeyId DestinationKeyId"
            + how.replace(" ", " Source")
            + how.replace(" ", " Destination"),
        EncryptionActions::reEncrypt);
    String key = "KeyId EncryptionContext KeySpec NumberOfBytes";
    to.add("GenerateDataKey", key, call -> dataKey(call, true));
    to.add("GenerateDataKeyWithoutPlaintext", key, call -> dataKey(call, false));
    String pair = "KeyId EncryptionContext KeyPairSpec";
    to.add("GenerateDataKeyPair", pair, call -> dataKeyPair(call, true));
    to.add("GenerateDataKeyPairWithoutPlaintext", pair, call -> dataKeyPair(call, false));
    to.add("GenerateRandom", LENGTH, EncryptionActions::random);
  }

  /** An algorithm and a context. The parameters of ReEncrypt have a prefix. */
  private record Mode(String prefix, AwsAlgorithm algorithm, ByteString associatedData) {
    static Mode of(KmsCall call, String prefix) {
      AwsAlgorithm algorithm =
          AwsAlgorithm.of(call, prefix + "EncryptionAlgorithm", AwsKeyUsage.ENCRYPT_DECRYPT);
      JsonValue context = call.get(prefix + "EncryptionContext");
      ByteString associatedData = EncryptionContext.associatedData(context);
      if (algorithm != AwsAlgorithm.SYMMETRIC_DEFAULT && !associatedData.isEmpty()) {
        throw context.refusal("is only for SYMMETRIC_DEFAULT");
      }
      return new Mode(prefix, algorithm, associatedData);
    }

    List<String> schemes() {
      return algorithm.schemes();
    }

    JsonOutput show(JsonOutput out) {
      return out.text(prefix + "EncryptionAlgorithm", algorithm.name());
    }
  }

  private static CompletableFuture<HttpApiResponse> encrypt(KmsCall call) {
    Mode mode = Mode.of(call, "");
    // The secret is read last: from then on, the gateway ensures that it is overwritten.
    return call.useKey(
        key ->
            EncryptRequest.newBuilder()
                .setName(key)
                .addAllSchemes(mode.schemes())
                .setAssociatedData(mode.associatedData())
                .setPlaintext(call.bytes(PLAINTEXT)),
        AwsError.VALIDATION,
        (JsonOutput out, EncryptResponse answer) ->
            mode.show(out).base64(CIPHERTEXT, answer.getCiphertext()));
  }

  private static CompletableFuture<HttpApiResponse> decrypt(KmsCall call) {
    Mode mode = Mode.of(call, "");
    DecryptRequest.Builder request =
        DecryptRequest.newBuilder()
            .addAllSchemes(mode.schemes())
            .setAssociatedData(mode.associatedData())
            .setCiphertext(call.bytes(CIPHERTEXT));
    return call.withKeyIfAny(
        KEY,
        key ->
            call.use(
                key,
                request.setName(key),
                AwsError.INVALID_CIPHERTEXT,
                (JsonOutput out, DecryptResponse answer) ->
                    mode.show(out)
                        .text(KEY, call.arn(answer.getName()))
                        .base64(PLAINTEXT, answer.getPlaintext())));
  }

  private static CompletableFuture<HttpApiResponse> reEncrypt(KmsCall call) {
    Mode from = Mode.of(call, "Source");
    Mode to = Mode.of(call, "Destination");
    ReEncryptRequest.Builder request =
        ReEncryptRequest.newBuilder()
            .setCiphertext(call.bytes(CIPHERTEXT))
            .addAllSchemes(from.schemes())
            .setAssociatedData(from.associatedData())
            .addAllNewSchemes(to.schemes())
            .setNewAssociatedData(to.associatedData());
    BiConsumer<JsonOutput, ReEncryptResponse> fields =
        (out, answer) ->
            to.show(from.show(out))
                .text("SourceKeyId", call.arn(answer.getSource()))
                .text(KEY, call.arn(answer.getName()))
                .base64(CIPHERTEXT, answer.getCiphertext());
    return call.withKeyIfAny(
        "SourceKeyId",
        source ->
            call.withKey(
                "DestinationKeyId",
                key ->
                    call.use(
                        "",
                        request.setSource(source).setName(key),
                        AwsError.INVALID_CIPHERTEXT,
                        fields)));
  }

  private static CompletableFuture<HttpApiResponse> dataKey(KmsCall call, boolean withPlaintext) {
    Mode mode = Mode.of(call, "");
    GenerateDataKeyRequest.Builder request =
        GenerateDataKeyRequest.newBuilder()
            .setLength(keyLength(call))
            .addAllSchemes(mode.schemes())
            .setAssociatedData(mode.associatedData())
            .setWithoutPlaintext(!withPlaintext);
    return call.useKey(
        request::setName,
        AwsError.VALIDATION,
        (JsonOutput out, GenerateDataKeyResponse answer) -> {
          out.base64(CIPHERTEXT, answer.getCiphertext());
          if (withPlaintext) {
            out.base64(PLAINTEXT, answer.getPlaintext());
          }
        });
  }

  private static int keyLength(KmsCall call) {
    JsonValue spec = call.get("KeySpec");
    if (spec.isPresent() == call.get(LENGTH).isPresent()) {
      throw AwsError.VALIDATION.because("specify either KeySpec or NumberOfBytes");
    }
    if (!spec.isPresent()) {
      return call.number(LENGTH, 1, MOST_BYTES, 0);
    }
    return switch (spec.text()) {
      case "AES_128" -> 16;
      case "AES_256" -> 32;
      default -> throw spec.refusal("must be AES_128 or AES_256");
    };
  }

  private static CompletableFuture<HttpApiResponse> dataKeyPair(
      KmsCall call, boolean withPlaintext) {
    Mode mode = Mode.of(call, "");
    AwsKeySpec spec = call.oneOf("KeyPairSpec", AwsKeySpec.pairs());
    GenerateDataKeyPairRequest.Builder request =
        GenerateDataKeyPairRequest.newBuilder()
            .setAlgorithm(spec.kind())
            .addAllSchemes(mode.schemes())
            .setAssociatedData(mode.associatedData())
            .setWithoutPrivateKey(!withPlaintext);
    return call.useKey(
        request::setName,
        AwsError.VALIDATION,
        (JsonOutput out, GenerateDataKeyPairResponse answer) -> {
          out.text("KeyPairSpec", spec.name())
              .base64("PublicKey", answer.getPublicKey())
              .base64("PrivateKeyCiphertextBlob", answer.getCiphertext());
          if (withPlaintext) {
            out.base64("PrivateKeyPlaintext", answer.getPrivateKey());
          }
        });
  }

  private static CompletableFuture<HttpApiResponse> random(KmsCall call) {
    return call.ask(
        GenerateRandomBytesRequest.newBuilder().setLength(call.number(LENGTH, 1, MOST_BYTES, 0)),
        (JsonOutput out, GenerateRandomBytesResponse answer) ->
            out.base64(PLAINTEXT, answer.getData()));
  }
}
