// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import com.google.protobuf.ByteString;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.AgreeKeyRequest;
import io.quorumkeep.v1.AgreeKeyResponse;
import io.quorumkeep.v1.GenerateMacRequest;
import io.quorumkeep.v1.GenerateMacResponse;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.SignResponse;
import io.quorumkeep.v1.VerifyMacRequest;
import io.quorumkeep.v1.VerifyMacResponse;
import io.quorumkeep.v1.VerifyRequest;
import io.quorumkeep.v1.VerifyResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The actions for signatures, authentication codes, public keys and shared secrets. */
final class SigningActions {
  private static final String MESSAGE = "Message";
  private static final String SIGNING = "SigningAlgorithm";
  private static final String MAC = "MacAlgorithm";
  private static final String AGREEMENT = "KeyAgreementAlgorithm";

  private enum MessageType {
    RAW,
    DIGEST
  }

  private SigningActions() {}

  static void declare(KmsActions to) {
    to.add("Sign", "KeyId Message MessageType SigningAlgorithm", SigningActions::sign);
    to.add(
        "Verify", "KeyId Message MessageType SigningAlgorithm Signature", SigningActions::verify);
    to.add("GenerateMac", "KeyId Message MacAlgorithm", SigningActions::mac);
    to.add("VerifyMac", "KeyId Message MacAlgorithm Mac", SigningActions::verifyMac);
    to.add("GetPublicKey", "KeyId", SigningActions::publicKey);
    to.add("DeriveSharedSecret", "KeyId KeyAgreementAlgorithm PublicKey", SigningActions::agree);
  }

  private static CompletableFuture<HttpApiResponse> sign(KmsCall call) {
    AwsAlgorithm algorithm = AwsAlgorithm.of(call, SIGNING, AwsKeyUsage.SIGN_VERIFY);
    SignRequest.Builder request = SignRequest.newBuilder().addAllSchemes(algorithm.schemes());
    if (isDigest(call)) {
      request.setDigest(digest(call, algorithm));
    } else {
      request.setMessage(call.bytes(MESSAGE));
    }
    return call.useKey(
        request::setName,
        AwsError.VALIDATION,
        (JsonOutput out, SignResponse answer) ->
            out.text(SIGNING, algorithm.name()).base64("Signature", answer.getSignature()));
  }

  private static CompletableFuture<HttpApiResponse> verify(KmsCall call) {
    AwsAlgorithm algorithm = AwsAlgorithm.of(call, SIGNING, AwsKeyUsage.SIGN_VERIFY);
    VerifyRequest.Builder request =
        VerifyRequest.newBuilder()
            .addAllSchemes(algorithm.schemes())
            .setSignature(call.bytes("Signature"));
    if (isDigest(call)) {
      request.setDigest(digest(call, algorithm));
    } else {
      request.setMessage(call.bytes(MESSAGE));
    }
    return call.useKey(
        request::setName,
        AwsError.SIGNATURE_NOT_VALID,
        (JsonOutput out, VerifyResponse answer) ->
            out.text(SIGNING, algorithm.name()).flag("SignatureValid", true));
  }

  private static ByteString digest(KmsCall call, AwsAlgorithm algorithm) {
    ByteString digest = call.bytes(MESSAGE);
    if (!algorithm.name().endsWith("_" + digest.size() * Byte.SIZE)) {
      throw AwsError.VALIDATION.because(
          "Digest is invalid length for algorithm " + algorithm + ".");
    }
    return digest;
  }

  private static boolean isDigest(KmsCall call) {
    return call.get("MessageType").isPresent()
        && call.oneOf("MessageType", List.of(MessageType.RAW, MessageType.DIGEST))
            == MessageType.DIGEST;
  }

  private static CompletableFuture<HttpApiResponse> mac(KmsCall call) {
    AwsAlgorithm algorithm = AwsAlgorithm.of(call, MAC, AwsKeyUsage.GENERATE_VERIFY_MAC);
    // The cluster offers every digest. AWS offers only that of the key's spec, the default here.
    GenerateMacRequest.Builder request =
        GenerateMacRequest.newBuilder().setData(call.bytes(MESSAGE));
    return call.useKey(
        request::setName,
        AwsError.VALIDATION,
        (JsonOutput out, GenerateMacResponse answer) -> {
          if (!algorithm.name().equals("HMAC_SHA_" + answer.getMac().size() * Byte.SIZE)) {
            throw AwsError.INVALID_KEY_USAGE.because(
                algorithm + " does not match the key's spec; DescribeKey lists what does");
          }
          out.text(MAC, algorithm.name()).base64("Mac", answer.getMac());
        });
  }

  private static CompletableFuture<HttpApiResponse> verifyMac(KmsCall call) {
    AwsAlgorithm algorithm = AwsAlgorithm.of(call, MAC, AwsKeyUsage.GENERATE_VERIFY_MAC);
    VerifyMacRequest.Builder request =
        VerifyMacRequest.newBuilder()
            .addAllSchemes(algorithm.schemes())
            .setData(call.bytes(MESSAGE))
            .setMac(call.bytes("Mac"));
    return call.useKey(
        request::setName,
        AwsError.MAC_NOT_VALID,
        (JsonOutput out, VerifyMacResponse answer) ->
            out.text(MAC, algorithm.name()).flag("MacValid", true));
  }

  private static CompletableFuture<HttpApiResponse> publicKey(KmsCall call) {
    return call.useKey(
        key -> GetPublicKeyRequest.newBuilder().setName(key),
        AwsError.VALIDATION,
        (JsonOutput out, GetPublicKeyResponse answer) -> {
          out.base64("PublicKey", answer.getPublicKey());
          AwsKeySpec.describe(out, answer.getAlgorithm(), answer.getUsagesList());
        });
  }

  private static CompletableFuture<HttpApiResponse> agree(KmsCall call) {
    AwsAlgorithm algorithm = AwsAlgorithm.of(call, AGREEMENT, AwsKeyUsage.KEY_AGREEMENT);
    AgreeKeyRequest.Builder request =
        AgreeKeyRequest.newBuilder()
            .addAllSchemes(algorithm.schemes())
            .setPeerPublicKey(call.bytes("PublicKey"));
    return call.useKey(
        request::setName,
        AwsError.VALIDATION,
        (JsonOutput out, AgreeKeyResponse answer) ->
            out.text(AGREEMENT, algorithm.name())
                .text("KeyOrigin", answer.getExternal() ? "EXTERNAL" : "AWS_KMS")
                .base64("SharedSecret", answer.getSharedSecret()));
  }
}
