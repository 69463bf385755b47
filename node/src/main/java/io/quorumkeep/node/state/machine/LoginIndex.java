// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.credential.Credential;
import io.quorumkeep.node.domain.credential.CredentialEvent;
import io.quorumkeep.node.domain.credential.CredentialRules;
import io.quorumkeep.node.domain.credential.LoginLookup;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.node.domain.credential.TokenFilter;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All credentials and tokens, in memory. The thread that applies changes them, and any thread may
 * look one up.
 *
 * <p>A login is never refused for lack of room: another token gives way. That is one of the same
 * principal, or, if the cluster is full, of the principal who has the most, first among those
 * without a grant. So a client that logs in repeatedly harms only its own principal.
 */
final class LoginIndex implements LoginLookup {
  private static final int FREED_BY_AN_ENTRY = 64;
  private static final Comparator<LoginToken> BY_EXPIRY =
      Comparator.comparing(LoginToken::expiresAt).thenComparing(LoginToken::id);

  // These two have no order.
  private final Map<String, Credential> credentials = new ConcurrentHashMap<>();
  private final Map<String, LoginToken> tokens = new ConcurrentHashMap<>();

  private final NavigableSet<LoginToken> byExpiry = new TreeSet<>(BY_EXPIRY);
  private final Map<String, NavigableSet<LoginToken>> byPrincipal = new TreeMap<>();
  private final Set<String> changedCredentials = new LinkedHashSet<>();
  private final Set<String> changedTokens = new LinkedHashSet<>();

  LoginIndex(StateReader reader) {
    reader.credentials("", Integer.MAX_VALUE).forEach(each -> credentials.put(each.id(), each));
    reader.tokens().forEach(this::put);
    changedTokens.clear();
  }

  @Override
  public @Nullable Credential credential(String id) {
    return credentials.get(id);
  }

  @Override
  public @Nullable LoginToken token(String id) {
    return tokens.get(id);
  }

  /** A count does not depend on the order. */
  long credentialsIssuedBy(Principal issuer) {
    return credentials.values().stream()
        .filter(each -> each.current().issuer().equals(issuer))
        .count();
  }

  int credentialCount() {
    return credentials.size();
  }

  void evolve(CredentialEvent event) {
    credentials.compute(event.id(), (id, before) -> CredentialRules.evolve(before, event));
    changedCredentials.add(event.id());
  }

  /**
   * The tokens that must go to make room for a new one: those that have ended, or else one. A child
   * displaces only another child, and no ancestor; null if there is none.
   *
   * @param grants principals to whom these allow nothing give way first; null to treat all alike
   */
  @Nullable List<LoginToken> givingWay(LoginToken token, Instant now, @Nullable GrantSet grants) {
    NavigableSet<LoginToken> some = byPrincipal.get(token.principal().uri());
    if (some == null || some.size() < LoginToken.MAX_TOKENS_OF_ONE) {
      if (byExpiry.size() < LoginToken.MAX_TOKENS) {
        return List.of();
      }
      some = largestShare(grants);
    }
    List<LoginToken> ended = some.stream().filter(each -> !holds(each.login(), now)).toList();
    if (!ended.isEmpty() || token.parent().isEmpty()) {
      return ended.isEmpty() ? List.of(some.first()) : ended;
    }
    List<String> ancestors = lineage(token.parent());
    return some.stream()
        .filter(each -> !each.parent().isEmpty() && !ancestors.contains(each.id()))
        .findFirst()
        .map(List::of)
        .orElse(null);
  }

  /** The id of a token and those of its ancestors; empty if there is no such token. */
  List<String> lineage(String id) {
    List<String> ids = new ArrayList<>();
    for (LoginToken token = token(id); token != null; token = token(token.parent())) {
      ids.add(token.id());
    }
    return ids;
  }

  private NavigableSet<LoginToken> largestShare(@Nullable GrantSet grants) {
    Comparator<NavigableSet<LoginToken>> bySize = Comparator.comparingInt(Set::size);
    return byPrincipal.values().stream()
        .filter(own -> grants != null && !hasGrant(own.first(), grants))
        .max(bySize)
        .orElseGet(() -> byPrincipal.values().stream().max(bySize).orElseThrow());
  }

  private static boolean hasGrant(LoginToken token, GrantSet grants) {
    return grants.forAccount(token.source().account()).allowAnything(token.principal());
  }

  /** Other threads find the token at every moment of its renewal. */
  void put(LoginToken token) {
    LoginToken before = tokens.put(token.id(), token);
    if (before != null) {
      unlist(before);
    }
    byExpiry.add(token);
    byPrincipal
        .computeIfAbsent(token.principal().uri(), uri -> new TreeSet<>(BY_EXPIRY))
        .add(token);
    changedTokens.add(token.id());
  }

  void remove(LoginToken token) {
    tokens.remove(token.id());
    unlist(token);
    changedTokens.add(token.id());
  }

  /** The tokens that match, also those that have ended but are still stored. */
  List<LoginToken> matching(TokenFilter filter) {
    return byExpiry.stream().filter(filter::matches).toList();
  }

  void removeIf(Predicate<LoginToken> condition) {
    byExpiry.stream().filter(condition).toList().forEach(this::remove);
  }

  private void unlist(LoginToken token) {
    byExpiry.remove(token);
    byPrincipal.computeIfPresent(
        token.principal().uri(), (uri, own) -> own.remove(token) && own.isEmpty() ? null : own);
  }

  /** Forgets some tokens that have expired, and writes what the entry changed. */
  void write(KeyValueStore.Batch batch, Instant now) {
    for (int i = 0; i < FREED_BY_AN_ENTRY && isAnyExpired(now); i++) {
      remove(byExpiry.first());
    }
    for (String id : changedCredentials) {
      write(batch, RowKeys.credential(id), StorageCodec.CREDENTIAL, credentials.get(id));
    }
    for (String id : changedTokens) {
      write(batch, RowKeys.token(id), StorageCodec.TOKEN, tokens.get(id));
    }
    changedCredentials.clear();
    changedTokens.clear();
  }

  private static <T> void write(
      KeyValueStore.Batch batch, byte[] row, StorageCodec<T> form, @Nullable T value) {
    if (value == null) {
      batch.delete(Table.CLUSTER, row);
    } else {
      batch.put(Table.CLUSTER, row, form.encode(value));
    }
  }

  private boolean isAnyExpired(Instant now) {
    return !byExpiry.isEmpty() && !now.isBefore(byExpiry.first().expiresAt());
  }
}
