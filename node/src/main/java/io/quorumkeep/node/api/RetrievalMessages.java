// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import com.google.rpc.Status;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.operations.AttributeOperations;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.ExtendedNamesCheck;
import io.quorumkeep.node.api.operations.FeatureGate;
import io.quorumkeep.node.api.operations.RequestFieldParser;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.UsageBudget;
import io.quorumkeep.node.keys.material.KeyRetriever;
import io.quorumkeep.node.keys.material.KeyUseResult;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.v1.BatchRetrieveKeysRequest;
import io.quorumkeep.v1.BatchRetrieveKeysResponse;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResponse;
import io.quorumkeep.v1.RetrieveKeyResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Retrievals as protobuf messages.
 *
 * <p>Material goes into a message without a copy: the message wraps the array that is on loan. That
 * holds because every response is read within the callback that lends the material. A message with
 * material must never be kept.
 */
final class RetrievalMessages {
  /** Items of one batch. */
  private static final int MAX_ITEMS = 256;

  /** Of the response to a batch. Only secrets are large enough to reach it. */
  private static final int MAX_BYTES = 1 << 20;

  private final KeyRetriever retrieval;
  private final RequestIdReader ids;
  private final IntSupplier featureLevel;

  RetrievalMessages(KeyRetriever retrieval, RequestIdReader ids, IntSupplier featureLevel) {
    this.featureLevel = featureLevel;
    this.retrieval = retrieval;
    this.ids = ids;
  }

  /** Retrieves one key, and tells either {@code reader} or {@code refusal}. */
  void one(
      Origin origin,
      KeyRetriever.Item item,
      Duration timeout,
      Consumer<RetrieveKeyResponse> reader,
      Consumer<ApiException> refusal) {
    retrieval.retrieve(
        origin,
        List.of(item),
        timeout,
        (results, material) -> {
          if (results.get(0) instanceof KeyUseResult.Allowed released) {
            reader.accept(response(released, material.at(0)));
          } else {
            refusal.accept(new ApiException(error(results.get(0), item.requestId())));
          }
        });
  }

  /**
   * Retrieves many keys, each with an outcome of its own.
   *
   * @throws RequestRejectedException if there are none, or too many
   */
  void many(
      Origin origin,
      BatchRetrieveKeysRequest request,
      Duration timeout,
      Consumer<BatchRetrieveKeysResponse> reader) {
    int size = request.getRequestsCount();
    checkSize(size);
    retrieval.requireRoom(origin, size);
    List<KeyRetriever.Item> items = new ArrayList<>(size);
    int[] places = new int[size];
    BatchRetrieveKeysResponse.Builder response = BatchRetrieveKeysResponse.newBuilder();
    for (int i = 0; i < size; i++) {
      try {
        places[items.size()] = i;
        items.add(item(request.getRequests(i), null));
        response.addResults(RetrieveKeyResult.getDefaultInstance());
      } catch (RequestRejectedException e) {
        response.addResults(RetrieveKeyResult.newBuilder().setError(ErrorStatusMapper.of(e, null)));
      }
    }
    if (items.isEmpty()) {
      reader.accept(response.build());
      return;
    }
    retrieval.retrieve(
        origin,
        items,
        timeout,
        (results, material) -> {
          int bytes = 0;
          for (int i = 0; i < results.size(); i++) {
            RetrieveKeyResult.Builder result = RetrieveKeyResult.newBuilder();
            KeyUseResult outcome = results.get(i);
            if (outcome instanceof KeyUseResult.Allowed released && bytes < MAX_BYTES) {
              bytes +=
                  result.setKey(response(released, material.at(i))).getKey().getSerializedSize();
            } else {
              result.setError(error(outcome, items.get(i).requestId()));
            }
            response.setResults(places[i], result);
          }
          reader.accept(response.build());
        });
  }

  /** Checks the number of requests in a batch. */
  static void checkSize(int size) {
    if (size == 0) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, "requests", "a batch must have at least one request");
    }
    if (size > MAX_ITEMS) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.TOO_MANY_ITEMS,
          "requests",
          "a batch may have at most " + MAX_ITEMS + " requests");
    }
  }

  /**
   * What a request asks for.
   *
   * @param defaultId stands in if the request has no id; null for a new one
   * @throws RequestRejectedException if a field is not as it must be
   */
  KeyRetriever.Item item(RetrieveKeyRequest request, @Nullable RequestId defaultId) {
    KeyVersionName name = RequestFieldParser.keyVersionName(request.getName());
    ExtendedNamesCheck.check(name.key(), featureLevel.getAsInt());
    RequestId id = ids.of(request.getRequestId(), defaultId);
    long operations = request.getProtectOperations();
    long bytes = request.getProtectBytes();
    if (operations != 0 || bytes != 0) {
      checkAmounts(name, operations, bytes);
    }
    if (request.getMacSecret() && !Feature.KEY_TRAITS.isEnabledAt(featureLevel.getAsInt())) {
      throw FeatureGate.refused("mac_secret", Feature.KEY_TRAITS, featureLevel.getAsInt());
    }
    return new KeyRetriever.Item(
        name, id, name.version() == 0 ? Math.max(1, operations) : 0, bytes, request.getMacSecret());
  }

  private static void checkAmounts(KeyVersionName name, long operations, long bytes) {
    String field = operations == 0 ? "protect_bytes" : "protect_operations";
    if (name.version() > 0) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          field,
          "only the current version protects data: specify the key without a version");
    }
    if (operations < 0 || operations > UsageBudget.MAX_OPERATIONS || bytes < 0) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          field,
          "protect_operations must be from 0 to 2^31, and protect_bytes must not be negative");
    }
  }

  private static RetrieveKeyResponse response(KeyUseResult.Allowed released, byte[] material) {
    Key key = released.key();
    ByteString wrapped = UnsafeByteOperations.unsafeWrap(material);
    RetrieveKeyResponse.Builder response = RetrieveKeyResponse.newBuilder();
    if (key.algorithm() == KeyAlgorithm.SECRET) {
      response.addAllAttributes(AttributeOperations.messages(released.version().attributes()));
    }
    return response
        .setName(new KeyVersionName(key.name(), released.version().number()).toString())
        .setAlgorithmValue(key.algorithm().number())
        .setStateValue(released.version().state().orStricter(key.state()).number())
        .setMaterial(wrapped)
        .setAuditSequence(released.sequence())
        .build();
  }

  /** The error of a result that released nothing, or that the response has no room for. */
  private static Status error(KeyUseResult result, RequestId id) {
    if (result instanceof KeyUseResult.Refused refused) {
      return ErrorStatusMapper.of(refused.rejection(), id);
    }
    if (result instanceof KeyUseResult.Failed failed) {
      return ErrorStatusMapper.of(failed.failure(), id);
    }
    return ErrorStatusMapper.of(RequestFailure.OVERLOADED, id);
  }
}
