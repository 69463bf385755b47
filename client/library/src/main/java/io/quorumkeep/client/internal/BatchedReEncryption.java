// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.client.EncryptedData;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.ReEncryptionResult;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.ReEncryptRequest;
import io.quorumkeep.v1.ReEncryptResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Re-encrypts a sequence of any length. A few calls are in flight at a time, each with many
 * ciphertexts, and the results come in the order of the items. For one thread.
 */
public final class BatchedReEncryption<T> implements Iterator<ReEncryptionResult<T>> {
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
      return ComputeCall.sizeOf(request);
    }

    /** No node has to be asked about it. */
    boolean isEmpty() {
      return request.getCiphertext().isEmpty();
    }
  }

  private record Batch<T>(List<Item<T>> items, CompletableFuture<List<ComputeResult>> call) {}

  @Override
  public boolean hasNext() {
    if (!ready.hasNext()) {
      while (underWay.size() < ComputeCall.MAX_CALLS && (next != null || items.hasNext())) {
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
    while (batch.size() < ComputeCall.MAX_ITEMS && (next != null || items.hasNext())) {
      Item<T> item = next == null ? item(items.next()) : next;
      next = null;
      bytes += item.bytes();
      if (bytes > ComputeCall.MAX_BYTES && !batch.isEmpty()) {
        next = item;
        break;
      }
      batch.add(item);
    }
    return batch;
  }

  private Item<T> item(T given) {
    EncryptedData encrypted = data.apply(given);
    return new Item<>(given, CryptoCalls.reEncryption(key, encrypted, encrypted.context()));
  }

  private CompletableFuture<List<ComputeResult>> send(List<Item<T>> batch) {
    return ComputeCall.start(
        connection,
        context,
        batch.stream()
            .map(item -> ComputeItem.newBuilder().setReEncrypt(item.request()).build())
            .toList());
  }

  /** Waits for a call. */
  private List<ReEncryptionResult<T>> results(Batch<T> batch) {
    List<Item<T>> all = batch.items();
    Iterator<ComputeResult> computed;
    try {
      computed = ResultHandoff.await(batch.call()).iterator();
    } catch (QuorumkeepException e) {
      if (all.size() == 1 && all.get(0).bytes() > ComputeCall.MAX_BYTES && isAboutSize(e)) {
        return List.of(refused(all.get(0), "it exceeds the size limit of a node"));
      }
      throw e;
    }
    List<ReEncryptionResult<T>> results = new ArrayList<>();
    for (Item<T> item : all) {
      results.add(
          item.isEmpty()
              ? refused(item, "there is no ciphertext")
              : result(item.given(), computed.next()));
    }
    return List.copyOf(results);
  }

  private static boolean isAboutSize(QuorumkeepException failure) {
    return failure.code() == ErrorCode.RESOURCE_EXHAUSTED
        || failure.code() == ErrorCode.INVALID_ARGUMENT;
  }

  private static <T> ReEncryptionResult<T> refused(Item<T> item, String why) {
    return new ReEncryptionResult.Refused<>(
        item.given(), failed(Failure.of(ErrorCode.INVALID_ARGUMENT, why, "")));
  }

  private static <T> ReEncryptionResult<T> result(T given, ComputeResult result) {
    if (result.hasError()) {
      return new ReEncryptionResult.Refused<>(
          given, failed(ExceptionTranslator.decode(result.getError(), "")));
    }
    ReEncryptResponse made = result.getReEncrypt();
    return new ReEncryptionResult.ReEncrypted<>(
        given, made.getName(), made.getCiphertext().toByteArray());
  }

  private static QuorumkeepException failed(Failure failure) {
    return QuorumkeepException.of(failure, null);
  }
}
