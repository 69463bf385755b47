// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** What {@link CryptoLoad} is for gRPC: the same requests repeatedly, for the same keys. */
final class HttpLoad {
  private static final int OK = 200;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SHOWN_CHARACTERS = 200;

  /** Requests are recreated so often, because signatures grow old. */
  private static final long RENEWAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final HttpConnectionPool connections;
  private final HttpApiDialect dialect;
  private final CryptoWorkload workload;
  private final CallMode mode;
  private final String result;
  private final ErrorCounts errors;
  private List<byte[]> requests = List.of();
  private long madeAt;
  private int turn;

  HttpLoad(
      HttpConnectionPool connections,
      HttpApiDialect dialect,
      CryptoWorkload workload,
      CallMode mode,
      ErrorCounts errors) {
    this.connections = connections;
    this.dialect = dialect;
    this.workload = workload;
    this.mode = mode;
    this.result = "\"" + dialect.resultField() + "\"";
    this.errors = errors;
  }

  void call(LoadTarget.Call call) {
    connections.send(next(), new Results(call));
  }

  private synchronized byte[] next() {
    if (requests.isEmpty() || System.nanoTime() - madeAt > RENEWAL_NANOS) {
      requests =
          IntStream.range(0, BenchRequests.COMPUTING_KEYS)
              .mapToObj(key -> dialect.request(workload, mode, BenchRequests.keyId(key)).bytes())
              .toList();
      madeAt = System.nanoTime();
    }
    turn = (turn + 1) % requests.size();
    return requests.get(turn);
  }

  private final class Results implements HttpConnectionPool.Outcome {
    private final LoadTarget.Call call;

    Results(LoadTarget.Call call) {
      this.call = call;
    }

    @Override
    public void answered(int code, ByteBuf body) {
      String text = body.toString(ISO_8859_1);
      if (code == OK && count(text) == mode.keysPerCall()) {
        call.answered(mode.keysPerCall(), 0);
      } else if (code == TOO_MANY_REQUESTS) {
        call.answered(0, mode.keysPerCall(), 0);
      } else if (code == OK) {
        failed(new IOException("an answer has " + count(text) + " results"));
      } else {
        String why = text.substring(0, Math.min(text.length(), SHOWN_CHARACTERS));
        failed(new IOException(code + " " + why));
      }
    }

    private int count(String text) {
      int count = 0;
      for (int at = text.indexOf(result); at >= 0; at = text.indexOf(result, at + 1)) {
        count++;
      }
      return count;
    }

    @Override
    public void failed(Throwable failure) {
      errors.add(failure);
      call.answered(0, mode.keysPerCall());
    }
  }
}
