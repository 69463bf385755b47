// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor;
import io.quorumkeep.client.AsyncCrypto;
import io.quorumkeep.client.KeyNames;
import io.quorumkeep.client.UseReceipt;
import io.quorumkeep.v1.CheckpointServiceGrpc;
import io.quorumkeep.v1.ProveUseRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Offers {@link CryptoCalls} in its three forms: blocking, asynchronous and batched. */
public final class CryptoForms {
  private final ClusterConnection connection;
  private final CallContext context;
  private final Consumer<UseReceipt> receipts;

  public CryptoForms(
      ClusterConnection connection, CallContext context, Consumer<UseReceipt> receipts) {
    this.connection = connection;
    this.context = context;
    this.receipts = receipts;
  }

  /** Its methods wait, and then throw or return a completed future. */
  public AsyncCrypto blocking() {
    return new CryptoCalls(this::sendAndWait);
  }

  public AsyncCrypto async() {
    return new CryptoCalls(new Background(null));
  }

  public <I, T> List<CompletableFuture<T>> batch(
      List<I> items, BiFunction<AsyncCrypto, ? super I, CompletableFuture<T>> operation) {
    if (context.requestId().isPresent()) {
      throw new IllegalArgumentException("a batch has no request ID");
    }
    CryptoBatch batch = new CryptoBatch(connection, context);
    AsyncCrypto crypto = new CryptoCalls(new Background(batch));
    List<CompletableFuture<T>> results = new ArrayList<>();
    try {
      items.forEach(item -> results.add(operation.apply(crypto, item)));
    } catch (RuntimeException e) {
      batch.abandon(e);
      throw e;
    }
    batch.send();
    return List.copyOf(results);
  }

  /** The proof of a use. It is no use itself, so it has no receipt. */
  public String prove(UseReceipt receipt) {
    ProveUseRequest request =
        ProveUseRequest.newBuilder()
            .setName(KeyNames.expand(receipt.keyVersion()).replaceFirst("/versions/\\d+$", ""))
            .setSequence(receipt.auditSequence())
            .build();
    return ResultHandoff.await(
            UnaryCalls.start(
                connection, context, CheckpointServiceGrpc.getProveUseMethod(), request))
        .getProof();
  }

  private <Q extends Message, A extends Message, T extends @Nullable Object>
      CompletableFuture<T> sendAndWait(
          MethodDescriptor<Q, A> method, Q request, Function<A, T> reader) {
    A response = ResultHandoff.await(UnaryCalls.compute(connection, context, method, request));
    return CompletableFuture.completedFuture(reader.apply(withReceipt(response)));
  }

  private <A extends Message> A withReceipt(A response) {
    Descriptor type = response.getDescriptorForType();
    receipts.accept(
        new UseReceipt(
            (String) response.getField(type.findFieldByName("name")),
            (Long) response.getField(type.findFieldByName("audit_sequence"))));
    return response;
  }

  /** Sends a copy of each request, in the batch while that is open, and zeroizes it afterwards. */
  private final class Background implements CryptoSender {
    private final @Nullable CryptoBatch batch;

    Background(@Nullable CryptoBatch batch) {
      this.batch = batch;
    }

    @Override
    public <Q extends Message, A extends Message, T extends @Nullable Object>
        CompletableFuture<T> send(MethodDescriptor<Q, A> method, Q request, Function<A, T> reader) {
      byte[] bytes = request.toByteArray();
      Q copy = viewOf(bytes, request);
      CompletableFuture<A> batched = batch == null ? null : batch.add(method, copy);
      CompletableFuture<A> call =
          batched == null ? UnaryCalls.compute(connection, context, method, copy) : batched;
      // A batch may still be sending a cancelled item, and zeros would be audited as a forgery.
      var unused =
          call.whenComplete((response, failure) -> {
            if (!call.isCancelled()) {
              Arrays.fill(bytes, (byte) 0);
            }
          });
      return ResultHandoff.to(
          connection.callbacks(), call, response -> reader.apply(withReceipt(response)));
    }
  }

  /** Parses a message whose binary fields share {@code bytes}. */
  @SuppressWarnings("unchecked") // The parser of a message returns that type.
  static <Q extends Message> Q viewOf(byte[] bytes, Q type) {
    CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
    input.enableAliasing(true);
    try {
      return (Q) type.getParserForType().parseFrom(input, ExtensionRegistryLite.getEmptyRegistry());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("cannot copy a request", e);
    }
  }
}
