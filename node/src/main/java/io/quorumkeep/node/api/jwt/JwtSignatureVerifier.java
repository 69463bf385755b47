// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.jwt;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jwt.SignedJWT;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.api.auth.AuthenticationException;
import io.quorumkeep.node.state.commit.PayloadBudget;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Checks the signatures of JWTs on one thread. Anybody can ask for a check, and it takes up to
 * milliseconds. So only some may wait, and a JWT that has passed one needs no other.
 */
final class JwtSignatureVerifier {
  static final String NOT_SIGNED = "this is not a JWT signed by a configured issuer";

  /** One caller gets half of what the others leave. */
  static final int MAX_WAITING = 256;

  private static final int MAX_REMEMBERED = 4_096;

  private final Executor thread;
  private final PayloadBudget room = new PayloadBudget(MAX_WAITING, Long.MAX_VALUE);

  /** The key that signed each JWT, by the JWT's digest; the one that was used last is last. */
  private final Map<String, JWK> passed = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

  JwtSignatureVerifier(Executor thread) {
    this.thread = thread;
  }

  /**
   * Whether the key has signed the JWT.
   *
   * @return fails with {@code OVERLOADED} if too many checks of this caller wait
   */
  CompletableFuture<Boolean> isSigned(SignedJWT token, JwtSigningKeys.Entry key, String caller) {
    String digest = digest(token);
    if (hasPassed(digest, key.key())) {
      return CompletableFuture.completedFuture(true);
    }
    return room.during(
        caller, () -> CompletableFuture.supplyAsync(() -> check(token, digest, key), thread));
  }

  private boolean check(SignedJWT token, String digest, JwtSigningKeys.Entry key) {
    try {
      boolean isSigned = hasPassed(digest, key.key()) || token.verify(key.verifier());
      if (isSigned) {
        remember(digest, key.key());
      }
      return isSigned;
    } catch (JOSEException e) {
      throw new AuthenticationException(NOT_SIGNED, e);
    }
  }

  private synchronized boolean hasPassed(String digest, JWK key) {
    return key.equals(passed.get(digest));
  }

  private synchronized void remember(String digest, JWK key) {
    passed.put(digest, key);
    if (passed.size() > MAX_REMEMBERED) {
      passed.remove(passed.keySet().iterator().next());
    }
  }

  private static String digest(SignedJWT token) {
    byte[] text = token.getParsedString().getBytes(UTF_8);
    return HexFormat.of().formatHex(Hashing.sha256(text));
  }
}
