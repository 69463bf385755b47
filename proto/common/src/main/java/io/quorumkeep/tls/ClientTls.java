// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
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
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        identity == null ? null : keyManagers(identity),
        authorities.isEmpty() ? null : TrustManagers.of(authorities),
        null);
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
