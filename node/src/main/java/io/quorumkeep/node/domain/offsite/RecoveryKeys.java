// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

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
 */
public record RecoveryKeys(List<OfMember> members, List<String> exposed) {
  /** The most keys of one node, or of one archive. */
  public static final int MAX = 32;

  public static final RecoveryKeys NONE = new RecoveryKeys(List.of(), List.of());

  /** The keys in the configuration of one node. */
  public record OfMember(String node, List<String> keys) {
    public OfMember {
      keys = sorted(keys.stream());
    }
  }

  public RecoveryKeys {
    members = members.stream().sorted(Comparator.comparing(OfMember::node)).toList();
    exposed = sorted(exposed.stream());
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
        Stream.concat(exposed.stream(), report.keys().stream()).toList());
  }

  public RecoveryKeys without(String node) {
    return new RecoveryKeys(
        members.stream().filter(member -> !member.node().equals(node)).toList(), exposed);
  }

  /** No backup holds the secret of an epoch that has just begun. */
  public RecoveryKeys inNewEpoch() {
    return new RecoveryKeys(members, ofAnyMember());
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
    List<String> configured = ofAnyMember();
    return exposed.stream().filter(key -> !configured.contains(key)).toList();
  }

  /** Without any key no backup can be taken, and an erasure would wait for the archives. */
  public boolean needsNewEpoch() {
    return !removed().isEmpty() && !ofAnyMember().isEmpty();
  }
}
