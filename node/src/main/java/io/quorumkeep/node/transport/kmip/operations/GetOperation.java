// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResponse;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Get. A key or a secret costs one audit record, because its retrieval says all that is needed. */
final class GetOperation {
  private static final int NOT_WRAPPED = 1;
  private static final int AS_REGISTERED = 2;

  private GetOperation() {}

  static CompletableFuture<Ttlv> get(KmipCall call) {
    int wrapType = call.payload().read(Tag.KEY_WRAP_TYPE, Ttlv::asEnumeration, AS_REGISTERED);
    if (wrapType != NOT_WRAPPED && wrapType != AS_REGISTERED) {
      throw ResultReason.INVALID_FIELD.because(
          "Key Wrap Type must be Not Wrapped or As Registered");
    }
    return objectOf(
            call, call.id(), call.payload().read(Tag.KEY_FORMAT_TYPE, Ttlv::asEnumeration, 0))
        .thenApply(response -> {
          if (wrapType == NOT_WRAPPED && isWrapped(response)) {
            response.wipe();
            throw ResultReason.FEATURE_NOT_SUPPORTED.because(
                "the object was registered wrapped, and the cluster does not unwrap it");
          }
          return response;
        });
  }

  private static boolean isWrapped(Ttlv item) {
    return item.is(Tag.KEY_WRAPPING_DATA)
        || (item.type() == Ttlv.Type.STRUCTURE
            && item.items().stream().anyMatch(GetOperation::isWrapped));
  }

  /** The response payload. {@code format} is a Key Format Type, or 0 for the default. */
  static CompletableFuture<Ttlv> objectOf(KmipCall call, ObjectId id, int format) {
    if (id.isPublic()) {
      return call.describe(id).thenCompose(half -> publicKey(call, half, format));
    }
    RetrieveKeyRequest request = RetrieveKeyRequest.newBuilder().setName(id.versionName()).build();
    return call.ask(() -> request, (RetrieveKeyResponse key) -> response(id, key, format))
        .exceptionallyCompose(failure -> explain(call, id, failure));
  }

  private static Ttlv response(ObjectId id, RetrieveKeyResponse key, int format) {
    if (key.getAlgorithm() == KeyAlgorithm.KEY_ALGORITHM_SECRET) {
      ObjectType type = RegisteredObject.typeOf(key.getAttributesList());
      return KmipCall.response(type.encode(), id.encode(), RegisteredObject.restore(key, format));
    }
    KeyType type = KeyType.of(key.getAlgorithm());
    if (type == null) {
      throw ResultReason.FEATURE_NOT_SUPPORTED.because(
          "KMIP has no name for " + key.getAlgorithm());
    }
    return response(id, type, key.getMaterial(), format);
  }

  private static Ttlv response(ObjectId id, KeyType type, ByteString material, int format) {
    return KmipCall.response(
        type.objectType(id.isPublic()).encode(),
        id.encode(),
        KeyBlocks.objectOf(type, id.isPublic(), material, format));
  }

  private static CompletableFuture<Ttlv> publicKey(KmipCall call, ManagedObject half, int format) {
    if (half.state().isDestroyed()) {
      throw half.state().forbids("it cannot be retrieved");
    }
    KeyType type = Objects.requireNonNull(half.keyType());
    return call.<GetPublicKeyResponse>ask(
            GetPublicKeyRequest.newBuilder().setName(half.id().versionName()).build())
        .thenApply(key -> response(half.id(), type, key.getPublicKey(), format));
  }

  /** KMIP has finer reasons for two refusals. Without the right to read the key, they stay. */
  private static CompletableFuture<Ttlv> explain(KmipCall call, ObjectId id, Throwable failure) {
    ErrorCatalog error = KmipErrors.causeOf(failure);
    if (error != ErrorCatalog.KEY_NOT_EXPORTABLE && error != ErrorCatalog.KEY_STATE_FORBIDS) {
      return CompletableFuture.failedFuture(failure);
    }
    return call.describe(id)
        .handle((object, unreadable) -> {
          if (unreadable == null && object.state().isDestroyed()) {
            throw object.state().forbids("it cannot be retrieved");
          }
          if (unreadable == null
              && error == ErrorCatalog.KEY_NOT_EXPORTABLE
              && object.read(StandardAttribute.SENSITIVE, Ttlv::asBoolean, false)) {
            throw ResultReason.SENSITIVE.because(error + ": the object is Sensitive");
          }
          throw new CompletionException(CompletionExceptions.unwrap(failure));
        });
  }
}
