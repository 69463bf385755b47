// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.healing;

import io.quorumkeep.peer.v1.FaultResponse;
import io.quorumkeep.peer.v1.PeerAddress;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Decides whether a fenced node may give up its data. A pure function of the peers' responses.
 *
 * <p>A member is up to date if it applied an entry that was proposed after this node left the log.
 * By Raft's log matching, it then has every entry that was committed with this node's help.
 *
 * @param reason tells an operator what happens next, or what to do
 */
public record HealDecision(Action action, String reason) {
  private static final Duration BUDGET_WINDOW = Duration.ofDays(1);

  /** What the node does with its data. */
  public enum Action {
    HEAL,
    /** Keep it, and ask again. */
    WAIT,
    /** Keep it, whatever the others say later: it has entries that they lost. */
    PRESERVE
  }

  /**
   * What the fenced node knows about itself.
   *
   * @param clusterId from its epoch file; empty if unknown
   * @param earlierHeals when the faults were detected that it has healed before
   */
  public record Local(
      PeerId self,
      ReplicaFault fault,
      String clusterId,
      List<Instant> earlierHeals,
      int maxHealsPerDay) {
    /** Counts back from the fault, so that waiting does not renew the budget. */
    long recentHeals() {
      Instant detected = fault.detectedAt();
      return earlierHeals.stream()
          .filter(at -> !at.equals(detected) && at.isAfter(detected.minus(BUDGET_WINDOW)))
          .count();
    }
  }

  public boolean heals() {
    return action == Action.HEAL;
  }

  /** Decides by one round of responses. Members that did not respond are absent. */
  public static HealDecision of(Local local, Map<PeerId, FaultResponse> responses) {
    List<FaultResponse> current =
        responses.values().stream().filter(FaultResponse::getUpToDate).toList();
    if (!local.clusterId().isEmpty()
        && current.stream().anyMatch(peer -> !peer.getClusterId().equals(local.clusterId()))) {
      return waiting(
          "Its data belongs to another cluster, "
              + local.clusterId()
              + ": check whether disks were swapped");
    }
    if (local.fault().kind() == ReplicaFault.Kind.HOLDS_LOST_ENTRIES
        || current.stream().anyMatch(FaultResponse::getLacksEntry)) {
      return new HealDecision(
          Action.PRESERVE,
          "It may have the only copy of acknowledged changes: an operator must decide which"
              + " history to keep");
    }
    if (local.recentHeals() >= local.maxHealsPerDay()) {
      return waiting(
          "It has reached its limit of "
              + local.maxHealsPerDay()
              + " heals a day: replace its disk or memory, or raise store.maxHealsPerDay");
    }
    if (!responses.isEmpty()
        && responses.values().stream().allMatch(peer -> excludes(peer, local.self()))) {
      return waiting("The others do not list it as a member: empty its data directory to add it");
    }
    if (!isMajority(local.self(), responses, FaultResponse::getUpToDate)) {
      return waiting(
          "It may have the last copy of some data, so it waits until a majority of the voters"
              + " works without it. Start the missing nodes. If that is impossible, an operator"
              + " must decide between 'quorumkeep recover' and 'quorumkeep restore'");
    }
    if (!isMajority(local.self(), responses, peer -> peer.getUpToDate() && peer.getHasSecrets())) {
      return waiting("It waits until a majority of the voters has every epoch secret: unseal them");
    }
    return new HealDecision(Action.HEAL, "It is healing from the other members");
  }

  private static boolean excludes(FaultResponse peer, PeerId self) {
    return peer.getMembersList().stream().noneMatch(each -> each.getNode().equals(self.value()));
  }

  /** Membership may be changing, so the majority must hold in every up-to-date member's view. */
  private static boolean isMajority(
      PeerId self, Map<PeerId, FaultResponse> responses, Predicate<FaultResponse> counts) {
    List<FaultResponse> views =
        responses.values().stream().filter(FaultResponse::getUpToDate).toList();
    for (FaultResponse view : views) {
      List<PeerId> voters =
          view.getMembersList().stream()
              .filter(PeerAddress::getVoter)
              .map(voter -> new PeerId(voter.getNode()))
              .toList();
      long counted =
          voters.stream()
              .filter(voter -> !voter.equals(self))
              .map(voter -> responses.getOrDefault(voter, FaultResponse.getDefaultInstance()))
              .filter(counts)
              .count();
      if (2 * counted <= voters.size()) {
        return false;
      }
    }
    return !views.isEmpty();
  }

  private static HealDecision waiting(String reason) {
    return new HealDecision(Action.WAIT, reason);
  }
}
