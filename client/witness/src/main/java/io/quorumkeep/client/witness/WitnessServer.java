// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.client.server.ConnectionLimiter;
import io.quorumkeep.client.server.HttpListener;
import io.quorumkeep.client.server.WorkerPool;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import io.quorumkeep.tls.TlsRenewal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Serves a witness over HTTP. Callers are not authenticated, so all that they can cause is bounded.
 */
public final class WitnessServer implements AutoCloseable {
  static final int MAX_CONNECTIONS_OF_ADDRESS = 32;
  static final int MAX_BODY_BYTES = SignedNote.MAX_LENGTH + (4 << 10);

  private static final int MAX_CONNECTIONS = 256;

  /** From the first byte of a connection to its last. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Witness witness;
  private final Duration timeout;
  private final @Nullable TlsRenewal renewal;
  private final ExecutorService signing = new WorkerPool("witness-signing", 1, MAX_CONNECTIONS);

  private final HttpListener listener;
  private volatile @Nullable SslContext tls;

  /**
   * Begins to listen.
   *
   * @param witness stays open when the server is closed
   * @param certificate null for plain HTTP; the files are read again when they change
   */
  public WitnessServer(Witness witness, InetSocketAddress address, @Nullable TlsFiles certificate)
      throws IOException {
    this(witness, address, certificate, TIMEOUT);
  }

  WitnessServer(
      Witness witness, InetSocketAddress address, @Nullable TlsFiles certificate, Duration timeout)
      throws IOException {
    this.witness = witness;
    this.timeout = timeout;
    this.renewal = certificate == null ? null : new TlsRenewal("witness", certificate);
    if (renewal != null) {
      tls = context(renewal.current());
      renewal.start(identity -> tls = context(identity));
    }
    ConnectionLimiter limit = new ConnectionLimiter(MAX_CONNECTIONS, MAX_CONNECTIONS_OF_ADDRESS);
    try {
      this.listener = new HttpListener("witness", address, limit, this::accept);
    } catch (IOException e) {
      endWork();
      String place = address.getHostString() + ":" + address.getPort();
      throw new IOException("cannot listen on " + place + ": " + e.getMessage(), e);
    }
  }

  private static SslContext context(TlsIdentity identity) {
    try {
      return SslContextBuilder.forServer(identity.privateKey(), identity.chain())
          .sslProvider(SslProvider.JDK)
          .protocols("TLSv1.3")
          .build();
    } catch (SSLException e) {
      throw new IllegalArgumentException("the certificate cannot be used: " + e.getMessage(), e);
    }
  }

  private void accept(SocketChannel channel) {
    SslContext context = tls;
    if (context != null) {
      channel.pipeline().addLast(context.newHandler(channel.alloc()));
    }
    new WitnessConnection(witness, signing).serve(channel, MAX_BODY_BYTES, timeout);
  }

  /** Where it listens, without a slash at the end. */
  public URI address() {
    return listener.address(tls == null ? "http" : "https");
  }

  /** Waits until the server is closed. */
  public void awaitEnd() throws InterruptedException {
    listener.awaitEnd();
  }

  @Override
  public void close() {
    endWork();
    listener.close();
  }

  private void endWork() {
    signing.shutdown();
    if (renewal != null) {
      renewal.close();
    }
  }
}
