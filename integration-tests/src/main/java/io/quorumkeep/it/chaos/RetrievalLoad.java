// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.dev.cluster.Await;
import java.time.Duration;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Callers that retrieve keys repeatedly, and remember what they got. */
public final class RetrievalLoad implements AutoCloseable {
  private static final Duration LONG_REST = Duration.ofMillis(500);

  private final List<QuorumkeepClient> clients;
  private final List<String> names;
  private volatile Duration rest;
  private final Deque<Release> releases = new ConcurrentLinkedDeque<>();
  private final Queue<Refusal> refusals = new ConcurrentLinkedQueue<>();
  private final BackgroundLoops loops;

  /**
   * A key that was released.
   *
   * @param startNanos before the request left
   * @param materialHash to compare materials without keeping them
   */
  public record Release(
      String name, long startNanos, long endNanos, int version, long sequence, int materialHash) {}

  /**
   * A request that failed permanently.
   *
   * @param failure with the description and the request id, to find it in the log of a node
   */
  public record Refusal(long startNanos, long endNanos, Failure failure) {}

  private RetrievalLoad(List<QuorumkeepClient> clients, List<String> names, Duration rest) {
    this.clients = List.copyOf(clients);
    this.names = List.copyOf(names);
    this.rest = rest;
    this.loops = BackgroundLoops.start(clients.size(), this::retrieve);
  }

  /** One caller for each client, until it is closed. */
  public static RetrievalLoad start(List<QuorumkeepClient> clients, List<String> names) {
    return new RetrievalLoad(clients, names, Duration.ZERO);
  }

  /**
   * As {@link #start}, but leaves the CPUs to others most of the time.
   *
   * @param rest between the response to a request and the next request of the same caller
   */
  public static RetrievalLoad trickle(
      List<QuorumkeepClient> clients, List<String> names, Duration rest) {
    return new RetrievalLoad(clients, names, rest);
  }

  public List<Release> releases() {
    return List.copyOf(releases);
  }

  /** When the first request was answered that began after {@code nanos}; empty if none was yet. */
  OptionalLong firstAnswerAfter(long nanos) {
    OptionalLong first = OptionalLong.empty();
    Iterator<Release> latestFirst = releases.descendingIterator();
    while (latestFirst.hasNext()) {
      Release release = latestFirst.next();
      if (release.endNanos() - nanos < 0) {
        break;
      }
      if (release.startNanos() - nanos > 0) {
        first = OptionalLong.of(Math.min(first.orElse(Long.MAX_VALUE), release.endNanos()));
      }
    }
    return first;
  }

  /** The longest that a request took which was in progress at any time between two moments. */
  Duration longestWait(long fromNanos, long toNanos) {
    long longest = 0;
    for (Release release : releases) {
      if (release.endNanos() - fromNanos >= 0 && release.startNanos() - toNanos <= 0) {
        longest = Math.max(longest, release.endNanos() - release.startNanos());
      }
    }
    return Duration.ofNanos(longest);
  }

  public List<Refusal> refusals() {
    return List.copyOf(refusals);
  }

  public int released() {
    return releases.size();
  }

  /** Waits until so many more keys were released. */
  public void awaitMore(int more) {
    int wanted = released() + more;
    Await.until(
        more + " more keys are released", ChaosInvariants.TIMEOUT, () -> released() >= wanted);
  }

  /**
   * Has the callers ask only twice a second during something that needs the CPUs, such as a start.
   */
  public void throttleDuring(Runnable action) {
    Duration usual = rest;
    rest = LONG_REST;
    try {
      action.run();
    } finally {
      rest = usual;
    }
  }

  private void retrieve(int caller, int turn) {
    String name = names.get((caller + turn) % names.size());
    long start = System.nanoTime();
    try (RetrievedKey key = clients.get(caller).retrieve(name)) {
      int hash = key.mapMaterial(Arrays::hashCode);
      releases.add(
          new Release(name, start, System.nanoTime(), key.version(), key.auditSequence(), hash));
    } catch (QuorumkeepException e) {
      refusals.add(new Refusal(start, System.nanoTime(), e.failure()));
    }
    if (!rest.isZero()) {
      Await.pause(rest);
    }
  }

  @Override
  public void close() {
    stop();
  }

  /** Ends all callers and waits until they have ended. */
  public void stop() {
    loops.stop();
  }
}
