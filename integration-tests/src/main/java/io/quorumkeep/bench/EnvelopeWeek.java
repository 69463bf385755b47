// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import com.google.protobuf.util.Durations;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.envelope.DataKeyCache;
import io.quorumkeep.client.envelope.DataKeySource;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.GenerateDataKeyResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One pod's week of writes on a simulated clock. Its data keys and leases come from the cluster;
 * only the lease checks are answered here, and they come every 10 seconds.
 */
final class EnvelopeWeek implements DataKeySource {
  private static final Duration TICK = Duration.ofSeconds(10);
  private static final int TICKS_PER_ROW = 6;

  private final QuorumkeepAdmin cluster;
  private long now;
  private @Nullable Runnable timer;

  private EnvelopeWeek(QuorumkeepAdmin cluster) {
    this.cluster = cluster;
  }

  /** Writes one row a minute. */
  static List<byte[]> rows(QuorumkeepAdmin cluster, String key) {
    EnvelopeWeek pod = new EnvelopeWeek(cluster);
    List<byte[]> rows = new ArrayList<>();
    try (DataKeyCache cache = new DataKeyCache(pod, 100)) {
      Envelope envelope = cache.envelope(key, pod);
      for (long tick = 0; tick < Duration.ofDays(7).dividedBy(TICK); tick++) {
        if (tick % TICKS_PER_ROW == 0) {
          rows.add(envelope.encrypt(new byte[16], new byte[0]));
        }
        pod.now += TICK.toNanos();
        Runnable due = pod.timer;
        pod.timer = null;
        if (due != null) {
          due.run();
        }
      }
    }
    return rows;
  }

  /** The simulated clock stands still during the call. */
  @Override
  public CompletableFuture<Leased> generate(String key, byte[] context, Duration lease) {
    GenerateDataKeyResponse granted =
        cluster.call(
            CryptoServiceGrpc.getGenerateDataKeyMethod(),
            GenerateDataKeyRequest.newBuilder()
                .setName(key)
                .setLease(Durations.fromSeconds(lease.toSeconds()))
                .build());
    return CompletableFuture.completedFuture(
        new Leased(
            granted.getName(),
            granted.getPlaintext().toByteArray(),
            granted.getCiphertext().toByteArray(),
            granted.getAuditSequence(),
            Duration.ofSeconds(granted.getLease().getSeconds())));
  }

  @Override
  public List<CompletableFuture<Leased>> decrypt(
      String key, byte[] context, Duration lease, List<byte[]> encrypted) {
    throw new UnsupportedOperationException("this pod only writes");
  }

  @Override
  public CompletableFuture<Check> check(List<Long> leases, Duration deadline) {
    return CompletableFuture.completedFuture(new Check(Outcome.CONFIRMED, Set.copyOf(leases), ""));
  }

  @Override
  public Duration deadline() {
    return Duration.ofMinutes(1);
  }

  @Override
  public long nanoTime() {
    return now;
  }

  @Override
  public boolean schedule(Runnable task, Duration delay) {
    timer = task;
    return true;
  }
}
