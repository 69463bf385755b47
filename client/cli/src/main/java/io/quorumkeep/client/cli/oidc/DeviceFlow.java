// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.oidc;

import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The device authorization flow (RFC 8628), for a machine without a browser. */
final class DeviceFlow {
  private static final long SLOW_DOWN_SECONDS = 5;
  private static final long MAX_SECONDS = 1_800;

  /** Waits between two polls. */
  interface Sleeper {
    void sleep(long seconds) throws InterruptedException;
  }

  private final OidcProvider provider;
  private final Sleeper sleeper;
  private final CodeVerifier verifier = new CodeVerifier();

  DeviceFlow(OidcProvider provider, Sleeper sleeper) {
    this.provider = provider;
    this.sleeper = sleeper;
  }

  Tokens run(Consumer<String> messages) throws InterruptedException {
    DeviceAuthorizationSuccessResponse device = authorize();
    messages.accept(
        "Open " + device.getVerificationURI() + " and enter the code " + device.getUserCode());
    long interval = Math.max(1, device.getInterval());
    long lifetime = Math.min(MAX_SECONDS, device.getLifetime());
    for (long waited = interval; waited <= lifetime; waited += interval) {
      sleeper.sleep(interval);
      try {
        HTTPResponse response =
            provider.requestTokens(
                new DeviceCodeGrant(device.getDeviceCode()),
                pkce("code_verifier", verifier.getValue()));
        String error = ErrorObject.parse(response).getCode();
        if ("slow_down".equals(error)) {
          interval += SLOW_DOWN_SECONDS;
        } else if (!"authorization_pending".equals(error)) {
          return provider.tokensOf(response, null);
        }
      } catch (LoginException e) {
        if (!e.isTemporary()) {
          throw e;
        }
        messages.accept(e.getMessage() + "; retrying");
        interval *= 2;
      }
    }
    throw new LoginException("the code has expired; run 'quorumkeep login --device' again");
  }

  private DeviceAuthorizationSuccessResponse authorize() {
    URI endpoint =
        OidcProvider.requireHttps(
            provider.metadata().getDeviceAuthorizationEndpointURI(), "device authorization");
    var request =
        new DeviceAuthorizationRequest.Builder(provider.clientId())
            .endpointURI(endpoint)
            .scope(provider.scope());
    pkce("code_challenge", CodeChallenge.compute(CodeChallengeMethod.S256, verifier).getValue())
        .forEach(request::customParameter);
    pkce("code_challenge_method", "S256").forEach(request::customParameter);
    HTTPResponse response = provider.send(request.build().toHTTPRequest());
    if (!response.indicatesSuccess()) {
      throw OidcProvider.refusal(ErrorObject.parse(response));
    }
    try {
      var body = response.getBodyAsJSONObject();
      // Google has kept this name from a draft of the RFC.
      body.putIfAbsent("verification_uri", body.get("verification_url"));
      return DeviceAuthorizationSuccessResponse.parse(body);
    } catch (ParseException e) {
      throw new LoginException("the provider's device authorization response is malformed");
    }
  }

  /** RFC 8628 has no PKCE, but Keycloak can demand it. Others must ignore unknown parameters. */
  private Map<String, String> pkce(String name, String value) {
    List<CodeChallengeMethod> methods = provider.metadata().getCodeChallengeMethods();
    return methods != null && methods.contains(CodeChallengeMethod.S256)
        ? Map.of(name, value)
        : Map.of();
  }
}
