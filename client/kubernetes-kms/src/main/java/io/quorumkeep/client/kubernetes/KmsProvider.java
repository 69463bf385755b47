// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.kubernetes;

import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.server.ConnectionLimiter;
import io.quorumkeep.client.server.HttpListener;
import io.quorumkeep.kubernetes.v2.KeyManagementServiceGrpc;
import io.quorumkeep.kubernetes.v2.ProviderStatusRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A running provider: its socket, and its port for probes and metrics. */
public final class KmsProvider implements AutoCloseable {
  /** A cold Java needs seconds for its first call, and an API server usually waits only three. */
  private static final long WARM_UP_SECONDS = 15;

  private static final long CHECK_SECONDS = 5;
  private static final int MAX_PROBES = 64;
  private static final int MAX_PROBES_OF_ADDRESS = 16;
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

  private final Consumer<String> log;
  private final UnixSocketFile socket;
  private final KeyHealthCheck check;
  private final KmsMetrics metrics;
  private final KmsService service;
  private final UnixSocketServer server;
  private final CountDownLatch closed = new CountDownLatch(1);
  private @Nullable HttpListener operations;

  /**
   * What a provider is told.
   *
   * @param key its full name
   * @param operations where to serve probes and metrics, if anywhere
   */
  public record Options(String key, Path socket, @Nullable InetSocketAddress operations) {}

  private KmsProvider(QuorumkeepClient client, Options options, Consumer<String> log)
      throws IOException {
    DekSeedCipher cipher = new DekSeedCipher(client, options.key());
    this.log = log;
    this.check = new KeyHealthCheck(cipher, log);
    this.metrics = new KmsMetrics(check);
    this.service = new KmsService(cipher, check, metrics, log);
    this.socket = new UnixSocketFile(options.socket());
    this.server = new UnixSocketServer(socket.hidden(), service);
  }

  /**
   * Tries the key, and then listens. It also listens if the key cannot be used: the API server then
   * learns why, and goes on as soon as that is repaired.
   *
   * @param client stays open when the provider is closed
   * @throws IOException if the socket or the port cannot be had
   */
  public static KmsProvider start(QuorumkeepClient client, Options options, Consumer<String> log)
      throws IOException {
    KmsProvider provider = new KmsProvider(client, options, log);
    try {
      if (options.operations() != null) {
        provider.serveOperations(options.operations());
      }
      provider.server.start();
      provider.warmUp();
      provider.socket.publish();
    } catch (IOException | RuntimeException e) {
      provider.close();
      throw e;
    }
    log.accept("the provider listens on unix://" + options.socket().toAbsolutePath());
    return provider;
  }

  private void serveOperations(InetSocketAddress address) throws IOException {
    try {
      operations =
          new HttpListener(
              "kms-operations",
              address,
              new ConnectionLimiter(MAX_PROBES, MAX_PROBES_OF_ADDRESS),
              channel -> new ProbeConnection(check, metrics).serve(channel, 0, PROBE_TIMEOUT));
    } catch (IOException e) {
      String place = address.getHostString() + ":" + address.getPort();
      throw new IOException("cannot listen on " + place + ": " + e.getMessage(), e);
    }
    log.accept("probes and metrics are at " + operations.address("http"));
  }

  /** Goes the whole way of a call once, from the socket to the cluster. */
  private void warmUp() {
    ManagedChannel channel = server.connect();
    try {
      var unused =
          KeyManagementServiceGrpc.newBlockingStub(channel)
              .withDeadlineAfter(WARM_UP_SECONDS, TimeUnit.SECONDS)
              .status(ProviderStatusRequest.getDefaultInstance());
    } catch (StatusRuntimeException e) {
      log.accept("warning: the first call got no response: " + e.getMessage());
    } finally {
      channel.shutdownNow();
    }
  }

  /** Keeps probes and metrics true while no API server asks for the status. */
  public void watchUntilClosed() throws InterruptedException {
    while (!closed.await(1, TimeUnit.SECONDS)) {
      if (check.isStale()) {
        var unused = check.run(Deadline.after(CHECK_SECONDS, TimeUnit.SECONDS));
      }
    }
  }

  @Override
  public synchronized void close() {
    if (closed.getCount() == 0) {
      return;
    }
    closed.countDown();
    try {
      socket.close();
    } catch (IOException e) {
      log.accept("warning: the socket cannot be removed: " + e.getMessage());
    }
    server.close();
    service.close();
    if (operations != null) {
      operations.close();
    }
  }
}
