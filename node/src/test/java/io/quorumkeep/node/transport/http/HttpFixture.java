// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import static io.quorumkeep.node.runtime.config.NodeConfig.Http.DEFAULT_AWS_ACCOUNT_ID;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.api.PayloadLimits;
import io.quorumkeep.node.api.auth.LoginVerifier;
import io.quorumkeep.node.runtime.time.SystemTime;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.server.setup.HttpApiFactory;
import io.quorumkeep.node.transport.grpc.TestPki;
import io.quorumkeep.node.transport.netty.CallObserver;
import io.quorumkeep.node.transport.netty.ProxyProtocol;
import io.quorumkeep.node.transport.trace.TraceExporter;
import io.quorumkeep.testing.Patience;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;

/** A node in this process with its HTTP plane on a loopback port, and clients of it. */
public final class HttpFixture implements AutoCloseable {
  static final int MAX_BODY = 512 << 10;
  private static final Duration TIMEOUT = Patience.LIMIT;

  private final TestPki pki = new TestPki();
  private final Map<String, HttpClient> clients = new ConcurrentHashMap<>();
  private final SingleNode node;
  private final HttpApiServer plane;

  HttpFixture(
      SingleNode node,
      Path directory,
      List<ProtocolAdapter> adapters,
      int maxConnections,
      TimeSource time) {
    this(node, directory, adapters, maxConnections, time, MAX_BODY, /* allowTls12= */ false);
  }

  private HttpFixture(
      SingleNode node,
      Path directory,
      List<ProtocolAdapter> adapters,
      int maxConnections,
      TimeSource time,
      int maxBody,
      boolean allowTls12) {
    this.node = node;
    HttpSettings settings =
        new HttpSettings(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            TestPki.DOMAIN,
            pki.serverFiles(directory),
            allowTls12,
            maxBody,
            maxConnections,
            TIMEOUT,
            TIMEOUT,
            Duration.ofMinutes(30),
            new ProxyProtocol(source -> false));
    this.plane =
        new HttpApiServer(
            new HttpApiServer.Dependencies(
                settings,
                adapters,
                node.gateway(),
                CallObserver.NONE,
                TraceExporter.of(Map.of()).tracer(),
                time));
    plane.start();
  }

  /**
   * Serves a node with all protocol adapters, and closes it in the end.
   *
   * @param directory for certificates; {@code client-ca.pem} is the CA
   */
  public static HttpFixture of(SingleNode node, Path directory) {
    return of(node, directory, new LoginVerifier(node.logins()));
  }

  /** The same with other logins, such as those of an issuer. */
  public static HttpFixture of(SingleNode node, Path directory, LoginVerifier logins) {
    return new HttpFixture(
        node,
        directory,
        HttpApiFactory.all(logins, node::isReady, node::ancestors, DEFAULT_AWS_ACCOUNT_ID),
        256,
        new SystemTime());
  }

  /** The same with bodies as large as a node takes by default. */
  static HttpFixture withLargeBodies(SingleNode node, Path directory) {
    List<ProtocolAdapter> adapters =
        HttpApiFactory.all(
            new LoginVerifier(node.logins()),
            node::isReady,
            node::ancestors,
            DEFAULT_AWS_ACCOUNT_ID);
    return new HttpFixture(
        node,
        directory,
        adapters,
        256,
        new SystemTime(),
        PayloadLimits.DEFAULTS.maxBodyBytes(),
        /* allowTls12= */ false);
  }

  static HttpFixture withTls12(SingleNode node, Path directory) {
    List<ProtocolAdapter> adapters =
        HttpApiFactory.all(
            new LoginVerifier(node.logins()),
            node::isReady,
            node::ancestors,
            DEFAULT_AWS_ACCOUNT_ID);
    return new HttpFixture(
        node, directory, adapters, 256, new SystemTime(), MAX_BODY, /* allowTls12= */ true);
  }

  public SingleNode node() {
    return node;
  }

  public TestPki pki() {
    return pki;
  }

  HttpApiServer plane() {
    return plane;
  }

  /** Leaves the node running, for a fixture that shares it. */
  public void closePlane() {
    plane.close();
  }

  public int port() {
    return plane.port();
  }

  /** Begins a request to this path, which may have a query. */
  public HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port() + path))
        .timeout(TIMEOUT.multipliedBy(3));
  }

  /**
   * Sends a request.
   *
   * @param client the path in its certificate, such as {@code admin}; empty for no certificate
   */
  public HttpResponse<String> send(String client, HttpRequest.Builder request) {
    return clients
        .computeIfAbsent(client, name -> HttpClient.newBuilder().sslContext(tls(name)).build())
        .sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
        .join();
  }

  /** TLS as this client has it. */
  public SSLContext tls(String client) {
    return pki.tls(client.isEmpty() ? null : pki.client(client));
  }

  @Override
  public void close() {
    plane.close();
    node.close();
  }
}
