// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.auth.AuthenticationException;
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
import java.util.function.Function;
import java.util.function.Supplier;

/** The paths below auth: logins, and tokens. */
final class VaultAuthEndpoints {
  /**
   * Grants belong to the principal. Clients insist on a list of policies, and this one has none.
   */
  private static final List<String> POLICIES = List.of("default");

  private static final Set<String> OF_LOGIN = Set.of("role_id", "secret_id", "jwt", "role");

  private static final Set<String> OF_CREATE =
      Set.of(
          "ttl",
          "lease",
          "explicit_max_ttl",
          "renewable",
          "display_name",
          "policies",
          "period",
          "no_parent",
          "type");
  private static final String OTHER = "token";

  /** Not "invalid token", which would be about the caller's own. */
  private static final String BAD_TOKEN = "bad token";

  static final String NO_ORPHANS =
      "a token always ends with its parent: log in for an independent one";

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

  /** The token that a call presents; empty if none. */
  static String token(HttpCall call) {
    String token = call.header(VaultAdapter.TOKEN);
    String bearer = "Bearer ";
    String other = call.header("Authorization");
    return token.isEmpty() && other.regionMatches(true, 0, bearer, 0, bearer.length())
        ? other.substring(bearer.length()).strip()
        : token;
  }

  /** A method of login may have any path in Vault, so the body says which one is meant. */
  CompletableFuture<HttpApiResponse> logIn(HttpCall call) {
    JsonValue body = VaultParameters.of(call);
    VaultParameters.requireOnly(body, OF_LOGIN);
    return proved(call, body)
        .thenCompose(who -> issue(call, who, CreateTokenRequest.getDefaultInstance()));
  }

  private static CompletableFuture<HttpApiResponse> issue(
      HttpCall call, CallerIdentity who, CreateTokenRequest request) {
    return call.ask(
        who,
        request,
        (CreateTokenResponse made) -> lease(made.getToken(), made.getSecret().toByteArray()));
  }

  /** A child of the caller's token. For a caller with only a certificate, this is a login. */
  static CompletableFuture<HttpApiResponse> create(HttpCall call, CallerIdentity who) {
    JsonValue body = VaultParameters.of(call);
    requireOnlyLimitsOfTime(body);
    CreateTokenRequest.Builder request =
        CreateTokenRequest.newBuilder()
            .setChild(!token(call).isEmpty())
            .setNotRenewable(!body.get("renewable").flag(true))
            .setDisplayName(body.get("display_name").text(""));
    long ttl = VaultParameters.seconds(body.get("ttl"));
    long lifetime = ttl == 0 ? VaultParameters.seconds(body.get("lease")) : ttl;
    if (lifetime != 0) {
      request.getLifetimeBuilder().setSeconds(lifetime);
    }
    long maxLifetime = VaultParameters.seconds(body.get("explicit_max_ttl"));
    if (maxLifetime != 0) {
      request.getMaxLifetimeBuilder().setSeconds(maxLifetime);
    }
    return issue(call, who, request.build());
  }

  private static void requireOnlyLimitsOfTime(JsonValue body) {
    VaultParameters.requireOnly(body, OF_CREATE);
    JsonValue policies = body.get("policies");
    if (policies.isPresent()
        && !policies.list().stream().map(JsonValue::text).allMatch(POLICIES::contains)) {
      throw policies.refusal(
          "cannot be enforced, because a token has all grants of its principal: for fewer, use"
              + " quorumkeep credential create with another principal");
    }
    if (body.get("no_parent").flag(false)) {
      throw HttpRefusal.invalid("no_parent", NO_ORPHANS);
    }
    if (VaultParameters.seconds(body.get("period")) != 0) {
      throw body.get("period")
          .refusal("is not supported: use ttl, which each renewal starts again");
    }
    var unused = VaultParameters.oneOf(body.get("type"), "service");
  }

  CompletableFuture<HttpApiResponse> lookUpOther(HttpCall call) {
    String token = otherToken(call, Set.of());
    return asHolder(
        call, token, holder -> lookUp(call, holder, token), VaultAuthEndpoints::badToken);
  }

  CompletableFuture<HttpApiResponse> renewOther(HttpCall call) {
    String token = otherToken(call, Set.of("increment"));
    return asHolder(
        call, token, holder -> renew(call, holder, token), VaultAuthEndpoints::badToken);
  }

  /** As in Vault, it is no error to revoke a token that has ended. */
  CompletableFuture<HttpApiResponse> revokeOther(HttpCall call) {
    return asHolder(
        call,
        otherToken(call, Set.of()),
        holder -> revoke(call, holder, ""),
        VaultResponses::noContent);
  }

  static CompletableFuture<HttpApiResponse> revokeByAccessor(HttpCall call, CallerIdentity who) {
    JsonValue body = VaultParameters.of(call);
    VaultParameters.requireOnly(body, Set.of("accessor"));
    if (body.get("accessor").text("").isEmpty()) {
      throw body.get("accessor").refusal("is required");
    }
    return revoke(call, who, body.get("accessor").text());
  }

  private static String otherToken(HttpCall call, Set<String> knownToo) {
    JsonValue body = VaultParameters.of(call);
    VaultParameters.requireOnly(body, Set.of(OTHER), knownToo);
    return body.get(OTHER).text();
  }

  /** Whoever knows a token could present it, so the request is made, and recorded, as its own. */
  private CompletableFuture<HttpApiResponse> asHolder(
      HttpCall call,
      String token,
      Function<CallerIdentity, CompletableFuture<HttpApiResponse>> action,
      Supplier<HttpApiResponse> ifEnded) {
    return call.holderOf(token, authentication)
        .thenCompose(action)
        .exceptionallyCompose(failure -> {
          if (CompletionExceptions.unwrap(failure) instanceof AuthenticationException refused) {
            // A token that is still stored may hold again, so it must not count as revoked.
            return CompletableFuture.completedFuture(
                refused.isProved()
                    ? VaultResponses.errors(403, List.of(BAD_TOKEN + ": " + refused.getMessage()))
                    : ifEnded.get());
          }
          return VaultResponses.reason(failure).equals("LOGIN_ENDED")
              ? CompletableFuture.completedFuture(badToken())
              : CompletableFuture.failedFuture(failure);
        });
  }

  private static HttpApiResponse badToken() {
    return VaultResponses.errors(403, List.of(BAD_TOKEN));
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
    return lookUp(call, who, token(call));
  }

  private static CompletableFuture<HttpApiResponse> lookUp(
      HttpCall call, CallerIdentity who, String token) {
    return call.ask(
        who,
        GetTokenRequest.getDefaultInstance(),
        (GetTokenResponse found) ->
            VaultResponses.data(out -> describe(out.text("id", token), found.getToken())));
  }

  private static void describe(JsonOutput out, Token token) {
    Instant end = Instant.ofEpochSecond(token.getExpireTime().getSeconds());
    out.text("accessor", token.getTokenId())
        .text(
            "display_name",
            token.getDisplayName().isEmpty() ? token.getPrincipal() : token.getDisplayName())
        .texts("meta", metadata(token))
        .texts("policies", POLICIES)
        .number("creation_time", token.getCreateTime().getSeconds())
        .number("creation_ttl", token.getLifetime().getSeconds())
        .text("issue_time", Instant.ofEpochSecond(token.getCreateTime().getSeconds()).toString())
        .text("expire_time", end.toString())
        .number("ttl", Math.max(0, end.getEpochSecond() - Instant.now().getEpochSecond()))
        .number("explicit_max_ttl", token.getMaxLifetime().getSeconds())
        .number("num_uses", 0)
        .flag("orphan", token.getParentTokenId().isEmpty())
        .flag("renewable", !token.getNotRenewable())
        .text("type", "service");
  }

  static CompletableFuture<HttpApiResponse> renew(HttpCall call, CallerIdentity who) {
    VaultParameters.requireOnly(VaultParameters.of(call), Set.of("increment"));
    return renew(call, who, token(call));
  }

  private static CompletableFuture<HttpApiResponse> renew(
      HttpCall call, CallerIdentity who, String token) {
    RenewTokenRequest.Builder request = RenewTokenRequest.newBuilder();
    long increment = VaultParameters.seconds(VaultParameters.of(call).get("increment"));
    if (increment != 0) {
      request.getLifetimeBuilder().setSeconds(increment);
    }
    return call.ask(
        who,
        request.build(),
        (RenewTokenResponse renewed) ->
            lease(renewed.getToken(), token.getBytes(StandardCharsets.UTF_8)));
  }

  static CompletableFuture<HttpApiResponse> revoke(HttpCall call, CallerIdentity who) {
    VaultParameters.requireOnly(VaultParameters.of(call), Set.of());
    return revoke(call, who, "");
  }

  private static CompletableFuture<HttpApiResponse> revoke(
      HttpCall call, CallerIdentity who, String id) {
    return call.ask(
        who,
        RevokeTokenRequest.newBuilder().setTokenId(id).build(),
        answer -> VaultResponses.noContent());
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
                  .flag("renewable", !token.getNotRenewable())
                  .flag("orphan", token.getParentTokenId().isEmpty())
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
