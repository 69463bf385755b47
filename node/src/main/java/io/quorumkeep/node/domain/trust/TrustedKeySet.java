// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.trust;

import io.quorumkeep.node.domain.CertificateKeys;
import io.quorumkeep.node.domain.member.Membership;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys that the members trust. They differ while a key is replaced.
 *
 * @param members sorted by node
 * @param unused keys that a member had and none has now, and that are not retired; the newest first
 * @param shared keys that all members have had at one time
 * @param exposedEpoch the last epoch whose secret a retired key or certificate may have obtained
 */
public record TrustedKeySet(
    List<MemberTrust> members, List<TrustedKey> unused, List<TrustedKey> shared, int exposedEpoch) {
  public static final TrustedKeySet NONE = new TrustedKeySet(List.of(), List.of(), List.of(), 0);

  private static final int MAX_UNUSED = 256;

  public TrustedKeySet {
    members = members.stream().sorted(Comparator.comparing(MemberTrust::node)).toList();
    unused = List.copyOf(unused);
    shared = TrustedKey.sorted(shared.stream());
  }

  public List<TrustedKey> current() {
    return keysOf(members);
  }

  private static List<TrustedKey> keysOf(List<MemberTrust> reports) {
    return TrustedKey.sorted(reports.stream().flatMap(each -> each.keys().stream()));
  }

  public List<TrustedKey> known() {
    return TrustedKey.sorted(Stream.concat(current().stream(), unused.stream()));
  }

  public TrustKind kindOf(String fingerprint) {
    return known().stream()
        .filter(key -> key.fingerprint().equals(fingerprint))
        .map(TrustedKey::kind)
        .findFirst()
        .orElse(TrustKind.UNKNOWN);
  }

  public List<String> nodesWith(String fingerprint) {
    return members.stream()
        .filter(each -> each.keys().stream().anyMatch(key -> key.fingerprint().equals(fingerprint)))
        .map(MemberTrust::node)
        .toList();
  }

  /** The CAs in the members' files that have this one in their path. */
  List<String> issuedBy(String ca) {
    return members.stream()
        .flatMap(each -> each.intermediates().stream())
        .map(CertificateKeys::fingerprints)
        .filter(path -> path.indexOf(ca) > 0)
        .map(path -> path.get(0))
        .distinct()
        .toList();
  }

  /** Takes a report, and drops those of nodes that have left. */
  public TrustedKeySet with(MemberTrust report, Membership membership, Retirements retired) {
    List<String> nodes = TrustRules.nodesOf(membership);
    List<MemberTrust> next =
        Stream.concat(
                members.stream().filter(each -> !each.node().equals(report.node())),
                Stream.of(
                    members.stream()
                        .filter(each -> each.node().equals(report.node()))
                        .findFirst()
                        .map(report::withIssuersOf)
                        .orElse(report)))
            .filter(each -> nodes.contains(each.node()))
            .toList();
    List<TrustedKey> used = keysOf(next);
    List<TrustedKey> left =
        Stream.concat(current().stream(), unused.stream())
            .filter(key -> !used.contains(key) && !retired.has(key))
            .limit(MAX_UNUSED)
            .toList();
    return new TrustedKeySet(
        next,
        left,
        Stream.concat(used.stream(), left.stream())
            .filter(key -> shared.contains(key) || isOfAll(key, next, nodes))
            .toList(),
        exposedEpoch);
  }

  private static boolean isOfAll(TrustedKey key, List<MemberTrust> reports, List<String> nodes) {
    return reports.size() == nodes.size()
        && reports.stream().allMatch(each -> each.keys().contains(key));
  }

  /**
   * The unseal and recovery keys that all members had, and have all replaced. CAs are left to an
   * administrator, because a wrong file would otherwise lock everybody out for good.
   */
  public List<TrustedKey> replaced(Membership membership) {
    List<String> nodes = TrustRules.nodesOf(membership);
    return unused.stream()
        .filter(key -> key.kind().receivesSecrets() && shared.contains(key))
        .filter(key ->
            current().stream()
                .anyMatch(next -> next.kind() == key.kind() && isOfAll(next, members, nodes)))
        .toList();
  }

  /** {@code epoch} is the newest of which a secret may exist. */
  public TrustedKeySet after(Retirement retirement, int epoch) {
    return new TrustedKeySet(
        members,
        unused.stream().filter(key -> !key.fingerprint().equals(retirement.fingerprint())).toList(),
        shared,
        retirement.needsNewEpoch() ? epoch : exposedEpoch);
  }

  /** A restored cluster has other members, and its first configuration may be a makeshift. */
  public TrustedKeySet inherited() {
    return new TrustedKeySet(List.of(), known(), List.of(), exposedEpoch);
  }
}
