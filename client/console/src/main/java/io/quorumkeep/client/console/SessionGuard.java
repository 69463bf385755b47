// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.console;

import com.google.rpc.Code;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaders;
import io.quorumkeep.http.HttpRefusal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Keeps out all but the pages of this session. Other users of the machine can reach loopback, and
 * so can any web site that the browser shows.
 */
final class SessionGuard {
  private static final int SECRET_BYTES = 32;

  private final String secret;

  SessionGuard() {
    byte[] random = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(random);
    secret = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }

  String secret() {
    return secret;
  }

  /** A web site can point a name of its own at loopback, but the browser tells us that name. */
  void requireOwnSite(HttpHeaders headers, int port) {
    List<String> hosts = headers.getAll("Host");
    String own = ConsoleServer.HOST + ":" + port;
    if (!hosts.equals(List.of(own)) && !hosts.equals(List.of("localhost:" + port))) {
      throw refusal(421, "HOST_UNKNOWN", "the console is served only at http://" + own);
    }
    if (!headers.getAll("Origin").stream().allMatch(("http://" + hosts.get(0))::equals)) {
      throw refusal(403, "ORIGIN_FOREIGN", "the console accepts requests only from its own pages");
    }
  }

  void requireSecret(HttpHeaders headers) {
    if (!MessageDigest.isEqual(
        ("Bearer " + secret).getBytes(StandardCharsets.UTF_8),
        headers.get("Authorization", "").getBytes(StandardCharsets.UTF_8))) {
      throw refusal(
          403,
          "SESSION_UNKNOWN",
          "the session secret is missing or outdated; open the address that \"quorumkeep"
              + " console\" printed");
    }
  }

  private static HttpRefusal refusal(int httpCode, String reason, String message) {
    return new HttpRefusal(
        httpCode, HttpRefusal.status(Code.PERMISSION_DENIED, reason, message, Map.of()));
  }
}
