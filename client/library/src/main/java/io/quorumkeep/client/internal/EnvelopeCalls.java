// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.envelope.DataKeySource;
import io.quorumkeep.v1.CheckLeasesRequest;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Leases data keys from the crypto service, and checks the leases. */
public final class EnvelopeCalls implements DataKeySource {
  private static final Check UNCONFIRMED = new Check(Outcome.UNCONFIRMED, Set.of(), "");
  private static final Check NO_RESPONSE = new Check(Outcome.NO_RESPONSE, Set.of(), "");

  private final ClusterConnection connection;
  private final CallContext context;

  public EnvelopeCalls(ClusterConnection connection, CallContext context) {
    this.connection = connection;
    this.context = context;
  }

  @Override
  public CompletableFuture<Leased> generate(String key, byte[] keyContext, Duration lease) {
    GenerateDataKeyRequest request =
        GenerateDataKeyRequest.newBuilder()
            .setName(key)
            .setAssociatedData(ByteString.copyFrom(keyContext))
            .setLease(toMessage(lease))
            .build();
    return UnaryCalls.start(
            connection, context, CryptoServiceGrpc.getGenerateDataKeyMethod(), request)
        .thenApply(response ->
            new Leased(
                response.getName(),
                move(response.getPlaintext()),
                response.getCiphertext().toByteArray(),
                response.getAuditSequence(),
                fromMessage(response.getLease())));
  }

  @Override
  public List<CompletableFuture<Leased>> decrypt(
      String key, byte[] keyContext, Duration lease, List<byte[]> encrypted) {
    DecryptRequest.Builder common =
        DecryptRequest.newBuilder()
            .setName(key)
            .setAssociatedData(ByteString.copyFrom(keyContext))
            .setLease(toMessage(lease));
    List<DecryptRequest> requests =
        encrypted.stream()
            .map(each -> common.setCiphertext(ByteString.copyFrom(each)).build())
            .toList();
    if (requests.size() == 1) {
      return List.of(decrypt(requests.get(0)));
    }
    List<ComputeItem> items =
        requests.stream().map(each -> ComputeItem.newBuilder().setDecrypt(each).build()).toList();
    CompletableFuture<List<ComputeResult>> call = ComputeCall.start(connection, context, items);
    return IntStream.range(0, requests.size())
        .mapToObj(i -> call.thenApply(all -> item(requests.get(i), all.get(i))))
        .toList();
  }

  private CompletableFuture<Leased> decrypt(DecryptRequest request) {
    return UnaryCalls.compute(connection, context, CryptoServiceGrpc.getDecryptMethod(), request)
        .thenApply(response -> leased(request, response));
  }

  private static Leased item(DecryptRequest request, ComputeResult result) {
    if (result.hasError()) {
      throw QuorumkeepException.of(ExceptionTranslator.decode(result.getError(), ""), null);
    }
    return leased(request, result.getDecrypt());
  }

  private static Leased leased(DecryptRequest request, DecryptResponse response) {
    return new Leased(
        response.getName(),
        move(response.getPlaintext()),
        request.getCiphertext().toByteArray(),
        response.getAuditSequence(),
        fromMessage(response.getLease()));
  }

  @Override
  public CompletableFuture<Check> check(List<Long> auditSequences, Duration deadline) {
    CheckLeasesRequest request =
        CheckLeasesRequest.newBuilder().addAllAuditSequences(auditSequences).build();
    Route route = new Route();
    return connection
        .call(CryptoServiceGrpc.getCheckLeasesMethod(), request, "", deadline, route)
        .handle((response, failure) -> {
          if (failure != null) {
            return route.wasRefused() ? UNCONFIRMED : NO_RESPONSE;
          }
          return response.getConfirmed()
              ? new Check(
                  Outcome.CONFIRMED,
                  Set.copyOf(response.getValidAuditSequencesList()),
                  response.getRestoredClusterId())
              : UNCONFIRMED;
        });
  }

  @Override
  public Duration deadline() {
    return context.adminDeadline();
  }

  @Override
  public long nanoTime() {
    return LeaseClock.SYSTEM.nanoTime();
  }

  @Override
  public boolean schedule(Runnable task, Duration delay) {
    return connection.later(task, delay.toNanos());
  }

  private static com.google.protobuf.Duration toMessage(Duration duration) {
    return com.google.protobuf.Duration.newBuilder()
        .setSeconds(duration.getSeconds())
        .setNanos(duration.getNano())
        .build();
  }

  private static Duration fromMessage(com.google.protobuf.Duration duration) {
    return Duration.ofSeconds(duration.getSeconds(), duration.getNanos());
  }

  /** Copies a secret out of a response, and overwrites it there. */
  private static byte[] move(ByteString secret) {
    byte[] copy = secret.toByteArray();
    try {
      UnsafeByteOperations.unsafeWriteTo(secret, new Eraser());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return copy;
  }

  /** Is handed the array behind a parsed {@code ByteString}. */
  private static final class Eraser extends ByteOutput {
    @Override
    public void writeLazy(byte[] value, int offset, int length) {
      Arrays.fill(value, offset, offset + length, (byte) 0);
    }

    @Override
    public void writeLazy(ByteBuffer value) {}

    @Override
    public void write(byte value) {}

    @Override
    public void write(byte[] value, int offset, int length) {}

    @Override
    public void write(ByteBuffer value) {}
  }
}
