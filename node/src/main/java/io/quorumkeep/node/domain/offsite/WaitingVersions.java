// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import io.quorumkeep.node.domain.KeyName;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The index of the versions that wait. The apply thread changes it, and any thread may read it. */
public final class WaitingVersions {
  /** Bounds the memory, and the rows that one confirmation deletes. */
  public static final int MAX = 100_000;

  private final NavigableMap<Long, WaitingVersion> bySequence = new TreeMap<>();
  private final Map<KeyName, NavigableMap<Integer, WaitingVersion>> byKey = new LinkedHashMap<>();
  private volatile int size;

  private WaitingVersions() {}

  public static WaitingVersions of(List<WaitingVersion> versions) {
    WaitingVersions index = new WaitingVersions();
    versions.forEach(index::add);
    return index;
  }

  public int size() {
    return size;
  }

  public synchronized void add(WaitingVersion version) {
    bySequence.put(version.sequence(), version);
    byKey.computeIfAbsent(version.name(), name -> new TreeMap<>()).put(version.version(), version);
    size = bySequence.size();
  }

  /** Removes and returns the versions that arrived up to an audit record, oldest first. */
  public synchronized List<WaitingVersion> release(long sequence) {
    Map<Long, WaitingVersion> head = bySequence.headMap(sequence, true);
    List<WaitingVersion> released = List.copyOf(head.values());
    head.clear();
    for (WaitingVersion version : released) {
      Map<Integer, WaitingVersion> ofKey = Objects.requireNonNull(byKey.get(version.name()));
      // A version that was destroyed and recovered meanwhile waits for its later record.
      ofKey.remove(version.version(), version);
      if (ofKey.isEmpty()) {
        byKey.remove(version.name());
      }
    }
    size = bySequence.size();
    return released;
  }

  public synchronized @Nullable WaitingVersion find(KeyName name, int version) {
    return ofKey(name).get(version);
  }

  /** The newest version of a key that does not wait, or {@code newest} if all of them do. */
  public synchronized int current(KeyName name, int newest) {
    for (WaitingVersion version : ofKey(name).values()) {
      if (version.supersedes()) {
        return version.previous() == 0 ? newest : Math.min(newest, version.previous());
      }
    }
    return newest;
  }

  /** How many of them a waiver has made usable. */
  public synchronized int waived(OffsiteState state) {
    return (int)
        bySequence.values().stream().takeWhile(version -> version.wasWaived(state)).count();
  }

  private Map<Integer, WaitingVersion> ofKey(KeyName name) {
    return byKey.getOrDefault(name, Collections.emptyNavigableMap());
  }
}
