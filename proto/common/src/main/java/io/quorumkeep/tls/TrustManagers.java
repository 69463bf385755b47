// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Collection;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Builds trust managers from CA certificates. */
public final class TrustManagers {
  private TrustManagers() {}

  /** Trusts only these CAs, and not the default trust store of the JVM. */
  public static TrustManager[] of(Collection<? extends Certificate> caCertificates)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (Certificate ca : caCertificates) {
      store.setCertificateEntry("ca-" + store.size(), ca);
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }
}
