// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Values that were asked for recently, up to a total weight; those not asked for longest go first,
 * but only when told: what an entry changed is nowhere else until it is committed. What does not
 * exist is remembered until then too, and no longer: else callers could displace values with names
 * that they made up.
 *
 * <p>A full cache admits only some of the new values of an entry. Values in frequent use soon get
 * in, and a large working set does not make the garbage collector copy values that nobody reads.
 */
final class ObjectCache<K, V> {
  private static final int INITIAL_CAPACITY = 1024;
  private static final float LOAD_FACTOR = 0.75f;
  private static final int ADMIT_ONE_IN = 17;

  private final Map<K, V> values = new LinkedHashMap<>(INITIAL_CAPACITY, LOAD_FACTOR, true);

  /** What only the current entry has read or written; null for what does not exist. */
  private final Map<K, @Nullable V> ofEntry = new LinkedHashMap<>();

  private final int capacity;
  private final Function<K, @Nullable V> source;
  private final ToIntFunction<V> weigher;
  private long weight;
  private int refused;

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
    if (value == null) {
      value = ofEntry.get(key);
    }
    if (value == null && !ofEntry.containsKey(key)) {
      value = source.apply(key);
      ofEntry.put(key, value);
    }
    return value;
  }

  /** Whether it is remembered that there is such a value, or that there is none. */
  boolean remembers(K key) {
    return values.containsKey(key) || ofEntry.containsKey(key);
  }

  void put(K key, V value) {
    V before = values.replace(key, value);
    if (before == null) {
      ofEntry.put(key, value);
    } else {
      weight += weigher.applyAsInt(value) - weigher.applyAsInt(before);
    }
  }

  private void admit(K key, @Nullable V value) {
    if (value != null && (weight < capacity || ++refused == ADMIT_ONE_IN)) {
      refused = 0;
      values.put(key, value);
      weight += weigher.applyAsInt(value);
    }
  }

  /** Forgets what is beyond the capacity, and what does not exist. */
  void trim() {
    ofEntry.forEach(this::admit);
    ofEntry.clear();
    Iterator<V> eldest = values.values().iterator();
    while (weight > capacity) {
      weight -= weigher.applyAsInt(eldest.next());
      eldest.remove();
    }
  }
}
