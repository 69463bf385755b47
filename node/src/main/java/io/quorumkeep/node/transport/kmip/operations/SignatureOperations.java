// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.v1.GenerateMacRequest;
import io.quorumkeep.v1.GenerateMacResponse;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.SignResponse;
import io.quorumkeep.v1.VerifyMacRequest;
import io.quorumkeep.v1.VerifyRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Sign, Signature Verify, MAC and MAC Verify. */
final class SignatureOperations {
  private static final int VALID = 1;
  private static final int INVALID = 2;

  private SignatureOperations() {}

  static CompletableFuture<Ttlv> sign(KmipCall call) {
    return CryptoParameters.of(call, KeyUseKind.SIGN)
        .thenCompose(parameters -> {
          ObjectId id = parameters.id();
          SignRequest.Builder request =
              SignRequest.newBuilder()
                  .setName(id.keyName().toString())
                  .setKeyVersion(id.version())
                  .addAllSchemes(parameters.signatureSchemes());
          if (!parameters.hasUsualSalt()) {
            throw CryptoParameters.unsupported("Salt Length must be that of the digest");
          }
          setInput(call, request::setMessage, request::setDigest);
          return call.<SignResponse>ask(request.build())
              .thenApply(signed ->
                  KmipCall.response(
                      id.encode(), Ttlv.bytes(Tag.SIGNATURE_DATA, signed.getSignature())));
        });
  }

  static CompletableFuture<Ttlv> verifySignature(KmipCall call) {
    return CryptoParameters.of(call, KeyUseKind.VERIFY)
        .thenCompose(parameters -> {
          VerifyRequest.Builder request =
              VerifyRequest.newBuilder()
                  .setName(parameters.id().versionName())
                  .addAllSchemes(parameters.signatureSchemes())
                  .setAnySaltLength(!parameters.hasUsualSalt())
                  .setSignature(call.payload().require(Tag.SIGNATURE_DATA).asBytes());
          setInput(call, request::setMessage, request::setDigest);
          return validity(call, parameters.id(), request.build());
        });
  }

  private static void setInput(
      KmipCall call, Consumer<ByteString> message, Consumer<ByteString> digest) {
    Ttlv digested = call.payload().find(Tag.DIGESTED_DATA);
    if (digested == null) {
      message.accept(call.payload().require(Tag.DATA).asBytes());
    } else if (call.payload().find(Tag.DATA) == null) {
      digest.accept(digested.asBytes());
    } else {
      throw ResultReason.INVALID_FIELD.because("give Data or Digested Data, not both");
    }
  }

  static CompletableFuture<Ttlv> mac(KmipCall call) {
    return CryptoParameters.of(call, KeyUseKind.GENERATE_MAC)
        .thenCompose(parameters -> {
          ObjectId id = parameters.id();
          return call.<GenerateMacResponse>ask(
                  GenerateMacRequest.newBuilder()
                      .setName(id.keyName().toString())
                      .setKeyVersion(id.version())
                      .addAllSchemes(parameters.macSchemes())
                      .setData(call.payload().require(Tag.DATA).asBytes())
                      .build())
              .thenApply(
                  made -> KmipCall.response(id.encode(), Ttlv.bytes(Tag.MAC_DATA, made.getMac())));
        });
  }

  static CompletableFuture<Ttlv> verifyMac(KmipCall call) {
    return CryptoParameters.of(call, KeyUseKind.VERIFY_MAC)
        .thenCompose(parameters ->
            validity(
                call,
                parameters.id(),
                VerifyMacRequest.newBuilder()
                    .setName(parameters.id().versionName())
                    .addAllSchemes(parameters.macSchemes())
                    .setData(call.payload().require(Tag.DATA).asBytes())
                    .setMac(call.payload().require(Tag.MAC_DATA).asBytes())
                    .build()));
  }

  /** In KMIP, a forgery is a result and not an error. The cluster has recorded it by then. */
  private static CompletableFuture<Ttlv> validity(KmipCall call, ObjectId id, Message request) {
    return call.ask(request)
        .handle((verified, failure) -> {
          if (failure != null && KmipErrors.causeOf(failure) != ErrorCatalog.INPUT_REFUSED) {
            throw new CompletionException(CompletionExceptions.unwrap(failure));
          }
          return KmipCall.response(
              id.encode(),
              Ttlv.enumeration(Tag.VALIDITY_INDICATOR, failure == null ? VALID : INVALID));
        });
  }
}
