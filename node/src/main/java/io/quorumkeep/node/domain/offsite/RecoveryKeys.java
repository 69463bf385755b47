// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The recovery keys that the members are configured with. They differ during a rolling restart, so
 * a key counts as added when all members have it, and as removed when none has.
 *
 * @param members sorted by node; a node that never had a key is left out
 * @param exposed every key that a member has had in the current epoch. A backup may hold the
 *     epoch's secret for it
 * @param exposedCertificates the same with their public keys, as far as members have reported those
 * @param reused names that another public key has taken over, the newest first
 */
public record RecoveryKeys(
    List<OfMember> members,
    List<String> exposed,
    List<Certificate> exposedCertificates,
    List<ReusedName> reused) {
  /** The most keys of one node, or of one archive. */
  public static final int MAX = 32;

  public static final RecoveryKeys NONE =
      new RecoveryKeys(List.of(), List.of(), List.of(), List.of());

  /**
   * Backups name a key by the issuer and serial number of its certificate. A renewal gives one key
   * a second name, and a repeated {@code openssl} command gives one name to a second key.
   */
  public record Certificate(String name, String fingerprint) {}

  /** What was encrypted for this name before that time may need the former key. */
  public record ReusedName(String name, Instant at) {}

  /** The keys in the configuration of one node. */
  public record OfMember(String node, List<String> keys, List<Certificate> certificates) {
    public OfMember {
      keys = sorted(keys.stream());
      certificates = List.copyOf(certificates);
    }

    public OfMember(String node, List<String> keys) {
      this(node, keys, List.of());
    }
  }

  public RecoveryKeys {
    members = members.stream().sorted(Comparator.comparing(OfMember::node)).toList();
    exposed = sorted(exposed.stream());
    exposedCertificates = exposedCertificates.stream().distinct().toList();
    reused = reused.stream().limit(MAX).toList();
  }

  private static List<String> sorted(Stream<String> keys) {
    return keys.distinct().sorted().toList();
  }

  /** Whether a report would tell nothing new. */
  public boolean knows(OfMember report) {
    return members.contains(report)
        || (report.keys().isEmpty() && without(report.node()).equals(this));
  }

  public RecoveryKeys with(OfMember report) {
    return new RecoveryKeys(
        Stream.concat(without(report.node()).members.stream(), Stream.of(report)).toList(),
        Stream.concat(exposed.stream(), report.keys().stream()).toList(),
        Stream.concat(exposedCertificates.stream(), report.certificates().stream()).toList(),
        reused);
  }

  public RecoveryKeys without(String node) {
    return new RecoveryKeys(
        members.stream().filter(member -> !member.node().equals(node)).toList(),
        exposed,
        exposedCertificates,
        reused);
  }

  /** No backup holds the secret of an epoch that has just begun. */
  public RecoveryKeys inNewEpoch() {
    return new RecoveryKeys(members, ofAnyMember(), certificates(), reused);
  }

  /** A successor has other members, but the same escrow copies and drills. */
  RecoveryKeys inherited() {
    return new RecoveryKeys(List.of(), List.of(), List.of(), reused);
  }

  private List<Certificate> certificates() {
    return members.stream().flatMap(member -> member.certificates().stream()).toList();
  }

  private boolean isConfigured(Certificate certificate) {
    return certificates().stream()
        .anyMatch(each -> each.fingerprint().equals(certificate.fingerprint()));
  }

  /** The names that still are on a member, although one of their keys is not. */
  private List<String> ambiguous() {
    return removed().stream().filter(ofAnyMember()::contains).toList();
  }

  /** Notes the names that have passed to another key since {@code before}. */
  RecoveryKeys notingReuse(RecoveryKeys before, Instant now) {
    Stream<ReusedName> added =
        ambiguous().stream()
            .filter(name ->
                !before.ambiguous().contains(name)
                    || before.certificates().stream()
                        .anyMatch(each -> each.name().equals(name) && !isConfigured(each)))
            .map(name -> new ReusedName(name, now));
    return new RecoveryKeys(
        members, exposed, exposedCertificates, Stream.concat(added, reused.stream()).toList());
  }

  public boolean wasReusedSince(String name, Instant time) {
    return reused.stream().anyMatch(each -> each.name().equals(name) && !each.at().isBefore(time));
  }

  /** Whether a member has the key of this name, even with a renewed certificate. */
  boolean hasKeyOf(String name) {
    return ofAnyMember().contains(name) || (exposed.contains(name) && !removed().contains(name));
  }

  public List<String> ofAnyMember() {
    return sorted(members.stream().flatMap(member -> member.keys().stream()));
  }

  /** These open every new backup, whichever node takes it. */
  public List<String> ofAllMembers() {
    return ofAnyMember().stream()
        .filter(key -> members.stream().allMatch(member -> member.keys().contains(key)))
        .toList();
  }

  /** Keys that may have been stolen, and would open new versions until the epoch changes. */
  public List<String> removed() {
    return exposed.stream().filter(this::isRemoved).toList();
  }

  private boolean isRemoved(String name) {
    List<Certificate> known =
        exposedCertificates.stream().filter(each -> each.name().equals(name)).toList();
    boolean hasOnlyName =
        members.stream()
            .anyMatch(each -> each.certificates().isEmpty() && each.keys().contains(name));
    return !hasOnlyName && (known.isEmpty() || !known.stream().allMatch(this::isConfigured));
  }

  /** Without any key no backup can be taken, and an erasure would wait for the archives. */
  public boolean needsNewEpoch() {
    return !removed().isEmpty() && !ofAnyMember().isEmpty();
  }
}
