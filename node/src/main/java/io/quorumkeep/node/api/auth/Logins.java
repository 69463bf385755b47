// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorumkeep.node.crypto.LoginSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.credential.Credential;
import io.quorumkeep.node.domain.credential.CredentialSecret;
import io.quorumkeep.node.domain.credential.KnownLogins;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.node.keys.material.CredentialSecrets;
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
 * strangers out of the log: whether a login still holds is judged there, with each request.
 *
 * <p>This node may not have heard yet of a secret or a token that another one has just given out.
 * So it catches up before it refuses one, and then looks again.
 */
public final class Logins implements Authentication {
  private static final String WRONG =
      "the credential or token is wrong, was revoked, or has expired";
  private static final Pattern CREDENTIAL_ID = Pattern.compile("[a-z0-9._-]{1,63}");
  private static final Pattern SECRET = Pattern.compile("[0-9a-f]{48}");

  private final Parts parts;
  private final Function<LoginToken, CompletableFuture<Identity>> ofIssuer;
  private final BiFunction<String, String, CompletableFuture<Identity>> issuers;

  /**
   * What a replica gives.
   *
   * @param known as of the last entry applied here
   * @param logTime of that entry
   * @param catchUp completes when all is applied that was committed before
   */
  public record Parts(
      Supplier<KnownLogins> known,
      Supplier<Instant> logTime,
      CredentialSecrets secrets,
      Function<String, CompletableFuture<Void>> catchUp) {}

  /**
   * Checks for one node.
   *
   * @param issuers answers {@link #ofJwt}
   * @param ofIssuer confirms that the issuer of a token is still trusted
   */
  public Logins(
      Parts parts,
      BiFunction<String, String, CompletableFuture<Identity>> issuers,
      Function<LoginToken, CompletableFuture<Identity>> ofIssuer) {
    this.ofIssuer = ofIssuer;
    this.parts = parts;
    this.issuers = issuers;
  }

  /** For a node that trusts no issuer. */
  public Logins(Parts parts) {
    this(
        parts,
        (jwt, caller) -> refused("no issuer is configured"),
        token -> refused("no issuer is configured"));
  }

  @Override
  public CompletableFuture<Identity> ofSecret(String id, byte[] secret, String caller) {
    byte[] given = LoginSecrets.digest(secret);
    return ofSignature(id, own -> MessageDigest.isEqual(LoginSecrets.digest(own), given), caller);
  }

  @Override
  public CompletableFuture<Identity> ofSignature(
      String id, Predicate<byte[]> isMadeWith, String caller) {
    return CREDENTIAL_ID.matcher(id).matches()
        ? find(() -> holder(id, isMadeWith), caller)
        : refused("malformed credential ID");
  }

  /** A token is looked up by its digest, so the time that takes says nothing of any token. */
  @Override
  public CompletableFuture<Identity> ofToken(String token, String caller) {
    if (token.length() != LoginSecrets.LENGTH) {
      return refused("malformed token");
    }
    try (SecretBytes bytes = SecretBytes.takeOwnership(token.getBytes(US_ASCII))) {
      String id = LoginSecrets.tokenId(bytes.lend(LoginSecrets::digest));
      return find(() -> bearer(id), caller);
    }
  }

  @Override
  public CompletableFuture<Identity> ofJwt(String jwt, String caller) {
    return issuers.apply(jwt, caller);
  }

  private CompletableFuture<Identity> holder(String id, Predicate<byte[]> isMadeWith) {
    Credential credential = parts.known().get().credential(id);
    if (credential == null) {
      // A caller may have sent its secret in place of the id.
      String name = SECRET.matcher(id).find() ? "the credential" : Login.CREDENTIALS + id;
      throw IdentityException.unproved(WRONG, name + " was revoked, or never existed");
    }
    for (CredentialSecret secret : credential.secrets()) {
      if (Objects.equals(parts.secrets().lend(secret, isMadeWith::test), true)) {
        Login login = Login.ofCredential(id, secret.issuedIn());
        if (!holds(login)) {
          throw IdentityException.proved(
              login.credential(), "the credential has expired, or this secret was replaced");
        }
        return CompletableFuture.completedFuture(new Identity(credential.principal(), login));
      }
    }
    throw IdentityException.unproved(
        WRONG, Login.CREDENTIALS + id + ": the secret is wrong, or was revoked");
  }

  private CompletableFuture<Identity> bearer(String id) {
    LoginToken token = parts.known().get().token(id);
    if (token == null || !parts.logTime().get().isBefore(token.expiresAt())) {
      throw IdentityException.unproved(
          WRONG, "token " + id + " is wrong, was revoked, or has expired");
    }
    if (!holds(token.login())) {
      throw IdentityException.proved(
          "token " + id + " of " + token.source().credential(),
          "the credential of this token was revoked, or has expired");
    }
    return token.source().isOfIssuer()
        ? ofIssuer.apply(token)
        : CompletableFuture.completedFuture(new Identity(token.principal(), token.login()));
  }

  private boolean holds(Login login) {
    return parts.known().get().holds(login, parts.logTime().get());
  }

  /** The search throws {@link IdentityException} if the state of this node refuses the proof. */
  private CompletableFuture<Identity> find(
      Supplier<CompletableFuture<Identity>> search, String caller) {
    try {
      return search.get();
    } catch (IdentityException maybeLagging) {
      return parts.catchUp().apply(caller).thenCompose(done -> search.get());
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static CompletableFuture<Identity> refused(String logged) {
    return CompletableFuture.failedFuture(IdentityException.unproved(WRONG, logged));
  }
}
