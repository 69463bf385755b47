// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * How many nodes of a numbered series are to belong to the cluster, such as the pods of a
 * StatefulSet: {@code name-0}, {@code name-1} and so on.
 *
 * @param listeners whether these nodes never vote
 * @param replicas negative if that is not known; then nothing changes. The same is true for 0 if
 *     these nodes vote: all of them are to stop for a while
 */
public record ScaleTarget(String name, boolean listeners, int replicas) {

  /**
   * Finds what is next: a missing node is invited, or the one with the highest number leaves. One
   * leaves at a time, and only after those that get their data now and are to stay.
   *
   * @param current who belongs to the cluster now
   */
  public ReconfigurationStep next(Membership membership, List<String> current) {
    if (replicas < (listeners ? 0 : 1)) {
      return new ReconfigurationStep.Nothing();
    }
    SortedSet<String> all = new TreeSet<>(membership.members().keySet());
    all.addAll(current);
    for (int i = 0; i < replicas; i++) {
      if (!all.contains(name + "-" + i)) {
        return new ReconfigurationStep.Invite(name + "-" + i, listeners);
      }
    }
    int highest = all.stream().mapToInt(this::number).max().orElse(-1);
    boolean isBusy =
        membership.members().entrySet().stream()
            .anyMatch(each -> isOnTheWay(each.getKey(), each.getValue().state()));
    return highest >= replicas && !isBusy
        ? new ReconfigurationStep.Settle(name + "-" + highest, MemberState.LEAVING)
        : new ReconfigurationStep.Nothing();
  }

  private boolean isOnTheWay(String node, MemberState state) {
    return state == MemberState.LEAVING
        || (state == MemberState.JOINING && number(node) < replicas);
  }

  /** The place of a node in the series; -1 if it is not of it. */
  private int number(String node) {
    String prefix = name + "-";
    String rest = node.startsWith(prefix) ? node.substring(prefix.length()) : "";
    return rest.matches("0|[1-9][0-9]{0,4}") ? Integer.parseInt(rest) : -1;
  }
}
