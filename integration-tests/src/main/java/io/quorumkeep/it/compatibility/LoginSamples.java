// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static io.quorumkeep.it.compatibility.HttpApiClient.Api.AWS;
import static io.quorumkeep.it.compatibility.HttpApiClient.Api.VAULT;
import static io.quorumkeep.it.compatibility.RecordedHttpCalls.call;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.it.compatibility.HttpApiClient.Call;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.CredentialServiceGrpc;
import io.quorumkeep.v1.RevokeCredentialRequest;
import io.quorumkeep.v1.RotateCredentialRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

/** Makes credentials and tokens of every kind, and records which of them let a caller in. */
final class LoginSamples {
  private static final Duration LIFETIME = Duration.ofDays(30);
  private static final Duration KEYS_TIMEOUT = Duration.ofMinutes(2);

  private final QuorumkeepAdmin cluster;
  private final RecordedHttpCalls calls;

  LoginSamples(QuorumkeepAdmin cluster, RecordedHttpCalls calls) {
    this.cluster = cluster;
    this.calls = calls;
  }

  /** Creates a credential for the administrator, and returns {@code ID:SECRET}. */
  String credential(String id) {
    CreateCredentialRequest request =
        CreateCredentialRequest.newBuilder()
            .setCredentialId(id)
            .setPrincipal(LocalCluster.principal(LocalCluster.ADMIN))
            .build();
    return id + ":" + cluster.createCredential(request).getSecret().toStringUtf8();
  }

  /** Creates a token with the administrator's certificate. */
  String token() {
    return cluster
        .call(CredentialServiceGrpc.getCreateTokenMethod(), CreateTokenRequest.getDefaultInstance())
        .getSecret()
        .toStringUtf8();
  }

  /** Both secrets of a rotated credential and their tokens work. What was revoked does not. */
  void ofCredentials() throws IOException {
    String previous = credential("rotated");
    String tokenOfPrevious = logIn(appRole(previous));
    RotateCredentialRequest rotation =
        RotateCredentialRequest.newBuilder().setName("credentials/rotated").build();
    String current = "rotated:" + cluster.rotateCredential(rotation).getSecret().toStringUtf8();
    for (String login : new String[] {previous, current}) {
      calls.keep(appRole(login), "/auth/metadata");
      calls.keep(random(login));
    }
    keepToken(tokenOfPrevious);
    keepToken(logIn(appRole(current)));

    String revoked = credential("revoked");
    String tokenOfRevoked = logIn(appRole(revoked));
    cluster.revokeCredential(
        RevokeCredentialRequest.newBuilder().setName("credentials/revoked").build());
    calls.expectRefusal(appRole(revoked));
    calls.expectRefusal(random(revoked));
    calls.expectRefusal(self("lookup", tokenOfRevoked));
  }

  void ofCertificates() throws IOException {
    keepToken(token());
    String revoked = token();
    calls.send(self("revoke", revoked));
    calls.expectRefusal(self("lookup", revoked));
  }

  /**
   * Logs in with a JWT.
   *
   * @param keys the file in which the nodes look for the issuer's keys
   */
  void ofIssuer(Path keys, HttpApiClient caller) throws IOException, GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    KeyPair pair = generator.generateKeyPair();
    byte[] modulus = ((RSAPublicKey) pair.getPublic()).getModulus().toByteArray();
    String n = url(Arrays.copyOfRange(modulus, 1, modulus.length));
    Files.write(keys, json("{'keys':[{'kty':'RSA','kid':'1','e':'AQAB','n':'" + n + "'}]}"));
    long end = Instant.now().plus(LIFETIME).getEpochSecond();
    String signed =
        url(json("{'alg':'RS256','kid':'1'}"))
            + "."
            + url(json("{'sub':'job','aud':'quorumkeep','exp':" + end + "}"));
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initSign(pair.getPrivate());
    signature.update(signed.getBytes(UTF_8));
    Call login =
        call(VAULT, "auth/jwt/login", "", "{'jwt':'%s.%s'}", signed, url(signature.sign()));
    Await.until(
        "the node has the issuer's key",
        KEYS_TIMEOUT,
        () -> caller.send(login).statusCode() == 200);
    calls.keep(login, "/auth/metadata");
    keepToken(logIn(login));
  }

  private String logIn(Call login) throws IOException {
    return calls.send(login).requiredAt("/auth/client_token").asText();
  }

  private void keepToken(String token) throws IOException {
    calls.keep(self("lookup", token), "/data/accessor", "/data/display_name", "/data/meta");
    calls.keep(self("renew", token), "/auth/accessor");
  }

  private static Call self(String operation, String token) throws IOException {
    return call(VAULT, "auth/token/" + operation + "-self", token, "{}");
  }

  private static Call appRole(String login) throws IOException {
    String[] parts = login.split(":", 2);
    return call(
        VAULT, "auth/approle/login", "", "{'role_id':'%s','secret_id':'%s'}", parts[0], parts[1]);
  }

  private static Call random(String login) throws IOException {
    return call(AWS, "released/GenerateRandom", login, "{'NumberOfBytes':16}");
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  private static String url(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
