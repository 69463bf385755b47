// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Builds the TLS context for HTTPS calls to other services, such as a KMS or an OIDC provider. */
public final class ClientTls {
  private ClientTls() {}

  /**
   * Returns a new context.
   *
   * @param authorities the only CAs to trust; if there are none, the JVM's trust store is used
   * @param identity the client certificate to present, if any
   */
  public static SSLContext context(
      List<X509Certificate> authorities, @Nullable TlsIdentity identity)
      throws GeneralSecurityException, IOException {
    return contextWith(authorities.isEmpty() ? null : TrustManagers.of(authorities), identity);
  }

  /** The same for a process that outlives its CAs. Without a file, it has the JVM's trust store. */
  public static SSLContext reloading(String what, @Nullable Path ca, @Nullable TlsIdentity identity)
      throws GeneralSecurityException, IOException {
    SSLContext context =
        contextWith(
            ca == null ? null : new TrustManager[] {new ReloadingTrustManager(what, ca)}, identity);
    // A resumed session would outlive the server's certificate, and the trust in its CA.
    context.getClientSessionContext().setSessionTimeout(1);
    return context;
  }

  private static SSLContext contextWith(
      TrustManager @Nullable [] trust, @Nullable TlsIdentity identity)
      throws GeneralSecurityException, IOException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(identity == null ? null : keyManagers(identity), trust, null);
    return context;
  }

  private static KeyManager[] keyManagers(TlsIdentity identity)
      throws GeneralSecurityException, IOException {
    char[] password = {};
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry(
        "client",
        identity.privateKey(),
        password,
        identity.chain().toArray(X509Certificate[]::new));
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, password);
    return factory.getKeyManagers();
  }
}
