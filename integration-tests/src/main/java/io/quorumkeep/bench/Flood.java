// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.grpc.Channel;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One caller that keeps as many retrievals in flight at one node as it can, and never backs off.
 */
final class Flood implements AutoCloseable {
  private static final int STREAMS = 4;
  private static final int MESSAGES_PER_STREAM = 4_096;
  private static final int CALLS = 256;
  private static final int CONNECTING = 8;

  private final BenchChannels channels = new BenchChannels();
  private final HttpConnectionPool http;
  private final LongAdder answered = new LongAdder();
  private volatile boolean closed;

  /** What it sends. */
  enum Kind {
    STREAMS,
    BATCHES,
    HTTP;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  Flood(Kind kind, NodeProcess node, BenchChannels.Identity caller, BenchRequests requests) {
    this.http = new HttpConnectionPool(List.of(URI.create(node.url()).getAuthority()), caller);
    Channel channel = channels.open(node.clientAddress(), caller);
    Consumer<LoadTarget.Call> calls =
        kind == Kind.HTTP
            ? overHttp(requests)
            : new KeyServiceTarget(
                    Collections.nCopies(STREAMS, channel),
                    requests,
                    1,
                    Workload.RETRIEVE,
                    kind == Kind.STREAMS ? CallMode.STREAM : CallMode.BATCH100,
                    new ErrorCounts())
                ::call;
    if (kind == Kind.HTTP) {
      for (int i = 0; i < CONNECTING; i++) {
        connect(calls, CALLS / CONNECTING);
      }
      return;
    }
    for (int i = 0; i < (kind == Kind.STREAMS ? STREAMS * MESSAGES_PER_STREAM : CALLS); i++) {
      repeat(calls);
    }
  }

  /**
   * Each call needs a connection. They are opened a few at a time: this is no flood of handshakes.
   */
  private void connect(Consumer<LoadTarget.Call> calls, int more) {
    calls.accept(
        (good, bad) -> {
          repeat(calls);
          if (more > 1 && !closed) {
            connect(calls, more - 1);
          }
        });
  }

  private void repeat(Consumer<LoadTarget.Call> calls) {
    if (!closed) {
      calls.accept(
          (good, bad) -> {
            answered.add(good + bad);
            repeat(calls);
          });
    }
  }

  private Consumer<LoadTarget.Call> overHttp(BenchRequests requests) {
    int items = CallMode.BATCH100.keysPerCall();
    String body =
        String.join(
            ",",
            Stream.generate(() -> "{\"name\":\"" + requests.nextKey() + "\"}")
                .limit(items)
                .toList());
    byte[] request =
        RawHttpRequest.post(
                "/v1/keys:batchRetrieve", JsonDialect.HEADERS, "{\"requests\":[" + body + "]}")
            .bytes();
    return call -> http.send(request, call, items);
  }

  /** How many retrievals were answered, in whatever way. */
  long answered() {
    return answered.sum();
  }

  @Override
  public void close() {
    closed = true;
    channels.close();
    http.close();
  }
}
