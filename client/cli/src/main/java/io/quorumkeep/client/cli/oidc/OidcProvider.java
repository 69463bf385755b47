// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenRevocationRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderConfigurationRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenClaimsVerifier;
import io.quorumkeep.client.cli.args.UsageException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The endpoints of a provider, as its discovery document lists them. */
final class OidcProvider {
  private static final int MAX_CLOCK_SKEW_SECONDS = 60;
  private static final long REFRESH_MARGIN_SECONDS = 90;

  private final OidcSettings settings;
  private final Clock clock;
  private final ProviderConnection connection;
  private final OIDCProviderMetadata metadata;

  /** Fetches the discovery document. */
  OidcProvider(OidcSettings settings, Clock clock) {
    this.settings = settings;
    this.clock = clock;
    this.connection = new ProviderConnection(settings.ca());
    this.metadata = discover(connection, new Issuer(settings.issuer()));
  }

  private static OIDCProviderMetadata discover(ProviderConnection connection, Issuer issuer) {
    HTTPRequest request = new OIDCProviderConfigurationRequest(issuer).toHTTPRequest();
    HTTPResponse response = connection.send(request);
    String problem;
    try {
      response.ensureStatusCode(HTTPResponse.SC_OK);
      OIDCProviderMetadata found = OIDCProviderMetadata.parse(response.getBody());
      if (found.getIssuer().equals(issuer)) {
        return found;
      }
      problem = "it is for the issuer " + found.getIssuer();
    } catch (ParseException e) {
      problem = e.getMessage();
    }
    throw new LoginException(
        "cannot use " + request.getURL() + ": " + problem + "; check QUORUMKEEP_OIDC_ISSUER");
  }

  OIDCProviderMetadata metadata() {
    return metadata;
  }

  ClientID clientId() {
    return new ClientID(settings.clientId());
  }

  /** By default only what the provider lists, because many reject a scope that they do not know. */
  Scope scope() {
    if (settings.scopes().isPresent()) {
      Scope given = Scope.parse(settings.scopes().get().replace(',', ' '));
      if (!given.contains("openid")) {
        throw new UsageException("QUORUMKEEP_OIDC_SCOPES must include openid");
      }
      return given;
    }
    Scope scope = new Scope("openid");
    Scope supported = metadata.getScopes();
    Stream.of("profile", "email", "groups", "offline_access")
        .filter(name -> supported != null && supported.contains(name))
        .forEach(scope::add);
    return scope;
  }

  static URI requireHttps(@Nullable URI endpoint, String name) {
    if (endpoint == null || !"https".equals(endpoint.getScheme())) {
      throw new LoginException("the provider has no " + name + " endpoint that uses HTTPS");
    }
    return endpoint;
  }

  /** Sends a request with the client secret, if there is one. */
  HTTPResponse send(HTTPRequest request) {
    if (settings.clientSecretFile().isPresent()) {
      Secret secret = readSecret(settings.clientSecretFile().get());
      List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
      if (methods != null && methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_POST)) {
        new ClientSecretPost(clientId(), secret).applyTo(request);
      } else {
        new ClientSecretBasic(clientId(), secret).applyTo(request);
      }
    }
    return connection.send(request);
  }

  private static Secret readSecret(Path file) {
    try {
      return new Secret(Files.readString(file).strip());
    } catch (IOException e) {
      throw new UsageException("cannot read the client secret in " + file, e);
    }
  }

  HTTPResponse requestTokens(AuthorizationGrant grant) {
    return requestTokens(grant, Map.of());
  }

  HTTPResponse requestTokens(AuthorizationGrant grant, Map<String, String> further) {
    URI endpoint = requireHttps(metadata.getTokenEndpointURI(), "token");
    TokenRequest.Builder request = new TokenRequest.Builder(endpoint, clientId(), grant);
    further.forEach(request::customParameter);
    return send(request.build().toHTTPRequest());
  }

  /**
   * Reads a response of the token endpoint. It came over TLS, so the signature is left to the nodes
   * (OpenID Connect Core, 3.1.3.7).
   */
  Tokens tokensOf(HTTPResponse response, @Nullable Nonce nonce) {
    if (!response.indicatesSuccess()) {
      throw refusal(ErrorObject.parse(response));
    }
    try {
      OIDCTokens tokens = OIDCTokenResponse.parse(response).getOIDCTokens();
      JWTClaimsSet claims =
          tokens.getIDToken() == null ? null : tokens.getIDToken().getJWTClaimsSet();
      if (claims == null) {
        throw new LoginException("the provider sent no ID token, or an encrypted one");
      }
      new IDTokenClaimsVerifier(metadata.getIssuer(), clientId(), nonce, MAX_CLOCK_SKEW_SECONDS)
          .verify(claims, null);
      Instant expiry = claims.getExpirationTime().toInstant();
      long secondsLeft = Math.max(0, Duration.between(clock.instant(), expiry).toSeconds());
      return new Tokens(
          claims.getSubject(),
          tokens.getIDTokenString(),
          tokens.getRefreshToken() == null ? "" : tokens.getRefreshToken().getValue(),
          expiry.minusSeconds(Math.min(REFRESH_MARGIN_SECONDS, secondsLeft / 2)),
          expiry);
    } catch (BadJWTException e) {
      throw new LoginException(
          "the ID token is invalid, or this machine's clock is wrong: " + e.getMessage());
    } catch (ParseException | java.text.ParseException e) {
      // The parser's message may quote a token.
      throw new LoginException("the provider's token response is malformed");
    }
  }

  /** Returns false if the provider has no revocation endpoint. */
  boolean revoke(String refreshToken) {
    if (metadata.getRevocationEndpointURI() == null) {
      return false;
    }
    URI endpoint = requireHttps(metadata.getRevocationEndpointURI(), "revocation");
    HTTPResponse response =
        send(
            new TokenRevocationRequest(endpoint, clientId(), new RefreshToken(refreshToken))
                .toHTTPRequest());
    if (!response.indicatesSuccess()) {
      throw refusal(ErrorObject.parse(response));
    }
    return true;
  }

  static LoginException refusal(ErrorObject error) {
    return new LoginException(
        "the provider refused: "
            + (error.getCode() == null
                ? "HTTP status " + error.getHTTPStatusCode()
                : error.getCode())
            + (error.getDescription() == null ? "" : " (" + error.getDescription() + ")")
            + (isAboutScopes(error)
                ? "; choose other scopes with QUORUMKEEP_OIDC_SCOPES, such as openid,email"
                : ""));
  }

  /** Keycloak says not_allowed to a user who lacks the role offline_access. */
  private static boolean isAboutScopes(ErrorObject error) {
    return "invalid_scope".equals(error.getCode()) || "not_allowed".equals(error.getCode());
  }
}
