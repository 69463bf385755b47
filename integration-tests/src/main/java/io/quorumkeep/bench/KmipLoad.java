// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.node.transport.kmip.KmipTestClient;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;

/**
 * Callers of a KMIP server, each with its own connection and one request at a time.
 *
 * @param requests gives the request for the object with a number
 * @param identifiers gives what its response must name
 */
record KmipLoad(
    List<KmipTestClient> connections,
    int objects,
    IntFunction<byte[]> requests,
    IntFunction<String> identifiers)
    implements AutoCloseable {
  private static final double WARMUP_SECONDS = 1;

  /** Requests that differ from an encoded one only by a text of the same length. */
  static IntFunction<byte[]> requests(String format, IntFunction<String> texts) {
    String first = texts.apply(0);
    byte[] template =
        KmipTestClient.request("1.4", String.format(Locale.ROOT, format, first)).encode();
    int at = new String(template, StandardCharsets.ISO_8859_1).lastIndexOf(first);
    return number ->
        ByteBuffer.wrap(template.clone())
            .put(at, texts.apply(number).getBytes(StandardCharsets.US_ASCII))
            .array();
  }

  /** Correct responses a second, for random objects. Any other response ends the run. */
  double measure(int callers, double seconds) throws InterruptedException, ExecutionException {
    long start = System.nanoTime() + (long) (WARMUP_SECONDS * 1e9);
    long end = start + (long) (seconds * 1e9);
    List<Callable<Long>> loops = new ArrayList<>();
    connections.subList(0, callers).forEach(each -> loops.add(() -> loop(each, start, end)));
    ExecutorService threads = Executors.newFixedThreadPool(callers);
    try {
      long responses = 0;
      for (Future<Long> loop : threads.invokeAll(loops)) {
        responses += loop.get();
      }
      return responses / seconds;
    } finally {
      threads.shutdown();
    }
  }

  private long loop(KmipTestClient connection, long start, long end) {
    long responses = 0;
    for (long now = System.nanoTime(); now - end < 0; ) {
      int number = ThreadLocalRandom.current().nextInt(objects);
      connection.write(requests.apply(number));
      if (!identifierIn(connection.read()).equals(identifiers.apply(number))) {
        throw new IllegalStateException("the response is about another object");
      }
      now = System.nanoTime();
      responses += now - start >= 0 && now - end < 0 ? 1 : 0;
    }
    return responses;
  }

  static String identifierIn(Ttlv response) {
    Ttlv payload = response.require(Tag.BATCH_ITEM).find(Tag.RESPONSE_PAYLOAD);
    if (payload == null) {
      throw new IllegalStateException("refused: " + KmipTestClient.messagesIn(response));
    }
    return payload.require(Tag.UNIQUE_IDENTIFIER).asText();
  }

  @Override
  public void close() {
    connections.forEach(KmipTestClient::close);
  }
}
