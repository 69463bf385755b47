// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.trust;

import io.quorumkeep.node.domain.CertificateKeys;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All retired keys and revoked certificates at one log position. Immutable. */
public final class Retirements {
  private final SortedMap<String, Retirement> byId = new TreeMap<>();
  private final Set<String> principals = new TreeSet<>();
  private final boolean hasClientCa;

  /** Of two with one ID, the later counts. */
  public static Retirements of(List<Retirement> all) {
    return new Retirements(all);
  }

  private Retirements(List<Retirement> all) {
    for (Retirement each : all) {
      byId.put(each.id(), each);
      principals.add(each.principal());
    }
    hasClientCa = all.stream().anyMatch(each -> each.kind() == TrustKind.CLIENT_CA);
  }

  public List<Retirement> all() {
    return List.copyOf(byId.values());
  }

  public @Nullable Retirement find(String id) {
    return byId.get(id);
  }

  public boolean has(TrustedKey key) {
    return byId.containsKey(key.fingerprint());
  }

  public Retirements with(Retirement added) {
    return Retirements.of(Stream.concat(byId.values().stream(), Stream.of(added)).toList());
  }

  /** Whether a request goes back to a revoked certificate. A node's own requests have no source. */
  public boolean revokes(Origin origin) {
    Login login = origin.login();
    return login == null
        ? !origin.source().isEmpty() && revokes(origin.principal().uri(), null)
        : revokesLogin(origin.principal(), login);
  }

  public boolean revokesLogin(Principal principal, Login login) {
    return login.credential().isEmpty() && revokes(principal.uri(), login.certificate());
  }

  /**
   * Tokens from before feature level 17 name no certificate, and nor does a node that has yet to
   * apply that level. They count as revoked if they could be.
   */
  public boolean revokes(String principal, @Nullable CertificateKeys certificate) {
    if (certificate == null) {
      return hasClientCa || principals.contains(principal);
    }
    for (String fingerprint : certificate.fingerprints()) {
      if (byId.containsKey(fingerprint)) {
        return true;
      }
    }
    Retirement older = byId.get(principal);
    return older != null
        && certificate.issuedAt().isBefore(Objects.requireNonNull(older.issuedBefore()));
  }
}
