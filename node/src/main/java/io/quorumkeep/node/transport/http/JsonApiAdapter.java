// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonMessages;
import io.quorumkeep.http.OpenApi;
import io.quorumkeep.http.Routes;
import io.quorumkeep.node.api.auth.AuthenticationException;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.api.auth.CallerIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** All unary methods of the API as JSON, under the paths that the schema names. */
public final class JsonApiAdapter implements ProtocolAdapter {
  private static final String DESCRIPTION_PATH = "/openapi.json";
  private static final String BEARER = "Bearer ";
  private static final Pattern JSON_TYPE = Pattern.compile("(?i)application/json *(;.*)?");
  private static final Map<String, String> HEADERS =
      Map.of("Content-Type", "application/json", "X-Content-Type-Options", "nosniff");

  private final Routes routes = new Routes();
  private final Authenticator authentication;
  private @Nullable CompletableFuture<byte[]> description;

  public JsonApiAdapter(Authenticator authentication) {
    this.authentication = authentication;
  }

  @Override
  public String name() {
    return "json";
  }

  @Override
  public boolean takes(HttpCall call) {
    return true;
  }

  @Override
  public CompletableFuture<HttpApiResponse> answer(HttpCall call) {
    if (call.rawPath().equals(DESCRIPTION_PATH)) {
      if (!call.verb().equals("GET")) {
        throw HttpRefusal.wrongVerb("GET");
      }
      return description().thenApply(text -> new HttpApiResponse(200, HEADERS, text.clone()));
    }
    Routes.Match match = routes.find(call.verb(), call.rawPath());
    if (match.route().hasBody()) {
      requireJson(call);
    }
    return identity(call, authentication)
        .thenCompose(who ->
            call.ask(
                who,
                JsonMessages.read(match, call.query(), call.body()),
                (Message answer) -> new HttpApiResponse(200, HEADERS, JsonMessages.write(answer))));
  }

  @Override
  public HttpApiResponse refusal(HttpRefusal refusal) {
    return refusal(refusal, HEADERS, JsonMessages.write(refusal.status()));
  }

  static HttpApiResponse refusal(HttpRefusal refusal, Map<String, String> ofFormat, byte[] body) {
    Map<String, String> headers = new HashMap<>(ofFormat);
    headers.putAll(refusal.headers());
    if (refusal.httpCode() == 401) {
      headers.put("WWW-Authenticate", "Bearer");
    }
    return new HttpApiResponse(refusal.httpCode(), headers, body);
  }

  /** It is made when it is first asked for, on a thread that no connection waits for. */
  private synchronized CompletableFuture<byte[]> description() {
    if (description == null) {
      description = CompletableFuture.supplyAsync(() -> OpenApi.describe(routes));
    }
    return description;
  }

  /** Also without a body: no page can send this type unless the node agrees first. */
  private static void requireJson(HttpCall call) {
    if (!JSON_TYPE.matcher(call.header("Content-Type")).matches()) {
      String message = "send the header \"Content-Type: application/json\"";
      throw new HttpRefusal(
          415, HttpRefusal.status(Code.INVALID_ARGUMENT, "NOT_JSON", message, Map.of()));
    }
  }

  /** Who shows a token is evaluated by it alone, even if it has a certificate too. */
  static CompletableFuture<CallerIdentity> identity(HttpCall call, Authenticator authentication) {
    List<String> proofs = call.headers("Authorization");
    if (proofs.isEmpty()) {
      return CompletableFuture.completedFuture(call.certificate());
    }
    String proof = proofs.get(0);
    if (proofs.size() > 1 || !proof.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      throw new AuthenticationException("send one header \"Authorization: Bearer TOKEN\", or none");
    }
    String token = proof.substring(BEARER.length()).strip();
    // Every JWT has dots, and no token of the cluster has one.
    return token.contains(".")
        ? authentication.ofJwt(token, call.caller())
        : call.holderOf(token, authentication);
  }
}
