// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.jwt;

import static io.quorumkeep.node.api.jwt.JwtSignatureVerifier.NOT_SIGNED;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.quorumkeep.node.api.auth.AuthenticationException;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.domain.Account;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.node.runtime.config.IssuerSettings;
import io.quorumkeep.node.runtime.config.JwtClaimRule;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.SystemTime;
import io.quorumkeep.node.runtime.time.ThreadScheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.tls.Fingerprint;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates a JWT of one of the configured issuers, and maps it to a principal.
 *
 * <p>Until its signature holds, every fault of a token gets the same words. After that, its holder
 * is told what is wrong with it.
 */
public final class JwtAuthenticator implements AutoCloseable {
  private static final int MAX_LENGTH = 16 << 10;

  /** Issuers sign other things too, such as notices that a user has logged out. */
  private static final Set<String> TYPES = Set.of("jwt", "jose", "at+jwt", "jwt-svid+jwt");

  /** What OpenID Connect allows. Any other subject is recorded by its fingerprint. */
  private static final Pattern PLAIN_SUBJECT = Pattern.compile("[ -~]{0,255}");

  /** The clock of an issuer may be so much ahead. */
  private static final Duration LEEWAY = Duration.ofMinutes(1);

  private record Issuer(
      IssuerSettings settings, JwksRefresher keys, Map<JwtClaimRule, String> rules) {
    String name() {
      return Login.ISSUERS + settings.name();
    }

    AuthenticationException notSigned(String why) {
      return AuthenticationException.unproved(NOT_SIGNED, "JWT for " + name() + ": " + why);
    }

    AuthenticationException refused(String why) {
      return AuthenticationException.proved("JWT of " + name(), why);
    }
  }

  private final List<Issuer> issuers = new ArrayList<>();
  private final List<ThreadScheduler> threads = new ArrayList<>();
  private final JwtSignatureVerifier signatures;
  private final TimeSource time;

  JwtAuthenticator(TimeSource time, Executor checking) {
    this.signatures = new JwtSignatureVerifier(checking);
    this.time = time;
  }

  /** Begins to read the keys of each issuer, on a separate thread, and does not wait for them. */
  public static JwtAuthenticator start(List<IssuerSettings> all) {
    return start(all, new SystemTime());
  }

  /** Does the same, and checks the dates of tokens against the given clock. */
  public static JwtAuthenticator start(List<IssuerSettings> all, TimeSource time) {
    ThreadScheduler checking = new ThreadScheduler("token-signatures");
    JwtAuthenticator jwtAuthenticator = new JwtAuthenticator(time, checking);
    jwtAuthenticator.threads.add(checking);
    for (IssuerSettings settings : all) {
      ThreadScheduler thread = new ThreadScheduler("issuer-" + settings.name());
      jwtAuthenticator.threads.add(thread);
      jwtAuthenticator.add(settings, thread);
    }
    return jwtAuthenticator;
  }

  void add(IssuerSettings settings, Scheduler thread) {
    JwksRefresher keys = new JwksRefresher(settings, thread, time);
    Map<JwtClaimRule, String> fingerprints = new HashMap<>();
    for (JwtClaimRule rule : settings.rules()) {
      List<String> parts =
          new ArrayList<>(List.of(settings.issuer(), settings.audience(), rule.principal()));
      rule.claims().forEach((claim, pattern) -> parts.addAll(List.of(claim, pattern)));
      parts.addAll(rule.lowercase());
      if (!settings.groups().claim().isEmpty()) {
        parts.add(settings.groups().claim());
        parts.addAll(settings.groups().filter());
      }
      fingerprints.put(
          rule, Fingerprint.of(String.join("\0", parts).getBytes(StandardCharsets.UTF_8)));
    }
    issuers.add(new Issuer(settings, keys, fingerprints));
    keys.start();
  }

  @Override
  public void close() {
    threads.forEach(ThreadScheduler::close);
  }

  /** How long ago the keys of each issuer were read, by its name. */
  public Map<String, Supplier<Duration>> agesOfKeys() {
    return issuers.stream()
        .collect(Collectors.toMap(each -> each.settings().name(), each -> each.keys()::age));
  }

  /**
   * Who holds this token. It does not block.
   *
   * @return fails with {@link AuthenticationException}, with 503 while the keys cannot be read, or
   *     with 429
   */
  public CompletableFuture<CallerIdentity> identify(String text, String caller) {
    if (text.length() > MAX_LENGTH) {
      return CompletableFuture.failedFuture(new AuthenticationException(NOT_SIGNED));
    }
    SignedJWT token;
    JWTClaimsSet claims;
    try {
      token = SignedJWT.parse(text);
      claims = token.getJWTClaimsSet();
    } catch (ParseException | RuntimeException e) {
      // Without the cause, whose message may quote the token. Some wrong JSON gives unchecked ones.
      return CompletableFuture.failedFuture(new AuthenticationException(NOT_SIGNED));
    }
    String iss = Objects.requireNonNullElse(claims.getIssuer(), "");
    List<Issuer> named =
        issuers.stream().filter(each -> each.settings().issuer().equals(iss)).toList();
    if (named.isEmpty()) {
      return CompletableFuture.failedFuture(
          AuthenticationException.unproved(NOT_SIGNED, "no configured issuer has the JWT's iss"));
    }
    List<Issuer> addressed =
        named.stream()
            .filter(each -> claims.getAudience().contains(each.settings().audience()))
            .toList();
    Issuer issuer = (addressed.isEmpty() ? named : addressed).get(0);
    JWSHeader header = token.getHeader();
    if (!JwtSigningKeys.ALGORITHMS.contains(header.getAlgorithm())
        || header.getCriticalParams() != null) {
      return CompletableFuture.failedFuture(issuer.notSigned("unsupported alg or crit"));
    }
    return issuer
        .keys()
        .find(keys -> keys.find(header))
        .thenApply(found -> found.orElseThrow(() -> issuer.notSigned("unknown signing key")))
        .thenCompose(key ->
            signatures
                .isSigned(token, key, caller)
                .thenApply(isSigned -> {
                  if (!isSigned) {
                    throw issuer.notSigned("wrong signature");
                  }
                  checkType(issuer, header.getType());
                  checkAudience(issuer, named, addressed);
                  return identity(issuer, claims, key);
                }));
  }

  /**
   * Who holds a token of this cluster that was got with a JWT. It fails as {@link #identify} does,
   * unless this node still trusts the issuer, the rule and the key behind that JWT.
   */
  public CompletableFuture<CallerIdentity> confirm(LoginToken token) {
    Login login = token.login();
    Issuer issuer =
        issuers.stream()
            .filter(each -> each.name().equals(login.credential()))
            .findFirst()
            .orElse(null);
    if (issuer == null) {
      return CompletableFuture.failedFuture(ended(token, "its issuer is no longer configured"));
    }
    if (!time.now().isBefore(token.createdAt().plus(issuer.settings().maxLifetime()))) {
      return CompletableFuture.failedFuture(
          ended(token, "it is older than its issuer's maxLifetime"));
    }
    boolean ofPeople = issuer.settings().people() && (login.ofPeople() || login.signer().isEmpty());
    CallerIdentity holder = new CallerIdentity(token.principal(), login.signedBy("", "", ofPeople));
    if (login.signer().isEmpty() && issuer.settings().groups().claim().isEmpty()) {
      // It was made before the log could hold the signer.
      return CompletableFuture.completedFuture(holder);
    }
    if (!issuer.rules().containsValue(login.rule())) {
      return CompletableFuture.failedFuture(
          ended(token, "its issuer's rule or audience has changed, or its group settings"));
    }
    return issuer
        .keys()
        .find(keys -> keys.withThumbprint(login.signer()))
        .thenApply(key ->
            key.map(found -> holder)
                .orElseThrow(() -> ended(token, "its issuer has withdrawn the signing key")));
  }

  private static AuthenticationException ended(LoginToken token, String why) {
    return AuthenticationException.proved(
        "token " + token.id() + " of " + token.source().credential(),
        "the token is no longer valid because " + why + "; log in again");
  }

  /** RFC 7515 lets a type have the prefix "application/". */
  private static void checkType(Issuer issuer, @Nullable JOSEObjectType type) {
    if (type != null
        && !TYPES.contains(
            type.getType().toLowerCase(Locale.ROOT).replaceFirst("^application/", ""))) {
      throw issuer.refused("the JWT's typ must be JWT, JOSE, at+jwt or jwt-svid+jwt");
    }
  }

  /** The order of the entries must not decide whether the caller counts as a person. */
  private static void checkAudience(Issuer issuer, List<Issuer> named, List<Issuer> addressed) {
    if (addressed.size() != 1) {
      throw issuer.refused(
          "the JWT must be issued for the audience "
              + named.stream()
                  .map(each -> each.settings().audience())
                  .collect(Collectors.joining(" or "))
              + (addressed.isEmpty() ? "" : ", and for only one of them"));
    }
  }

  private CallerIdentity identity(Issuer issuer, JWTClaimsSet claims, JwtSigningKeys.Entry key) {
    IssuerSettings settings = issuer.settings();
    Instant now = time.now();

    if (claims.getExpirationTime() == null) {
      throw issuer.refused("the JWT must have an expiration time (exp)");
    }
    Instant end = claims.getExpirationTime().toInstant();
    if (!now.isBefore(end)) {
      throw issuer.refused("the JWT has expired; get a new one from its issuer");
    }
    if (claims.getNotBeforeTime() != null
        && claims.getNotBeforeTime().toInstant().isAfter(now.plus(LEEWAY))) {
      throw issuer.refused("the JWT is not yet valid (nbf); check the clocks");
    }
    Instant latest = now.plus(settings.maxLifetime());
    Login login = Login.ofIssuer(settings.name(), end.isAfter(latest) ? latest : end);
    for (JwtClaimRule rule : settings.rules()) {
      Optional<String> uri = rule.principalOf(claims.getClaims());
      if (uri.isPresent()) {
        String ruleId = Objects.requireNonNull(issuer.rules().get(rule));
        return new CallerIdentity(
            principal(issuer, uri.get()),
            login
                .signedBy(key.thumbprint(), ruleId, settings.people())
                .with(account(issuer, claims)));
      }
    }
    List<String> closest =
        settings.rules().stream()
            .map(rule -> rule.mismatches(claims.getClaims()))
            .min(Comparator.comparingInt(List::size))
            .orElseThrow();
    throw issuer.refused(
        "no rule of the issuer "
            + settings.name()
            + " matches the JWT's claims: "
            + String.join(", ", closest));
  }

  private static Account account(Issuer issuer, JWTClaimsSet claims) {
    IssuerSettings settings = issuer.settings();
    String subject = settings.people() ? Objects.requireNonNullElse(claims.getSubject(), "") : "";
    if (!PLAIN_SUBJECT.matcher(subject).matches()) {
      subject = Fingerprint.of(subject.getBytes(StandardCharsets.UTF_8));
    }
    try {
      return Account.of(settings.name(), subject, settings.groups().groupsOf(claims.getClaims()));
    } catch (IllegalArgumentException e) {
      throw issuer.refused(
          "the JWT's groups cannot be used: "
              + e.getMessage()
              + "; check groupsClaim and groups of the issuer "
              + settings.name());
    }
  }

  private static Principal principal(Issuer issuer, String uri) {
    try {
      return new Principal(uri);
    } catch (IllegalArgumentException e) {
      throw issuer.refused("the JWT's claims do not map to a principal: " + e.getMessage());
    }
  }
}
