// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslContextOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslSessionContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.tls.KeyExchange;
import io.quorumkeep.tls.Pem;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import io.quorumkeep.tls.TlsRenewal;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client's certificate and the CAs it trusts: TLS 1.3, nothing older. Files that change are
 * used for the connections made from then on.
 */
public final class TlsCredentials implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TlsCredentials.class);
  private static final String TLS_1_3 = "TLSv1.3";
  private static final long POLL_SECONDS = 2;

  private final List<Runnable> watchers = new ArrayList<>();
  private volatile Runnable onRenewal = () -> {};
  private @Nullable SSLContext given;
  private @Nullable KeyManager keys;
  private @Nullable TrustManager verifier;

  /** Touched only by the thread that watches a CA file. */
  private String lastProblem = "";

  public TlsCredentials(SSLContext given) {
    try {
      var unused = given.createSSLEngine();
    } catch (IllegalStateException e) {
      throw new IllegalArgumentException("the SSLContext is not initialized", e);
    }
    this.given = given;
  }

  /** Throws {@link IllegalArgumentException} that says which file is wrong, and how. */
  public TlsCredentials(Identity identity, Trust trust) {
    if (trust instanceof Trust.Managed managed) {
      verifier = managed.verifier();
    }
    if (identity instanceof Identity.Managed managed) {
      keys = managed.keys();
    }
    Path caFile = trust instanceof Trust.PemFile pem ? pem.authorities() : null;
    if (identity instanceof Identity.PemFiles pem) {
      watch(pem, caFile);
    } else if (caFile != null) {
      watch(caFile);
    }
  }

  /** The files are renewed together, because a new CA often comes with a new certificate. */
  private void watch(Identity.PemFiles pem, @Nullable Path caFile) {
    // Without a CA file, the certificate file takes its place, and nothing in it is trusted.
    TlsFiles files =
        new TlsFiles(
            pem.certificate(), pem.privateKey(), caFile == null ? pem.certificate() : caFile);
    TlsRenewal renewal = new TlsRenewal("client", files);
    Consumer<List<X509Certificate>> authorities = caFile == null ? ignored -> {} : renewableTrust();
    AdvancedTlsX509KeyManager renewable = new AdvancedTlsX509KeyManager();
    Consumer<TlsIdentity> use =
        renewed -> {
          authorities.accept(renewed.authorities());
          renewable.updateIdentityCredentials(
              renewed.chain().toArray(new X509Certificate[0]), renewed.privateKey());
        };
    keys = renewable;
    use.accept(renewal.current());
    renewal.start(
        use.andThen(renewed -> {
          if (!renewed.chain().equals(renewal.current().chain())) {
            onRenewal.run();
          }
        }));
    watchers.add(renewal::close);
  }

  private void watch(Path caFile) {
    Consumer<List<X509Certificate>> authorities = renewableTrust();
    Runnable load = () -> authorities.accept(Pem.certificates("CA", caFile));
    load.run();
    ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("tls-renewal"));
    var unused =
        thread.scheduleWithFixedDelay(
            () -> reload(load), POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    watchers.add(thread::shutdownNow);
  }

  private void reload(Runnable load) {
    try {
      load.run();
      lastProblem = "";
    } catch (IllegalArgumentException e) {
      String problem = String.valueOf(e.getMessage());
      if (!problem.equals(lastProblem)) {
        LOG.warn("client: keeping the previous CA certificates: {}", problem);
      }
      lastProblem = problem;
    }
  }

  /** Installs a trust manager, and returns what replaces its CAs. */
  private Consumer<List<X509Certificate>> renewableTrust() {
    AdvancedTlsX509TrustManager renewable;
    try {
      renewable = AdvancedTlsX509TrustManager.newBuilder().build();
    } catch (CertificateException e) {
      throw unusable(e);
    }
    verifier = renewable;
    return authorities -> {
      try {
        renewable.updateTrustCredentials(authorities.toArray(new X509Certificate[0]));
      } catch (IOException | GeneralSecurityException e) {
        throw unusable(e);
      }
    };
  }

  /** Runs after new connections have begun to show another certificate. */
  void onRenewal(Runnable listener) {
    onRenewal = listener;
  }

  SslContext forGrpc() {
    if (given != null) {
      ApplicationProtocolConfig http2 =
          new ApplicationProtocolConfig(
              ApplicationProtocolConfig.Protocol.ALPN,
              ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
              ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
              "h2");
      return new JdkSslContext(
          given,
          /* isClient= */ true,
          /* ciphers= */ null,
          IdentityCipherSuiteFilter.INSTANCE,
          http2,
          ClientAuth.NONE,
          new String[] {TLS_1_3},
          /* startTls= */ false);
    }
    try {
      SslContext context =
          GrpcSslContexts.forClient()
              .keyManager(keys)
              .trustManager(verifier)
              .protocols(TLS_1_3)
              .option(OpenSslContextOption.GROUPS, KeyExchange.offered())
              .build();
      // A resumed session would show the certificate with which it began.
      if (context.sessionContext() instanceof OpenSslSessionContext sessions) {
        sessions.setSessionCacheEnabled(false);
      } else {
        context.sessionContext().setSessionTimeout(1);
      }
      return context;
    } catch (SSLException e) {
      throw unusable(e);
    }
  }

  SSLContext forHttp() {
    if (given != null) {
      return given;
    }
    try {
      SSLContext context = SSLContext.getInstance(TLS_1_3);
      context.init(null, new TrustManager[] {verifier}, null);
      // A resumed session would outlive the trust in its CA.
      context.getClientSessionContext().setSessionTimeout(1);
      return context;
    } catch (GeneralSecurityException e) {
      throw unusable(e);
    }
  }

  private static IllegalArgumentException unusable(Exception cause) {
    return new IllegalArgumentException(
        "TLS cannot use the certificates: " + cause.getMessage(), cause);
  }

  @Override
  public void close() {
    watchers.forEach(Runnable::run);
  }
}
