// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.common.BoundedBody;
import io.quorumkeep.common.EnvironmentProxy;
import io.quorumkeep.tls.ClientTls;
import io.quorumkeep.tls.TlsIdentity;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** An HTTP client whose responses are bounded in time and length. It follows no redirects. */
public final class BoundedHttpClient {
  private final HttpClient client;
  private final Duration timeout;
  private final int maxBytes;
  private volatile List<X509Certificate> serverChain = List.of();

  /**
   * Makes a client.
   *
   * @param server what it is, for messages, such as "a witness"
   * @param ca PEM: the CA of its certificate; null for those that Java trusts
   */
  public BoundedHttpClient(String server, @Nullable Path ca, Duration timeout, int maxBytes) {
    this(
        HttpClient.newBuilder()
            .sslContext(tls(server, ca, null))
            .proxy(EnvironmentProxy.ofProcess()),
        timeout,
        maxBytes);
  }

  /** Makes a client with the TLS and proxy settings of {@code builder}. */
  public BoundedHttpClient(HttpClient.Builder builder, Duration timeout, int maxBytes) {
    this.timeout = timeout;
    this.maxBytes = maxBytes;
    this.client = builder.version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout).build();
  }

  /** Trusts {@code ca} or else the CAs of Java, and presents {@code identity} if there is one. */
  public static SSLContext tls(String server, @Nullable Path ca, @Nullable TlsIdentity identity) {
    try {
      // Only the default context presents the certificate of javax.net.ssl.keyStore.
      if (ca == null && identity == null && System.getProperty("javax.net.ssl.keyStore") != null) {
        return SSLContext.getDefault();
      }
      return ClientTls.reloading("the CA of " + server, ca, identity);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("cannot trust the CA of " + server + " in " + ca, e);
    }
  }

  /** As of the last response. Empty before that, and without TLS. */
  public List<X509Certificate> serverChain() {
    return serverChain;
  }

  private void noteServer(SSLSession session) {
    try {
      serverChain =
          Stream.of(session.getPeerCertificates()).map(X509Certificate.class::cast).toList();
    } catch (SSLPeerUnverifiedException anonymous) {
      serverChain = List.of();
    }
  }

  /** Sends a request whose response is text. */
  public CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
    return send(request, bytes -> new String(bytes, UTF_8));
  }

  /** Sends a request. Unlike the JDK's own timeout, this one also covers the response body. */
  public <T> CompletableFuture<HttpResponse<T>> send(
      HttpRequest.Builder request, Function<byte[], T> decoder) {
    CompletableFuture<HttpResponse<T>> call =
        client.sendAsync(
            request.build(),
            headers -> HttpResponse.BodySubscribers.mapping(new BoundedBody(maxBytes), decoder));
    return call.thenApply(
            response -> {
              response.sslSession().ifPresent(this::noteServer);
              return response;
            })
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((response, failure) -> call.cancel(/* mayInterruptIfRunning= */ true));
  }
}
