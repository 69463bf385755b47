// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpCall;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.CreateTokenResponse;
import io.quorumkeep.v1.GetTokenRequest;
import io.quorumkeep.v1.GetTokenResponse;
import io.quorumkeep.v1.RenewTokenRequest;
import io.quorumkeep.v1.RenewTokenResponse;
import io.quorumkeep.v1.RevokeTokenRequest;
import io.quorumkeep.v1.Token;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The paths below auth: logins, and what a token may do with itself. */
final class VaultAuthEndpoints {
  /**
   * Grants belong to the principal. Clients insist on a list of policies, and this one has none.
   */
  private static final List<String> POLICIES = List.of("default");

  private static final Set<String> OF_LOGIN = Set.of("role_id", "secret_id", "jwt", "role");

  private final Authenticator authentication;

  VaultAuthEndpoints(Authenticator authentication) {
    this.authentication = authentication;
  }

  /**
   * Who asks: the holder of the token, or without one the holder of the certificate. So a Vault
   * that unseals itself needs no token that may have ended while it was down.
   */
  CompletableFuture<CallerIdentity> caller(HttpCall call) {
    String token = token(call);
    return token.isEmpty()
        ? CompletableFuture.completedFuture(call.certificate())
        : call.holderOf(token, authentication);
  }

  private static String token(HttpCall call) {
    String token = call.header(VaultAdapter.TOKEN);
    String bearer = "Bearer ";
    String other = call.header("Authorization");
    return token.isEmpty() && other.startsWith(bearer) ? other.substring(bearer.length()) : token;
  }

  /** A method of login may have any path in Vault, so the body says which one is meant. */
  CompletableFuture<HttpApiResponse> logIn(HttpCall call) {
    JsonValue body = VaultParameters.of(call);
    VaultParameters.requireOnly(body, OF_LOGIN);
    return proved(call, body)
        .thenCompose(
            who ->
                call.ask(
                    who,
                    CreateTokenRequest.getDefaultInstance(),
                    (CreateTokenResponse made) ->
                        lease(made.getToken(), made.getSecret().toByteArray())));
  }

  private CompletableFuture<CallerIdentity> proved(HttpCall call, JsonValue body) {
    if (body.get("role_id").isPresent()) {
      String id = body.get("role_id").text();
      byte[] secret = body.get("secret_id").utf8();
      return authentication
          .ofSecret(id, secret, call.caller())
          .whenComplete((who, failure) -> Arrays.fill(secret, (byte) 0));
    }
    return body.get("jwt").isPresent()
        ? authentication.ofJwt(body.get("jwt").text(), call.caller())
        : CompletableFuture.completedFuture(call.certificate());
  }

  static CompletableFuture<HttpApiResponse> lookUp(HttpCall call, CallerIdentity who) {
    VaultParameters.requireOnly(VaultParameters.of(call), Set.of());
    return call.ask(
        who,
        GetTokenRequest.getDefaultInstance(),
        (GetTokenResponse found) ->
            VaultResponses.data(out -> describe(out.text("id", token(call)), found.getToken())));
  }

  private static void describe(JsonOutput out, Token token) {
    Instant end = Instant.ofEpochSecond(token.getExpireTime().getSeconds());
    out.text("accessor", token.getTokenId())
        .text("display_name", token.getPrincipal())
        .texts("meta", metadata(token))
        .texts("policies", POLICIES)
        .number("creation_time", token.getCreateTime().getSeconds())
        .number("creation_ttl", token.getLifetime().getSeconds())
        .text("issue_time", Instant.ofEpochSecond(token.getCreateTime().getSeconds()).toString())
        .text("expire_time", end.toString())
        .number("ttl", Math.max(0, end.getEpochSecond() - Instant.now().getEpochSecond()))
        .number("explicit_max_ttl", 0)
        .number("num_uses", 0)
        .flag("orphan", true)
        .flag("renewable", true)
        .text("type", "service");
  }

  static CompletableFuture<HttpApiResponse> renew(HttpCall call, CallerIdentity who) {
    JsonValue body = VaultParameters.of(call);
    VaultParameters.requireOnly(body, Set.of("increment"));
    RenewTokenRequest.Builder request = RenewTokenRequest.newBuilder();
    long increment = VaultParameters.seconds(body.get("increment"));
    if (increment != 0) {
      request.getLifetimeBuilder().setSeconds(increment);
    }
    return call.ask(
        who,
        request.build(),
        (RenewTokenResponse renewed) ->
            lease(renewed.getToken(), token(call).getBytes(StandardCharsets.UTF_8)));
  }

  static CompletableFuture<HttpApiResponse> revoke(HttpCall call, CallerIdentity who) {
    VaultParameters.requireOnly(VaultParameters.of(call), Set.of());
    return call.ask(
        who, RevokeTokenRequest.getDefaultInstance(), answer -> VaultResponses.noContent());
  }

  /** Overwrites the secret. */
  private static HttpApiResponse lease(Token token, byte[] secret) {
    long seconds = token.getExpireTime().getSeconds() - token.getRenewTime().getSeconds();
    try {
      return VaultResponses.envelope(
          200,
          "auth",
          out ->
              out.utf8("client_token", secret)
                  .text("accessor", token.getTokenId())
                  .texts("policies", POLICIES)
                  .texts("token_policies", POLICIES)
                  .texts("metadata", metadata(token))
                  .number("lease_duration", seconds)
                  .flag("renewable", true)
                  .flag("orphan", true)
                  .text("token_type", "service"),
          List.of());
    } finally {
      Arrays.fill(secret, (byte) 0);
    }
  }

  private static Map<String, String> metadata(Token token) {
    return new TreeMap<>(
        Map.of("principal", token.getPrincipal(), "credential", token.getCredential()));
  }
}
