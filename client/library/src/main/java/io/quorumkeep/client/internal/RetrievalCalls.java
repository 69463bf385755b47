// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.client.KeyNames;
import io.quorumkeep.client.KeyState;
import io.quorumkeep.client.RetrievalResult;
import io.quorumkeep.client.RetrievalStream;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.UseAmount;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Calls {@code quorumkeep.v1.RetrievalService}, and translates its responses into plain types. */
public final class RetrievalCalls {
  /** How many keys one batch may name. */
  static final int MAX_BATCH = 256;

  private final ClusterConnection connection;
  private final CallContext context;

  /** Calls over {@code connection} as {@code context} says. */
  public RetrievalCalls(ClusterConnection connection, CallContext context) {
    this.connection = connection;
    this.context = context;
  }

  /** Releases the material of a version, or of the current version of a key. */
  public CompletableFuture<RetrievedKey> retrieve(String name) {
    return retrieve(request(name, context).build());
  }

  /** Releases the current version, for as much as {@code amount} says. */
  public CompletableFuture<RetrievedKey> retrieve(String key, UseAmount amount) {
    return retrieve(
        request(key, context)
            .setProtectOperations(amount.operations())
            .setProtectBytes(amount.bytes())
            .build());
  }

  private CompletableFuture<RetrievedKey> retrieve(RetrieveKeyRequest request) {
    var method = RetrievalServiceGrpc.getRetrieveKeyMethod();
    String id = request.getRequestId();
    return ResultHandoff.to(
        Runnable::run,
        connection.callCoalesced(method, request, id, context.retrieveDeadline()),
        RetrievalCalls::retrieved);
  }

  /** Releases many; the results are in the order of the names. */
  public CompletableFuture<List<RetrievalResult>> retrieveAll(List<String> names) {
    if (names.size() > MAX_BATCH) {
      throw new IllegalArgumentException(
          "a batch may have at most " + MAX_BATCH + " keys, not " + names.size());
    }
    refuseChosenRequestId();
    return BatchedRetrieval.start(
        connection,
        context,
        List.copyOf(names),
        names.stream().map(name -> request(name, context).build()).toList());
  }

  /** Retrieves very many. */
  public RetrievalStream stream() {
    refuseChosenRequestId();
    return new StreamedRetrieval(connection, context);
  }

  private void refuseChosenRequestId() {
    if (context.requestId().isPresent()) {
      throw new IllegalArgumentException(
          "each retrieval in a batch or stream has its own request ID");
    }
  }

  static RetrieveKeyRequest.Builder request(String name, CallContext context) {
    return RetrieveKeyRequest.newBuilder()
        .setName(KeyNames.expand(name))
        .setRequestId(context.newUseId());
  }

  static RetrievedKey retrieved(RetrieveKeyResponse response) {
    return RetrievedKey.takeOwnership(
        response.getName(),
        algorithm(response.getAlgorithm()),
        state(response.getState()),
        response.getAuditSequence(),
        response.getMaterial().toByteArray());
  }

  /** {@code AES_256} for {@code KEY_ALGORITHM_AES_256}. */
  static String algorithm(KeyAlgorithm algorithm) {
    return algorithm.name().replace("KEY_ALGORITHM_", "");
  }

  private static KeyState state(io.quorumkeep.v1.KeyState state) {
    return switch (state) {
      case KEY_STATE_PRE_ACTIVE -> KeyState.PRE_ACTIVE;
      case KEY_STATE_ACTIVE -> KeyState.ACTIVE;
      case KEY_STATE_SUSPENDED -> KeyState.SUSPENDED;
      case KEY_STATE_DEACTIVATED -> KeyState.DEACTIVATED;
      case KEY_STATE_COMPROMISED -> KeyState.COMPROMISED;
      case KEY_STATE_DESTROYED -> KeyState.DESTROYED;
      case KEY_STATE_UNSPECIFIED, UNRECOGNIZED -> KeyState.UNKNOWN;
    };
  }
}
