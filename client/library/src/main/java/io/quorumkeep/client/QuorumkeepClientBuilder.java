// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import io.quorumkeep.client.internal.CallContext;
import io.quorumkeep.client.internal.ClusterConnection;
import io.quorumkeep.client.internal.GrpcTransport;
import io.quorumkeep.client.internal.HttpTransport;
import io.quorumkeep.client.internal.Identity;
import io.quorumkeep.client.internal.MemberList;
import io.quorumkeep.client.internal.NodeAddress;
import io.quorumkeep.client.internal.TlsCredentials;
import io.quorumkeep.client.internal.Transport;
import io.quorumkeep.client.internal.Trust;
import io.quorumkeep.client.settings.ClientSettings;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link QuorumkeepClient}. It needs nodes, an identity and a trusted CA. A later identity
 * or trust replaces an earlier one.
 */
public final class QuorumkeepClientBuilder {
  private final List<CallInterceptor> interceptors = new ArrayList<>();
  private String nodes = "";
  private @Nullable Identity identity;
  private @Nullable Trust trust;
  private @Nullable SSLContext sslContext;
  private CallContext context = CallContext.DEFAULT;
  private OptionalInt maxAttempts = OptionalInt.empty();
  private @Nullable Boolean discovers;
  private boolean coalesces = true;
  private int maxDataKeys = 10_000;
  private String site = System.getenv().getOrDefault("QUORUMKEEP_SITE_NAME", "");
  private Executor callbacks = ForkJoinPool.commonPool();

  QuorumkeepClientBuilder() {}

  /**
   * Where the nodes listen: {@code host:port}, separated by commas. Name several nodes, or a host
   * that resolves to several. The certificate of each node must contain the host that is written
   * here.
   */
  public QuorumkeepClientBuilder nodes(String list) {
    var unused = NodeAddress.parseList(list, NodeAddress.DEFAULT_PORT);
    nodes = list;
    return this;
  }

  /**
   * Whether the client learns the other members from the {@link #nodes}, and also calls those that
   * it can reach. Default: true, unless the environment variable {@code
   * QUORUMKEEP_DISCOVER_MEMBERS} is {@code false}.
   */
  public QuorumkeepClientBuilder discoverMembers(boolean enabled) {
    discovers = enabled;
    return this;
  }

  /**
   * Who the caller is. When these files change, the client uses the new ones without a restart; the
   * same holds for {@link #trust}.
   *
   * @param certificateFile PEM: the certificate, followed by intermediate certificates if there are
   *     any
   * @param privateKeyFile PEM: the private key of the certificate, as PKCS #8, not encrypted
   */
  public QuorumkeepClientBuilder identity(Path certificateFile, Path privateKeyFile) {
    identity = new Identity.PemFiles(certificateFile, privateKeyFile);
    return this;
  }

  /** Who the caller is: a private key and its certificate chain in a loaded key store. */
  public QuorumkeepClientBuilder identity(KeyStore keyStore, char[] keyPassword) {
    identity = Identity.of(keyStore, keyPassword);
    return this;
  }

  /**
   * Who the caller is. The {@code X509ExtendedKeyManager} among these is asked for each new
   * connection. For a private key that cannot be exported, use {@link #sslContext}.
   */
  public QuorumkeepClientBuilder identity(KeyManager[] keyManagers) {
    identity = Identity.of(keyManagers);
    return this;
  }

  /**
   * Who the caller is: a JWT or a login token instead of a certificate. The client then uses the
   * HTTP plane, so {@link #nodes} must have those addresses.
   *
   * @param source is asked before each attempt, on several threads; it may block
   */
  public QuorumkeepClientBuilder token(Supplier<String> source) {
    identity = new Identity.Token(source);
    return this;
  }

  /**
   * As {@link #token}, from a file that may be replaced at any time, such as the projected token of
   * a Kubernetes service account.
   *
   * @throws IllegalArgumentException if the file has no token now
   */
  public QuorumkeepClientBuilder tokenFile(Path file) {
    identity = Identity.ofTokenFile(file);
    return this;
  }

  /** PEM: the CAs that issue the certificates of the nodes. No others are trusted. */
  public QuorumkeepClientBuilder trust(Path caFile) {
    trust = new Trust.PemFile(caFile);
    return this;
  }

  /** The CAs of the nodes, in a loaded trust store. */
  public QuorumkeepClientBuilder trust(KeyStore trustStore) {
    trust = Trust.of(trustStore);
    return this;
  }

  /** The {@code X509ExtendedTrustManager} among these verifies the nodes and their host names. */
  public QuorumkeepClientBuilder trust(TrustManager[] trustManagers) {
    trust = Trust.of(trustManagers);
    return this;
  }

  /**
   * Takes the place of both {@code identity} and {@code trust}. TLS then comes from the context's
   * provider, which may have no post-quantum key exchange.
   */
  public QuorumkeepClientBuilder sslContext(SSLContext initialized) {
    sslContext = initialized;
    return this;
  }

  /** Adds an interceptor. They start in the order in which they were added, and end in reverse. */
  public QuorumkeepClientBuilder interceptor(CallInterceptor interceptor) {
    interceptors.add(interceptor);
    return this;
  }

  /**
   * The data center or availability zone that the caller runs in. The client prefers ready nodes
   * with this {@code site.name}, and fails over to the others. Default: the environment variable
   * {@code QUORUMKEEP_SITE_NAME}. If empty, all nodes are used equally.
   */
  public QuorumkeepClientBuilder site(String name) {
    site = name;
    return this;
  }

  /** How long a retrieval may take, with all its attempts. Default: 2 seconds. */
  public QuorumkeepClientBuilder retrieveDeadline(Duration deadline) {
    context = context.withDeadlines(deadline, context.adminDeadline());
    return this;
  }

  /** How long any other call may take, with all its attempts. Default: 10 seconds. */
  public QuorumkeepClientBuilder adminDeadline(Duration deadline) {
    context = context.withDeadlines(context.retrieveDeadline(), deadline);
    return this;
  }

  /**
   * How often the client sends a request before it gives up. 1 means no retries. Default: 16, not
   * counting the attempts that are refused for lack of a leader.
   */
  public QuorumkeepClientBuilder maxAttempts(int attempts) {
    if (attempts < 1) {
      throw new IllegalArgumentException("at least one attempt is needed");
    }
    maxAttempts = OptionalInt.of(attempts);
    return this;
  }

  /**
   * Whether concurrent retrievals, creations and uses of secret keys share batch calls. Each keeps
   * its own audit record, deadline and outcome, and a lone call does not wait. Default: true.
   */
  public QuorumkeepClientBuilder coalesceCalls(boolean enabled) {
    coalesces = enabled;
    return this;
  }

  /** How many data keys all envelopes of the client cache together. Default: 10,000. */
  public QuorumkeepClientBuilder maxDataKeys(int keys) {
    if (keys < 1) {
      throw new IllegalArgumentException("the cache must have room for at least one data key");
    }
    maxDataKeys = keys;
    return this;
  }

  /**
   * Runs the code that waits for asynchronous results. Default: the common pool. The busiest
   * callers can avoid a change of threads with {@code Runnable::run}. Their code must then never
   * block, because it runs on the thread that reads from the network.
   */
  public QuorumkeepClientBuilder callbackExecutor(Executor executor) {
    callbacks = executor;
    return this;
  }

  /**
   * Makes the client. Reads the files now and connects with the first call.
   *
   * @throws IllegalArgumentException if something is missing, or a file cannot be used
   */
  public QuorumkeepClient build() {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("nodes are missing: set the addresses of the cluster");
    }
    return QuorumkeepClient.over(
        new ClusterConnection(transport(), maxAttempts, callbacks, interceptors, coalesces),
        context,
        maxDataKeys);
  }

  private Transport transport() {
    if (!(identity instanceof Identity.Token token)) {
      return new GrpcTransport(members(NodeAddress.DEFAULT_PORT), tls(), site);
    }
    if (!site.isEmpty()) {
      throw new IllegalArgumentException(
          "a client with a token cannot prefer a site: unset the site (QUORUMKEEP_SITE_NAME)");
    }
    return new HttpTransport(members(NodeAddress.DEFAULT_HTTP_PORT), tls(), token.source());
  }

  private MemberList members(int defaultPort) {
    return new MemberList(
        NodeAddress.parseList(nodes, defaultPort),
        discovers == null ? ClientSettings.ofEnvironment().discoversMembers() : discovers);
  }

  private TlsCredentials tls() {
    if (sslContext != null) {
      if (trust != null || (identity != null && !(identity instanceof Identity.Token))) {
        throw new IllegalArgumentException(
            "an SSLContext has its own identity and trust: set either it or them");
      }
      return new TlsCredentials(sslContext);
    }
    if (identity == null) {
      throw new IllegalArgumentException(
          "an identity is missing: set a client certificate or a token");
    }
    if (trust == null) {
      throw new IllegalArgumentException(
          "trust is missing: set the CA that issued the nodes' certificates");
    }
    return new TlsCredentials(identity, trust);
  }
}
