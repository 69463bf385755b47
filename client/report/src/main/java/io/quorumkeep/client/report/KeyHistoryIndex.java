// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Who received each version, and how each key was rotated last. A compromise comes later in the
 * trail than these, so they are remembered of all keys, up to a bound.
 */
final class KeyHistoryIndex {
  private static final int MOST_ENTRIES = 100_000;
  private static final int MOST_NAMED = 20;

  private final Map<String, Map<Holder, Release>> releases = new HashMap<>();
  private final Map<String, Rotation> rotations = new HashMap<>();
  private int entries;
  private boolean full;

  /** The first time that somebody received a version. */
  record Release(String principal, long sequence) {}

  /** The version that a rotation made. */
  record Rotation(int version, long sequence) {}

  private record Holder(String principal, int version) {}

  void released(AuditRecordView fact) {
    Holder holder = new Holder(fact.principal(), fact.record().getVersion());
    if (!releases.getOrDefault(fact.resource(), Map.of()).containsKey(holder) && takeRoom()) {
      releases
          .computeIfAbsent(fact.resource(), unused -> new LinkedHashMap<>())
          .put(holder, new Release(fact.principal(), fact.sequence()));
    }
  }

  void rotated(AuditRecordView fact) {
    if (rotations.containsKey(fact.resource()) || takeRoom()) {
      rotations.put(fact.resource(), new Rotation(fact.record().getVersion(), fact.sequence()));
    }
  }

  /** Each principal once who received a version, or with 0 any version. */
  TruncatedList<Release> recipients(String key, int version) {
    TruncatedList<Release> found = new TruncatedList<>(MOST_NAMED);
    Set<String> seen = new HashSet<>();
    releases
        .getOrDefault(key, Map.of())
        .forEach((holder, release) -> {
          if ((version == 0 || holder.version() == version) && seen.add(holder.principal())) {
            found.add(() -> release);
          }
        });
    return found;
  }

  Optional<Rotation> lastRotation(String key) {
    return Optional.ofNullable(rotations.get(key));
  }

  /** Whether something was not remembered. */
  boolean isFull() {
    return full;
  }

  private boolean takeRoom() {
    full = entries == MOST_ENTRIES;
    entries += full ? 0 : 1;
    return !full;
  }
}
