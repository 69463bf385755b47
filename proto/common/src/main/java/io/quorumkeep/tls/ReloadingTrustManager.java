// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Trusts the CAs that a file has at each handshake, or the last ones while it cannot be read. */
public final class ReloadingTrustManager extends X509ExtendedTrustManager {
  private static final Logger LOG = LoggerFactory.getLogger(ReloadingTrustManager.class);

  private final String what;
  private final Path file;
  private volatile X509ExtendedTrustManager last;

  /** {@code what} names the file in messages. */
  public ReloadingTrustManager(String what, Path file)
      throws GeneralSecurityException, IOException {
    this.what = what;
    this.file = file;
    this.last = read();
  }

  private X509ExtendedTrustManager read() throws GeneralSecurityException, IOException {
    return (X509ExtendedTrustManager) TrustManagers.of(Pem.certificates(what, file))[0];
  }

  private X509ExtendedTrustManager current() {
    try {
      last = read();
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      LOG.warn("keeping the previous CA certificates: {}", e.getMessage());
    }
    return last;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    current().checkServerTrusted(chain, authType);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    current().checkServerTrusted(chain, authType, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    current().checkServerTrusted(chain, authType, engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    current().checkClientTrusted(chain, authType);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    current().checkClientTrusted(chain, authType, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    current().checkClientTrusted(chain, authType, engine);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return last.getAcceptedIssuers();
  }
}
