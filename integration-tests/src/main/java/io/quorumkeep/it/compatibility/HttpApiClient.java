// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.tls.Pem;
import io.quorumkeep.tls.TrustManagers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Calls the HTTP plane of a node as clients of its three APIs do, without a certificate. */
final class HttpApiClient {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final DateTimeFormatter AWS_TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final URI node;
  private final Clock clock;
  private final HttpClient http;

  /** The APIs of the HTTP plane. */
  enum Api {
    JSON,
    VAULT,
    AWS
  }

  /**
   * A POST request.
   *
   * @param target the path below {@code /v1/}; for AWS, {@code REGION/ACTION}
   * @param login a token, or empty; for AWS, {@code ACCESS_KEY_ID:SECRET}
   */
  record Call(Api api, String target, String login, JsonNode body) {
    @Override
    public String toString() {
      return api + " " + target;
    }
  }

  /**
   * Makes a caller.
   *
   * @param clock the node's, because AWS signatures are valid for five minutes
   */
  HttpApiClient(String url, Path ca, Clock clock) {
    this.node = URI.create(url);
    this.clock = clock;
    this.http = HttpClient.newBuilder().sslContext(trusting(ca)).build();
  }

  private static SSLContext trusting(Path ca) {
    try {
      TrustManager[] trust = TrustManagers.of(Pem.certificates("CA", ca));
      SSLContext tls = SSLContext.getInstance("TLSv1.3");
      tls.init(null, trust, null);
      return tls;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("cannot trust " + ca, e);
    }
  }

  HttpResponse<String> send(Call call) {
    String body = call.body().toString();
    HttpRequest.Builder request =
        switch (call.api()) {
          case JSON ->
              at("/v1/" + call.target())
                  .header("Content-Type", "application/json")
                  .header("Authorization", "Bearer " + call.login());
          case VAULT ->
              call.login().isEmpty()
                  ? at("/v1/" + call.target())
                  : at("/v1/" + call.target()).header("X-Vault-Token", call.login());
          case AWS -> signed(call, body);
        };
    return http.sendAsync(
            request.POST(HttpRequest.BodyPublishers.ofString(body)).build(),
            HttpResponse.BodyHandlers.ofString())
        .join();
  }

  private HttpRequest.Builder at(String path) {
    return HttpRequest.newBuilder(node.resolve(path)).timeout(TIMEOUT);
  }

  /** Signature Version 4. */
  private HttpRequest.Builder signed(Call call, String body) {
    String[] regionAndAction = call.target().split("/", 2);
    String[] idAndSecret = call.login().split(":", 2);
    String time = AWS_TIME.format(clock.instant());
    String target = "TrentService." + regionAndAction[1];
    String headers = "host;x-amz-date;x-amz-target";
    String canonical =
        String.join(
            "\n",
            "POST\n/\n",
            "host:" + node.getAuthority(),
            "x-amz-date:" + time,
            "x-amz-target:" + target + "\n",
            headers,
            sha256(body));
    String scope = time.substring(0, 8) + "/" + regionAndAction[0] + "/kms/aws4_request";
    byte[] key = ("AWS4" + idAndSecret[1]).getBytes(UTF_8);
    for (String part : scope.split("/", -1)) {
      key = hmac(key, part);
    }
    byte[] signature =
        hmac(key, String.join("\n", "AWS4-HMAC-SHA256", time, scope, sha256(canonical)));
    return at("/")
        .header("X-Amz-Date", time)
        .header("X-Amz-Target", target)
        .header(
            "Authorization",
            String.join(
                ", ",
                "AWS4-HMAC-SHA256 Credential=" + idAndSecret[0] + "/" + scope,
                "SignedHeaders=" + headers,
                "Signature=" + HexFormat.of().formatHex(signature)));
  }

  private static String sha256(String text) {
    return HexFormat.of().formatHex(Hashing.sha256(text.getBytes(UTF_8)));
  }

  private static byte[] hmac(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac.doFinal(text.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK has no HMAC-SHA-256", e);
    }
  }
}
