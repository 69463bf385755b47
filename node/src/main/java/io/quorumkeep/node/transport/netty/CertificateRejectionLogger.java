// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why a client certificate is refused. TLS gives the client only an alert. */
final class CertificateRejectionLogger extends X509ExtendedTrustManager {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateRejectionLogger.class);
  private static final int MAX_TEXT = 200;

  private final X509ExtendedTrustManager trust;

  CertificateRejectionLogger(X509ExtendedTrustManager trust) {
    this.trust = trust;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    try {
      trust.checkClientTrusted(chain, type);
    } catch (CertificateException e) {
      throw logged(chain[0], e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    trust.checkServerTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    try {
      trust.checkClientTrusted(chain, type, socket);
    } catch (CertificateException e) {
      throw logged(chain[0], e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    trust.checkServerTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    try {
      trust.checkClientTrusted(chain, type, engine);
    } catch (CertificateException e) {
      throw logged(chain[0], e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    trust.checkServerTrusted(chain, type, engine);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return trust.getAcceptedIssuers();
  }

  private static CertificateException logged(X509Certificate leaf, CertificateException failure) {
    LOG.warn(
        "login with a client certificate failed: subject {}, issuer {}, valid until {}: {}",
        printable(leaf.getSubjectX500Principal()),
        printable(leaf.getIssuerX500Principal()),
        leaf.getNotAfter().toInstant(),
        printable(failure));
    return failure;
  }

  /** A stranger chooses these texts. */
  private static String printable(Object value) {
    String text = value.toString();
    return text.substring(0, Math.min(text.length(), MAX_TEXT)).replaceAll("[^ -~]", "?");
  }
}
