// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import io.grpc.util.AdvancedTlsX509KeyManager;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** Connects to the peer plane of a node with a certificate, to see whether it is let in. */
final class PeerTlsProbe {
  private static final int TIMEOUT_MILLIS = 10_000;

  private PeerTlsProbe() {}

  /**
   * @param certificate its key is beside it, with {@code .key} for {@code .pem}
   * @param authority of the node
   */
  static boolean isLetIn(int port, Path certificate, Path authority)
      throws IOException, GeneralSecurityException {
    Path key =
        certificate.resolveSibling(certificate.getFileName().toString().replace(".pem", ".key"));
    TlsIdentity identity = new TlsFiles(certificate, key, authority).read();
    try (SSLSocket socket =
        (SSLSocket)
            context(identity)
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), port)) {
      SSLParameters http2 = socket.getSSLParameters();
      http2.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(http2);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      // In TLS 1.3 the client is done first. Only then does it hear what the node thinks of it:
      // the settings of HTTP/2, or an alert.
      return socket.getInputStream().read() >= 0;
    } catch (SSLException e) {
      return false;
    }
  }

  private static SSLContext context(TlsIdentity identity)
      throws IOException, GeneralSecurityException {
    // Unlike that of the JDK, it shows its certificate whatever CAs the node names.
    AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
    keys.updateIdentityCredentials(
        identity.chain().toArray(new X509Certificate[0]), identity.privateKey());
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    store.setCertificateEntry("authority", identity.authorities().get(0));
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(new KeyManager[] {keys}, trust.getTrustManagers(), null);
    return context;
  }
}
