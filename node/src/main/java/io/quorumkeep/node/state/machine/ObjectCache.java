// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Values that were asked for recently, up to a total weight; those not asked for longest go first,
 * but only when told: what an entry changed is nowhere else until it is committed. What does not
 * exist is remembered until then too, and no longer: else callers could displace values with names
 * that they made up.
 */
final class ObjectCache<K, V> {
  private static final int INITIAL_CAPACITY = 1024;
  private static final float LOAD_FACTOR = 0.75f;

  private final Map<K, V> values = new LinkedHashMap<>(INITIAL_CAPACITY, LOAD_FACTOR, true);
  private final Set<K> missing = new LinkedHashSet<>();
  private final int capacity;
  private final Function<K, @Nullable V> source;
  private final ToIntFunction<V> weigher;
  private long weight;

  /**
   * Remembers nothing yet.
   *
   * @param source finds what is not remembered; null if there is none
   */
  ObjectCache(int capacity, Function<K, @Nullable V> source) {
    this(capacity, source, value -> 1);
  }

  /** For values that differ much in size: each counts as so many ordinary ones. */
  ObjectCache(int capacity, Function<K, @Nullable V> source, ToIntFunction<V> weigher) {
    this.weigher = weigher;
    this.capacity = capacity;
    this.source = source;
  }

  @Nullable V get(K key) {
    V value = values.get(key);
    if (value == null && !missing.contains(key)) {
      value = source.apply(key);
      if (value == null) {
        missing.add(key);
      } else {
        put(key, value);
      }
    }
    return value;
  }

  /** Whether it is remembered that there is such a value, or that there is none. */
  boolean remembers(K key) {
    return values.containsKey(key) || missing.contains(key);
  }

  void put(K key, V value) {
    V before = values.put(key, value);
    weight += weigher.applyAsInt(value) - (before == null ? 0 : weigher.applyAsInt(before));
  }

  /** Forgets what is beyond the capacity, and what does not exist. */
  void trim() {
    missing.clear();
    Iterator<V> eldest = values.values().iterator();
    while (weight > capacity) {
      weight -= weigher.applyAsInt(eldest.next());
      eldest.remove();
    }
  }
}
