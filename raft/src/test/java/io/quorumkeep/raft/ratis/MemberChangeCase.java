// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One fault on one node, while one change of members is held at one step. n1 leads until then.
 *
 * @param change which change of the kind; it leads to the configuration with this index
 */
record MemberChangeCase(Kind kind, int change, Step step, Fault fault, String victim) {
  static final String LEADER = "n1";

  /**
   * What an operator does, as the configurations that it passes. A change after ">" is enumerated.
   * One after "," only prepares the next, because another kind enumerates the same change.
   */
  enum Kind {
    ADD("123 > 123+4"),
    PROMOTE("123 , 123+4 > 1234"),
    DEMOTE("123 > 12+3"),
    REMOVE("123 > 12"),
    /** n3 is gone for good. */
    REMOVE_LOST("123 > 12"),
    REMOVE_LISTENER("123 , 123+4 > 123"),
    REPLACE("123 , 123+4 , 1234 > 124"),
    /** n3 is gone for good. */
    REPLACE_LOST("123 , 123+4 > 1234 > 124"),
    /** n3 is down from the start, and returns when the fault has hit. */
    REPLACE_UNSEEN("123 , 123+4 > 1234 > 134"),
    /** n3 starts with an empty disk. */
    HEAL("123 > 123"),
    ONE_TO_THREE("1 > 1+2 , 1+23 > 12+3 > 123"),
    THREE_TO_FIVE("123 , 123+4 , 123+45 > 1234+5 > 12345"),
    FIVE_TO_THREE("12345 > 1234 > 123"),
    TWO_TO_ONE("12 > 1"),
    LEADER_LEAVES("123 > 23"),
    LEADER_LEAVES_TWO("12 > 2"),
    LEADER_LEAVES_FOUR("1234 > 234");

    private final String script;

    Kind(String script) {
      this.script = script;
    }

    private List<String> words() {
      return List.of(script.split(" "));
    }

    int changes() {
      return words().size() / 2;
    }

    Members members(int index) {
      return Members.parse(words().get(2 * index));
    }

    boolean enumerates(int change) {
      return words().get(2 * change - 1).equals(">");
    }

    /** The nodes that are down during the changes. */
    Set<String> absent() {
      return this == REPLACE_UNSEEN ? Set.of("n3") : lost();
    }

    /** Those of them that never return. */
    Set<String> lost() {
      return this == REMOVE_LOST || this == REPLACE_LOST ? Set.of("n3") : Set.of();
    }
  }

  /**
   * Where a change is held. The joint entry and then the final one are each in the log of the
   * leader and of the nodes named, and the leader has no acknowledgment of it. The subject is the
   * node that the change is about, and the peer is one other voter.
   */
  enum Step {
    /** The subject is asking for the current term. */
    TERM,
    /** The subject has the first part of a snapshot. */
    SNAPSHOT,
    JOINT_ON_LEADER,
    JOINT_ON_SUBJECT,
    JOINT_ON_PEER,
    JOINT_ON_ALL,
    FINAL_ON_LEADER,
    FINAL_ON_SUBJECT,
    FINAL_ON_PEER,
    FINAL_ON_ALL,
    DONE;

    boolean isJoint() {
      return name().startsWith("JOINT");
    }

    boolean isFinal() {
      return name().startsWith("FINAL");
    }
  }

  enum Fault {
    CRASH,
    ISOLATION,
    DEAF,
    MUTE,
    EMPTY_DISK
  }

  static List<MemberChangeCase> all() {
    List<MemberChangeCase> cases = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      for (int change = 1; change <= kind.changes(); change++) {
        for (Step step : kind.enumerates(change) ? Step.values() : new Step[0]) {
          for (Fault fault : Fault.values()) {
            for (String victim : List.of("n1", "n2", "n3", "n4", "n5")) {
              cases.add(new MemberChangeCase(kind, change, step, fault, victim));
            }
          }
        }
      }
    }
    return cases.stream().filter(each -> each.hasStep() && each.canHit()).toList();
  }

  Members before() {
    return kind.members(change - 1);
  }

  Members after() {
    return kind.members(change);
  }

  /** The members before or after the change that run while it is held. */
  List<String> present() {
    return Stream.concat(before().all().stream(), after().all().stream())
        .distinct()
        .filter(node -> !kind.absent().contains(node))
        .toList();
  }

  String subject() {
    return Stream.concat(before().all().stream(), after().all().stream())
        .filter(node ->
            before().voters().contains(node) != after().voters().contains(node)
                || before().all().contains(node) != after().all().contains(node))
        .findFirst()
        .orElse("n3");
  }

  /** Who has the held entry besides the leader. */
  List<String> receivers() {
    return receivers(step);
  }

  private List<String> receivers(Step at) {
    // A leader sends the final entry only to those that it names.
    Stream<String> followers =
        present().stream()
            .filter(node -> !node.equals(LEADER) && (at.isJoint() || after().all().contains(node)));
    Stream<String> chosen =
        switch (at) {
          case JOINT_ON_SUBJECT, FINAL_ON_SUBJECT -> followers.filter(subject()::equals);
          case JOINT_ON_PEER, FINAL_ON_PEER ->
              followers
                  .filter(node -> !node.equals(subject()) && after().voters().contains(node))
                  .limit(1);
          case JOINT_ON_ALL, FINAL_ON_ALL -> followers;
          default -> Stream.empty();
        };
    return chosen.toList();
  }

  /** Whether the change has this step, and no earlier step is the same. */
  private boolean hasStep() {
    if (!step.isJoint() && !step.isFinal()) {
      return step == Step.DONE || kind == Kind.HEAL || !before().all().contains(subject());
    }
    return kind != Kind.HEAL
        && Arrays.stream(Step.values())
            .takeWhile(earlier -> earlier != step)
            .filter(earlier -> step.isJoint() ? earlier.isJoint() : earlier.isFinal())
            .noneMatch(earlier -> receivers(earlier).equals(receivers()));
  }

  /** The configurations whose voters may have to agree. */
  List<Members> inForce() {
    return step == Step.DONE ? List.of(after()) : List.of(before(), after());
  }

  /**
   * A disk is lost only where what was committed survives: one of at least two voters, and no
   * second disk. Nobody can recover from more without a person. Once two remaining voters both have
   * the final entry, the disk of the one that leaves no longer counts.
   */
  private boolean canHit() {
    if (fault != Fault.EMPTY_DISK) {
      return present().contains(victim);
    }
    Set<String> lostDisks = new HashSet<>(kind.lost());
    lostDisks.add(victim);
    if (kind == Kind.HEAL && step != Step.DONE) {
      lostDisks.add(subject());
    }
    boolean leavesTwo = step == Step.FINAL_ON_PEER && after().voters().size() == 2;
    return present().contains(victim)
        && (leavesTwo ? List.of(after()) : inForce())
            .stream()
                .allMatch(members ->
                    members.voters().stream().filter(lostDisks::contains).count()
                        < Math.min(2, members.voters().size()));
  }

  @Override
  public String toString() {
    return String.join(
            "/", kind.name(), before() + "-" + after(), step.name(), fault.name(), victim)
        .toLowerCase(Locale.ROOT);
  }
}
