// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.common.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Forwards TCP on loopback, and delays each direction by half a round trip. */
public final class DelayProxy implements AutoCloseable {
  private static final int PACKET_BYTES = 64 << 10;

  /** Bounds what is in flight, as a TCP window of 16 MiB would. */
  private static final int WINDOW_PACKETS = 256;

  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.factory("delay-proxy"));
  private final int targetPort;
  private volatile long oneWayNanos;

  /** An empty packet ends the stream. */
  private record Packet(long dueNanos, byte[] bytes) {}

  public DelayProxy(int targetPort, Duration roundTrip) throws IOException {
    this.targetPort = targetPort;
    this.oneWayNanos = roundTrip.toNanos() / 2;
    var unused = threads.submit(this::accept);
  }

  /** Applies to the bytes that arrive from now on. A long one is a partition. */
  public void setRoundTrip(Duration roundTrip) {
    oneWayNanos = roundTrip.toNanos() / 2;
  }

  public int port() {
    return server.getLocalPort();
  }

  /** Ends when the server socket is closed. */
  private Void accept() throws IOException {
    while (true) {
      Socket client = server.accept();
      var unused = threads.submit(() -> relay(client));
    }
  }

  /** When one direction ends or fails, both sides see the connection close. */
  private long relay(Socket client) throws IOException, InterruptedException, ExecutionException {
    try (client;
        Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
      // The TCP handshake.
      TimeUnit.NANOSECONDS.sleep(2 * oneWayNanos);
      return threads.invokeAny(
          List.<Callable<Long>>of(() -> forward(client, target), () -> forward(target, client)));
    }
  }

  private long forward(Socket from, Socket to) throws IOException, InterruptedException {
    BlockingQueue<Packet> inFlight = new ArrayBlockingQueue<>(WINDOW_PACKETS);
    Future<?> reader =
        threads.submit(() -> {
          read(from, inFlight);
          return null;
        });
    try {
      to.setTcpNoDelay(true);
      long forwarded = 0;
      for (Packet next = inFlight.take(); next.bytes().length > 0; next = inFlight.take()) {
        TimeUnit.NANOSECONDS.sleep(next.dueNanos() - System.nanoTime());
        to.getOutputStream().write(next.bytes());
        forwarded += next.bytes().length;
      }
      return forwarded;
    } finally {
      reader.cancel(true);
      inFlight.clear();
    }
  }

  private void read(Socket from, BlockingQueue<Packet> inFlight)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[PACKET_BYTES];
    try {
      InputStream in = from.getInputStream();
      for (int read = in.read(buffer); read > 0; read = in.read(buffer)) {
        inFlight.put(new Packet(System.nanoTime() + oneWayNanos, Arrays.copyOf(buffer, read)));
      }
    } finally {
      inFlight.put(new Packet(0, new byte[0]));
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
  }
}
