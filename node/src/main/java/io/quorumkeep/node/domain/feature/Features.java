// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.feature;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.Resource;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The feature level of the cluster, and what its members support.
 *
 * <p>An entry is evaluated by the level at its place in the log, never by what the build that
 * applies it could do. The level rises when an administrator asks for it, and only to what every
 * member supports. It never falls.
 *
 * @param level as it is stored and reported, which is 0 until every member has said for the first
 *     time what it supports. Rules read {@link #featureLevel} instead
 * @param supported by the name of the member
 */
public record Features(int level, SortedMap<String, Integer> supported) implements Resource {

  public static final Features START = new Features(0, Collections.emptySortedMap());

  public Features {
    supported = Collections.unmodifiableSortedMap(new TreeMap<>(supported));
  }

  /** The level by which requests are evaluated. A new cluster has the rules of the first one. */
  public int featureLevel() {
    return Math.max(Feature.FIRST_LEVEL, level);
  }

  /**
   * A member says what its build supports. When all have done so for the first time, the cluster
   * begins at the highest level that they share.
   *
   * @param members all of them
   */
  public Features supporting(String member, int highest, List<String> members) {
    SortedMap<String, Integer> next = new TreeMap<>(supported);
    next.put(member, highest);
    Features after = new Features(level, next);
    return level == 0 && next.keySet().containsAll(members)
        ? new Features(after.sharedBy(members), next)
        : after;
  }

  /** The highest level that all members support; 0 if one has not said what it does. */
  public int sharedBy(List<String> members) {
    return members.stream().mapToInt(name -> supported.getOrDefault(name, 0)).min().orElse(0);
  }

  /** Why the level cannot be raised to {@code next}, or null if it can. */
  public @Nullable Rejection refusal(int next, List<String> members) {
    if (next <= level) {
      return new Rejection(
          RejectionReason.FEATURE_LEVEL_NOT_HIGHER,
          "the cluster is already at feature level " + level + "");
    }
    for (String name : members) {
      int highest = supported.getOrDefault(name, 0);
      if (highest < next) {
        return new Rejection(
            RejectionReason.FEATURE_LEVEL_NOT_SUPPORTED,
            "the build of " + name + " supports feature level " + highest + "; upgrade it first");
      }
    }
    return null;
  }

  /** At a higher level. */
  public Features at(int next) {
    return new Features(next, supported);
  }
}
