// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.common.EnvironmentProxy;
import io.quorumkeep.tls.ClientTls;
import io.quorumkeep.tls.Pem;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/** Sends requests to the provider. Unlike the SDK's own sender, it limits the response size. */
final class ProviderConnection {
  private static final int TIMEOUT_MILLIS = 15_000;
  private static final int MAX_BYTES = 256 << 10;

  private final Optional<SSLSocketFactory> tls;

  ProviderConnection(Optional<Path> ca) {
    tls = ca.map(ProviderConnection::trusting);
  }

  private static SSLSocketFactory trusting(Path ca) {
    try {
      return ClientTls.context(Pem.certificates("the provider's CA", ca), null).getSocketFactory();
    } catch (GeneralSecurityException | IOException e) {
      throw new UsageException("cannot use the provider's CA in " + ca, e);
    }
  }

  HTTPResponse send(HTTPRequest request) {
    request.setConnectTimeout(TIMEOUT_MILLIS);
    request.setReadTimeout(TIMEOUT_MILLIS);
    request.setFollowRedirects(false);
    request.setAccept("application/json");
    tls.ifPresent(request::setSSLSocketFactory);
    try {
      request.setProxy(EnvironmentProxy.ofProcess().select(request.getURI()).get(0));
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    }
    try {
      return receive(request.toHttpURLConnection());
    } catch (IOException e) {
      if (e.getCause() instanceof CertificateException) {
        throw new LoginException(
            "the certificate of "
                + request.getURL().getHost()
                + " is not trusted; for a private CA, set QUORUMKEEP_OIDC_CA: "
                + e.getMessage());
      }
      throw LoginException.unavailable(request.getURL() + " is unavailable: " + e, e);
    }
  }

  private static HTTPResponse receive(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    try (InputStream in =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      if (status >= 500 || status == 429) {
        throw LoginException.unavailable(
            connection.getURL() + " is unavailable: HTTP status " + status, null);
      }
      byte[] body = in == null ? new byte[0] : in.readNBytes(MAX_BYTES + 1);
      if (body.length > MAX_BYTES) {
        throw new LoginException(connection.getURL() + " sent more than " + MAX_BYTES + " bytes");
      }
      HTTPResponse response = new HTTPResponse(status);
      response.setHeader("Content-Type", connection.getContentType());
      response.setBody(new String(body, UTF_8));
      return response;
    }
  }
}
