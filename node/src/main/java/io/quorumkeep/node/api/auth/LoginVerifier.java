// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorumkeep.node.crypto.LoginSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.credential.Credential;
import io.quorumkeep.node.domain.credential.CredentialSecret;
import io.quorumkeep.node.domain.credential.LoginLookup;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.node.keys.material.CredentialSecretDeriver;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Checks the secrets and tokens of callers against the state of this node. That only keeps
 * strangers out of the log: whether a login still holds is evaluated there, with each request.
 *
 * <p>This node may not have heard yet of a secret or a token that another one has just given out.
 * So it catches up before it refuses one, and then looks again.
 */
public final class LoginVerifier implements Authenticator {
  private static final String WRONG =
      "the credential or token is wrong, was revoked, or has expired";
  private static final Pattern CREDENTIAL_ID = Pattern.compile("[a-z0-9._-]{1,63}");
  private static final Pattern SECRET = Pattern.compile("[0-9a-f]{48}");

  private final Dependencies deps;
  private final Function<LoginToken, CompletableFuture<CallerIdentity>> ofIssuer;
  private final BiFunction<String, String, CompletableFuture<CallerIdentity>> issuers;

  /**
   * What a replica gives.
   *
   * @param known as of the last entry applied here
   * @param logTime of that entry
   * @param catchUp completes when all is applied that was committed before, and confirmed
   */
  public record Dependencies(
      Supplier<LoginLookup> known,
      Supplier<Instant> logTime,
      CredentialSecretDeriver secrets,
      Function<String, CompletableFuture<Void>> catchUp) {}

  /**
   * Checks for one node.
   *
   * @param issuers answers {@link #ofJwt}
   * @param ofIssuer confirms that the issuer of a token is still trusted
   */
  public LoginVerifier(
      Dependencies deps,
      BiFunction<String, String, CompletableFuture<CallerIdentity>> issuers,
      Function<LoginToken, CompletableFuture<CallerIdentity>> ofIssuer) {
    this.ofIssuer = ofIssuer;
    this.deps = deps;
    this.issuers = issuers;
  }

  /** For a node that trusts no issuer. */
  public LoginVerifier(Dependencies deps) {
    this(
        deps,
        (jwt, caller) -> refused("no issuer is configured"),
        token -> refused("no issuer is configured"));
  }

  @Override
  public CompletableFuture<CallerIdentity> ofSecret(String id, byte[] secret, String caller) {
    byte[] given = LoginSecrets.digest(secret);
    return ofSignature(id, own -> MessageDigest.isEqual(LoginSecrets.digest(own), given), caller);
  }

  @Override
  public CompletableFuture<CallerIdentity> ofSignature(
      String id, Predicate<byte[]> isMadeWith, String caller) {
    return CREDENTIAL_ID.matcher(id).matches()
        ? find(caughtUp -> holder(id, isMadeWith, caughtUp), caller)
        : refused("malformed credential ID");
  }

  /** A token is looked up by its digest, so the time that takes says nothing of any token. */
  @Override
  public CompletableFuture<CallerIdentity> ofToken(String token, String caller) {
    if (token.length() != LoginSecrets.LENGTH) {
      return refused("malformed token");
    }
    try (SecretBytes bytes = SecretBytes.takeOwnership(token.getBytes(US_ASCII))) {
      String id = LoginSecrets.tokenId(bytes.lend(LoginSecrets::digest));
      return find(caughtUp -> bearer(id), caller);
    }
  }

  @Override
  public CompletableFuture<CallerIdentity> ofJwt(String jwt, String caller) {
    return issuers.apply(jwt, caller);
  }

  private CompletableFuture<CallerIdentity> holder(
      String id, Predicate<byte[]> isMadeWith, boolean caughtUp) {
    Credential credential = deps.known().get().credential(id);
    if (credential == null) {
      // A caller may have sent its secret in place of the id.
      String name = SECRET.matcher(id).find() ? "the credential" : Login.CREDENTIALS + id;
      throw AuthenticationException.unproved(WRONG, name + " was revoked, or never existed");
    }
    for (CredentialSecret secret : credential.secrets()) {
      if (caughtUp) {
        deps.secrets().requireKey(secret);
      }
      if (Objects.equals(deps.secrets().lend(secret, isMadeWith::test), true)) {
        Login login = Login.ofCredential(id, secret.issuedIn());
        if (!holds(login)) {
          throw AuthenticationException.proved(
              login.credential(), "the credential has expired, or this secret was replaced");
        }
        return CompletableFuture.completedFuture(new CallerIdentity(credential.principal(), login));
      }
    }
    throw AuthenticationException.unproved(
        WRONG, Login.CREDENTIALS + id + ": the secret is wrong, or was revoked");
  }

  private CompletableFuture<CallerIdentity> bearer(String id) {
    LoginToken token = deps.known().get().token(id);
    if (token == null || !deps.logTime().get().isBefore(token.expiresAt())) {
      throw AuthenticationException.unproved(
          WRONG, "token " + id + " is wrong, was revoked, or has expired");
    }
    if (!holds(token.login())) {
      throw AuthenticationException.proved(
          "token " + id + " of " + token.source().credential(),
          "the credential"
              + (token.parent().isEmpty() ? "" : " or parent")
              + " of this token was revoked, or has expired");
    }
    return token.source().isOfIssuer()
        ? confirmedByIssuer(token)
        : CompletableFuture.completedFuture(new CallerIdentity(token.principal(), token.login()));
  }

  /**
   * Only the token that was obtained with the JWT records its signing key and rule. Its descendants
   * are valid as long as the issuer confirms that token.
   */
  private CompletableFuture<CallerIdentity> confirmedByIssuer(LoginToken token) {
    LoginToken first = token;
    while (!first.parent().isEmpty()) {
      first = deps.known().get().token(first.parent());
      if (first == null) {
        throw AuthenticationException.unproved(
            WRONG, "an ancestor of token " + token.id() + " was revoked");
      }
    }
    return ofIssuer
        .apply(first)
        .thenApply(holder ->
            new CallerIdentity(
                holder.principal(), Objects.requireNonNull(holder.login()).byToken(token.id())));
  }

  private boolean holds(Login login) {
    return deps.known().get().holds(login, deps.logTime().get());
  }

  /**
   * The search throws {@link AuthenticationException} if the state of this node refuses the proof.
   * It is told whether this node has caught up.
   */
  private CompletableFuture<CallerIdentity> find(
      Function<Boolean, CompletableFuture<CallerIdentity>> search, String caller) {
    try {
      return search.apply(false);
    } catch (AuthenticationException maybeLagging) {
      return deps.catchUp().apply(caller).thenCompose(done -> search.apply(true));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static CompletableFuture<CallerIdentity> refused(String logged) {
    return CompletableFuture.failedFuture(AuthenticationException.unproved(WRONG, logged));
  }
}
