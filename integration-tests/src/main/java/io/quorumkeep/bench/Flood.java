// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
  private static final int CONNECTIONS = 500;
  private static final Map<String, String> CLOSING =
      Map.of("Content-Type", "application/json", "Connection", "close");

  private final BenchChannels channels = new BenchChannels();
  private final HttpConnectionPool http;
  private final LongAdder answered = new LongAdder();
  private volatile boolean closed;

  /** What it sends. */
  enum Kind {
    STREAMS,
    BATCHES,
    HTTP,
    /** Each call opens a gRPC connection, and all begin at once. */
    CONNECTIONS,
    /** The same over HTTP, whose listener KMIP shares. */
    HTTP_CONNECTIONS;

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  Flood(Kind kind, NodeProcess node, BenchChannels.Identity caller, BenchRequests requests) {
    this.http = new HttpConnectionPool(List.of(URI.create(node.url()).getAuthority()), caller);
    switch (kind) {
      case STREAMS ->
          start(
              STREAMS * MESSAGES_PER_STREAM,
              overGrpc(channels.open(node.clientAddress(), caller), CallMode.STREAM, requests));
      case BATCHES ->
          start(
              CALLS,
              overGrpc(channels.open(node.clientAddress(), caller), CallMode.BATCH100, requests));
      case HTTP -> startGradually(overHttp(requests, CallMode.BATCH100, JsonDialect.HEADERS));
      case CONNECTIONS -> start(CONNECTIONS, call -> connectAndCall(node, caller, requests, call));
      case HTTP_CONNECTIONS -> start(CONNECTIONS, overHttp(requests, CallMode.UNARY, CLOSING));
    }
  }

  private void start(int concurrency, Consumer<LoadTarget.Call> calls) {
    for (int i = 0; i < concurrency; i++) {
      repeat(calls);
    }
  }

  /**
   * Each call needs a connection. They are opened a few at a time: this is no flood of handshakes.
   */
  private void startGradually(Consumer<LoadTarget.Call> calls) {
    for (int i = 0; i < CONNECTING; i++) {
      connect(calls, CALLS / CONNECTING);
    }
  }

  private void connect(Consumer<LoadTarget.Call> calls, int more) {
    calls.accept((good, bad) -> {
      repeat(calls);
      if (more > 1 && !closed) {
        connect(calls, more - 1);
      }
    });
  }

  private static Consumer<LoadTarget.Call> overGrpc(
      Channel channel, CallMode mode, BenchRequests requests) {
    List<Channel> each = Collections.nCopies(mode == CallMode.STREAM ? STREAMS : 1, channel);
    return new KeyServiceTarget(each, requests, 1, Workload.RETRIEVE, mode, new ErrorCounts())
        ::call;
  }

  private void connectAndCall(
      NodeProcess node,
      BenchChannels.Identity caller,
      BenchRequests requests,
      LoadTarget.Call call) {
    ManagedChannel channel = channels.open(node.clientAddress(), caller);
    overGrpc(channel, CallMode.UNARY, requests)
        .accept((good, bad) -> {
          channels.close(channel);
          call.answered(good, bad);
        });
  }

  private void repeat(Consumer<LoadTarget.Call> calls) {
    if (!closed) {
      calls.accept((good, bad) -> {
        answered.add(good + bad);
        repeat(calls);
      });
    }
  }

  private Consumer<LoadTarget.Call> overHttp(
      BenchRequests requests, CallMode mode, Map<String, String> headers) {
    int items = mode.keysPerCall();
    String body =
        String.join(
            ",",
            Stream.generate(() -> "{\"name\":\"" + requests.nextKey() + "\"}")
                .limit(items)
                .toList());
    byte[] request =
        RawHttpRequest.post("/v1/keys:batchRetrieve", headers, "{\"requests\":[" + body + "]}")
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
