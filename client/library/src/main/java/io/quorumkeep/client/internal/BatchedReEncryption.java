// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.client.EncryptedData;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.ReEncryptionResult;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.ReEncryptRequest;
import io.quorumkeep.v1.ReEncryptResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Re-encrypts a sequence of any length. A few calls are in flight at a time, each with many
 * ciphertexts, and the results come in the order of the items. For one thread.
 */
public final class BatchedReEncryption<T> implements Iterator<ReEncryptionResult<T>> {
  private static final int MAX_CALLS = 4;
  private static final int MAX_ITEMS = 256;

  /** Nodes take 256 KiB in a request, unless they are configured to take more. */
  private static final int MAX_BYTES = 192 << 10;

  private static final int BYTES_AROUND_AN_ITEM = 64;

  private final ClusterConnection connection;
  private final CallContext context;
  private final String key;
  private final Iterator<T> items;
  private final Function<T, EncryptedData> data;
  private final Deque<Batch<T>> underWay = new ArrayDeque<>();
  private Iterator<ReEncryptionResult<T>> ready = List.<ReEncryptionResult<T>>of().iterator();

  /** The item that was too long for the batch before. */
  private @Nullable Item<T> next;

  /**
   * Prepares it; nothing is read or sent before the first result is asked for.
   *
   * @param key to encrypt with; empty for the one that each ciphertext has already
   */
  public BatchedReEncryption(
      ClusterConnection connection,
      CallContext context,
      String key,
      Iterator<T> items,
      Function<T, EncryptedData> data) {
    this.connection = connection;
    this.context = context;
    this.key = key;
    this.items = items;
    this.data = data;
  }

  private record Item<T>(T given, ReEncryptRequest request) {
    int bytes() {
      return request.getSerializedSize() + BYTES_AROUND_AN_ITEM;
    }

    /** No node has to be asked about it. */
    boolean isEmpty() {
      return request.getCiphertext().isEmpty();
    }
  }

  private record Batch<T>(List<Item<T>> items, CompletableFuture<ComputeResponse> call) {}

  @Override
  public boolean hasNext() {
    if (!ready.hasNext()) {
      while (underWay.size() < MAX_CALLS && (next != null || items.hasNext())) {
        List<Item<T>> batch = batch();
        underWay.add(
            new Batch<>(batch, send(batch.stream().filter(item -> !item.isEmpty()).toList())));
      }
      if (!underWay.isEmpty()) {
        ready = results(underWay.remove()).iterator();
      }
    }
    return ready.hasNext();
  }

  @Override
  public ReEncryptionResult<T> next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return ready.next();
  }

  private List<Item<T>> batch() {
    List<Item<T>> batch = new ArrayList<>();
    int bytes = 0;
    while (batch.size() < MAX_ITEMS && (next != null || items.hasNext())) {
      Item<T> item = next == null ? item(items.next()) : next;
      next = null;
      bytes += item.bytes();
      if (bytes > MAX_BYTES && !batch.isEmpty()) {
        next = item;
        break;
      }
      batch.add(item);
    }
    return batch;
  }

  private Item<T> item(T given) {
    EncryptedData encrypted = data.apply(given);
    ByteString associatedData = UnsafeByteOperations.unsafeWrap(encrypted.context());
    return new Item<>(
        given,
        ReEncryptRequest.newBuilder()
            .setName(key)
            .setCiphertext(UnsafeByteOperations.unsafeWrap(encrypted.ciphertext()))
            .setAssociatedData(associatedData)
            .setNewAssociatedData(associatedData)
            .build());
  }

  private CompletableFuture<ComputeResponse> send(List<Item<T>> batch) {
    if (batch.isEmpty()) {
      return CompletableFuture.completedFuture(ComputeResponse.getDefaultInstance());
    }
    ComputeRequest.Builder request = ComputeRequest.newBuilder();
    batch.forEach(item -> request.addItems(ComputeItem.newBuilder().setReEncrypt(item.request())));
    return UnaryCalls.start(
        connection, context, CryptoServiceGrpc.getComputeMethod(), request.build());
  }

  /** Waits for a call. Items for which the node had no time are sent again, and not the others. */
  private List<ReEncryptionResult<T>> results(Batch<T> batch) {
    List<Item<T>> all = batch.items();
    List<@Nullable ReEncryptionResult<T>> results = new ArrayList<>();
    List<Integer> places = new ArrayList<>();
    for (Item<T> item : all) {
      if (!item.isEmpty()) {
        places.add(results.size());
      }
      results.add(item.isEmpty() ? refused(item, "there is no ciphertext") : null);
    }
    CompletableFuture<ComputeResponse> call = batch.call();
    for (int attempt = 1; !places.isEmpty(); attempt++) {
      ComputeResponse answer;
      try {
        answer = ResultHandoff.await(call);
      } catch (QuorumkeepException e) {
        if (all.size() == 1 && all.get(0).bytes() > MAX_BYTES && isAboutSize(e)) {
          return List.of(refused(all.get(0), "it exceeds the size limit of a node"));
        }
        throw e;
      }
      if (answer.getResultsCount() != places.size()) {
        throw failed(
            Failure.of(
                ErrorCode.INTERNAL,
                "the number of results does not match the number of items",
                ""));
      }
      List<Integer> again = new ArrayList<>();
      long wait = 0;
      for (int i = 0; i < places.size(); i++) {
        ComputeResult result = answer.getResults(i);
        int place = places.get(i);
        Failure refusal =
            result.hasError() ? ExceptionTranslator.decode(result.getError(), "") : null;
        if (refusal != null && refusal.retryable() && attempt < connection.maxAttempts()) {
          again.add(place);
          wait = Math.max(wait, connection.backoffNanos(attempt, refusal));
        } else {
          results.set(place, result(all.get(place).given(), result, refusal));
        }
      }
      places = again;
      if (!again.isEmpty()) {
        pause(wait);
        call = send(again.stream().map(all::get).toList());
      }
    }
    return results.stream().map(Objects::requireNonNull).toList();
  }

  private static boolean isAboutSize(QuorumkeepException failure) {
    return failure.code() == ErrorCode.RESOURCE_EXHAUSTED
        || failure.code() == ErrorCode.INVALID_ARGUMENT;
  }

  private static <T> ReEncryptionResult<T> refused(Item<T> item, String why) {
    return new ReEncryptionResult.Refused<>(
        item.given(), failed(Failure.of(ErrorCode.INVALID_ARGUMENT, why, "")));
  }

  private static <T> ReEncryptionResult<T> result(
      T given, ComputeResult result, @Nullable Failure refusal) {
    if (refusal != null) {
      return new ReEncryptionResult.Refused<>(given, failed(refusal));
    }
    ReEncryptResponse made = result.getReEncrypt();
    return new ReEncryptionResult.ReEncrypted<>(
        given, made.getName(), made.getCiphertext().toByteArray());
  }

  private static QuorumkeepException failed(Failure failure) {
    return QuorumkeepException.of(failure, null);
  }

  private void pause(long nanos) {
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    if (connection.later(() -> over.complete(true), nanos)) {
      var unused = ResultHandoff.await(over);
    }
  }
}
