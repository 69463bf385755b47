// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.envelope;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorumkeep.client.QuorumkeepException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A cluster with one key, whose clock, network and decisions the test controls. */
final class FakeDataKeySource implements DataKeySource {
  static final String KEY = "namespaces/pay/keys/card";
  static final Duration MAX_LEASE = Duration.ofSeconds(10);

  /** The very arrays that the cache was given. */
  final List<byte[]> materials = new ArrayList<>();

  volatile int version = 1;
  volatile String restoredClusterId = "";
  volatile int calls;
  volatile Duration deadline = Duration.ofSeconds(30);
  volatile int checks;
  volatile LongPredicate valid = sequence -> true;
  volatile @Nullable QuorumkeepException refusal;

  /** Responses wait for it. */
  volatile CompletableFuture<Void> network = CompletableFuture.completedFuture(null);

  /** What each node says to a check. They are asked in turn. */
  volatile List<Outcome> nodes = List.of(Outcome.CONFIRMED);

  // Close to the overflow, as System.nanoTime() may be.
  private volatile long now = Long.MAX_VALUE - Duration.ofSeconds(1).toNanos();
  private final List<Timer> timers = new CopyOnWriteArrayList<>();
  private int generated;
  private long sequence;

  private record Timer(long due, Runnable task) {}

  /** Moves the clock, and runs the timer when it is due. */
  void pass(long millis) {
    for (long i = 0; i < millis; i++) {
      jump(1);
      for (Timer timer : List.copyOf(timers)) {
        if (now - timer.due() >= 0) {
          timers.remove(timer);
          timer.task().run();
        }
      }
    }
  }

  /** Moves the clock while the timer is stuck. */
  synchronized void jump(long millis) {
    now += Duration.ofMillis(millis).toNanos();
  }

  synchronized long liveMaterials() {
    return materials.stream().filter(each -> !Arrays.equals(each, new byte[each.length])).count();
  }

  @Override
  public synchronized CompletableFuture<Leased> generate(
      String key, byte[] context, Duration lease) {
    calls++;
    ByteBuffer encrypted = ByteBuffer.allocate(19).put((byte) 1).put((byte) 1).putInt(version);
    encrypted.put("\3pay\4card".getBytes(US_ASCII)).putInt(++generated);
    return respond(encrypted.array(), lease);
  }

  @Override
  public synchronized List<CompletableFuture<Leased>> decrypt(
      String key, byte[] context, Duration lease, List<byte[]> encrypted) {
    calls++;
    return encrypted.stream().map(each -> respond(each, lease)).toList();
  }

  private CompletableFuture<Leased> respond(byte[] encrypted, Duration wanted) {
    QuorumkeepException refused = refusal;
    if (refused != null) {
      return CompletableFuture.failedFuture(refused);
    }
    byte[] material = new byte[32];
    Arrays.fill(material, (byte) 1);
    material[0] = encrypted[encrypted.length - 1];
    materials.add(material);
    String name = KEY + "/versions/" + ByteBuffer.wrap(encrypted).getInt(2);
    Duration lease = wanted.compareTo(MAX_LEASE) < 0 ? wanted : MAX_LEASE;
    Leased leased = new Leased(name, material, encrypted, ++sequence, lease);
    return network.thenApply(open -> leased);
  }

  @Override
  public synchronized CompletableFuture<Check> check(List<Long> sequences, Duration deadline) {
    Set<Long> holding = sequences.stream().filter(valid::test).collect(Collectors.toSet());
    return CompletableFuture.completedFuture(
        new Check(nodes.get(checks++ % nodes.size()), holding, restoredClusterId));
  }

  @Override
  public Duration deadline() {
    return deadline;
  }

  @Override
  public long nanoTime() {
    return now;
  }

  @Override
  public boolean schedule(Runnable next, Duration delay) {
    timers.add(new Timer(now + delay.toNanos(), next));
    return true;
  }
}
