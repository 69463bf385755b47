// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.jwt;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.quorumkeep.node.runtime.config.IssuerSettings;
import io.quorumkeep.node.runtime.http.BoundedHttpClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Reads the public keys of an issuer: from a file, from an address, or by OIDC discovery. */
public final class JwksSource {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final int MAX_BYTES = 256 << 10;
  private static final int OK = 200;

  private final String issuer;
  private final IssuerSettings.JwksLocation place;
  private @Nullable BoundedHttpClient client;

  public JwksSource(IssuerSettings settings) {
    this.issuer = settings.issuer();
    this.place = settings.keys();
  }

  /**
   * Reads them now, and waits for that.
   *
   * @throws IOException with a message for the operator
   */
  public JwtSigningKeys read() throws IOException {
    Path file = place.file();
    String url = place.url();
    try {
      if (file != null) {
        return JwtSigningKeys.parse(text(file));
      }
      return JwtSigningKeys.parse(get(url == null ? discover() : URI.create(url)));
    } catch (ParseException | RuntimeException e) {
      // The library answers some JSON that has the wrong form with an unchecked exception.
      throw new IOException("its keys cannot be used: " + e.getMessage(), e);
    }
  }

  private URI discover() throws IOException, ParseException {
    URI page = URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
    Map<String, Object> document = JSONObjectUtils.parse(get(page));
    if (!issuer.equals(document.get("issuer"))) {
      throw new IOException(page + " names an issuer other than " + issuer);
    }
    URI keys = JSONObjectUtils.getURI(document, "jwks_uri");
    if (keys == null || !"https".equals(keys.getScheme())) {
      throw new IOException(page + " has no jwks_uri that begins with https://");
    }
    return keys;
  }

  private String get(URI page) throws IOException {
    HttpRequest.Builder request = HttpRequest.newBuilder(page);
    Path tokenFile = place.tokenFile();
    if (tokenFile != null) {
      String token = text(tokenFile).strip();
      // The HTTP client would include the token in its error message.
      if (!token.matches("[!-~]+")) {
        throw new IOException(tokenFile + " does not contain exactly one bearer token");
      }
      request.header("Authorization", "Bearer " + token);
    }
    if (client == null) {
      client = new BoundedHttpClient("an issuer", place.ca(), TIMEOUT, MAX_BYTES);
    }
    HttpResponse<String> answer;
    try {
      answer = client.send(request).join();
    } catch (CompletionException e) {
      String why =
          e.getCause() instanceof TimeoutException
              ? "timed out after " + TIMEOUT.toSeconds() + " s"
              : String.valueOf(e.getCause());
      throw new IOException("cannot read " + page + ": " + why, e);
    }
    if (answer.statusCode() != OK) {
      throw new IOException(page + " returned status " + answer.statusCode());
    }
    return answer.body();
  }

  private static String text(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new IOException("it is longer than " + MAX_BYTES + " bytes");
      }
      return new String(bytes, UTF_8);
    } catch (IOException e) {
      throw new IOException("cannot read " + file + ": " + e, e);
    }
  }
}
