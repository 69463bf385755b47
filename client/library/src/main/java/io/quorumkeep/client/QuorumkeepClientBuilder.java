// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import io.quorumkeep.client.internal.CallContext;
import io.quorumkeep.client.internal.ClusterConnection;
import io.quorumkeep.client.internal.NodeAddress;
import io.quorumkeep.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/** Builds a {@link QuorumkeepClient}. It needs nodes, an identity and a trusted CA. */
public final class QuorumkeepClientBuilder {
  private List<NodeAddress> nodes = List.of();
  private @Nullable Path certificate;
  private @Nullable Path privateKey;
  private @Nullable Path authorities;
  private CallContext context = CallContext.DEFAULT;
  private int maxAttempts = 16;
  private String site = System.getenv().getOrDefault("QUORUMKEEP_SITE_NAME", "");
  private Executor callbacks = ForkJoinPool.commonPool();

  QuorumkeepClientBuilder() {}

  /**
   * Where the nodes listen: {@code host:port}, separated by commas. Name all nodes. The certificate
   * of each node must contain the host that is written here.
   */
  public QuorumkeepClientBuilder nodes(String list) {
    nodes = NodeAddress.parseList(list);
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
    certificate = certificateFile;
    privateKey = privateKeyFile;
    return this;
  }

  /** PEM: the CAs that issue the certificates of the nodes. No others are trusted. */
  public QuorumkeepClientBuilder trust(Path caFile) {
    authorities = caFile;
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

  /** How often the client sends a request before it gives up. Default: 16; 1 means no retries. */
  public QuorumkeepClientBuilder maxAttempts(int attempts) {
    if (attempts < 1) {
      throw new IllegalArgumentException("at least one attempt is needed");
    }
    maxAttempts = attempts;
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
    if (certificate == null || privateKey == null) {
      throw new IllegalArgumentException(
          "an identity is missing: the nodes authenticate callers by client certificate");
    }
    if (authorities == null) {
      throw new IllegalArgumentException(
          "trust is missing: set the CA that issued the nodes' certificates");
    }
    TlsFiles files = new TlsFiles(certificate, privateKey, authorities);
    return QuorumkeepClient.over(
        ClusterConnection.open(nodes, files, maxAttempts, callbacks, site), context);
  }
}
