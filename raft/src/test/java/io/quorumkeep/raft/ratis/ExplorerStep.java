// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One step of a history, such as {@code isolate leader} or {@code write 3}. A step that is
 * impossible when its turn comes does nothing, so any part of a script is a script too.
 *
 * @param node a name, {@code leader}, or {@code same} for the node of the last fault
 */
record ExplorerStep(Action action, String node, int amount) {
  static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
  static final Set<Action> WORK = EnumSet.range(Action.WRITE, Action.REPLAY);
  static final Set<Action> FAULTS = EnumSet.range(Action.CRASH, Action.STALL);

  /**
   * What a step does: work, a fault, or the end of one. Each says how often it is drawn, whether it
   * has a node, and its largest amount.
   */
  enum Action {
    /** Every node that believes it leads proposes so many entries. */
    WRITE(8, false, 6),
    /** The same with entries that fill a log file each. */
    FILL(8, false, 6),
    /** Waits for a commit, but only for a few election timeouts. */
    COMMIT(3, false, 0),
    /** Lets so many tenths of a second pass. */
    WAIT(2, false, 5),
    /** Adds a node as a listener, or promotes it. */
    GROW(10, true, 0),
    DEMOTE(1, true, 0),
    REMOVE(2, true, 0),
    TRANSFER(4, true, 0),
    SNAPSHOT(2, true, 0),
    /** Every node takes a snapshot, and purges its log. */
    PURGE(6, false, 0),
    /** A node gets a sample of all that was ever sent to it. The amount seeds the choice. */
    REPLAY(8, true, 99),

    CRASH(2, true, 0),
    /** A crash that also loses the state, which then comes from the snapshot and the log. */
    KILL(1, true, 0),
    /** Restarts a node with an empty disk, unless another voter is recovering from that. */
    WIPE(2, true, 0),

    ISOLATE(7, true, 0),
    DEAFEN(2, true, 0),
    MUTE(1, true, 0),
    /** Cuts a node off together with the node of this number. */
    SPLIT(2, true, 5),
    /** A node gets so many more appends or chunks, and then only heartbeats and votes. */
    DROP(3, true, 5),
    /** Raft's messages to a node wait until it returns. */
    DELAY(2, true, 0),
    /** Every message to a node arrives again, after so many later ones less one. */
    REPEAT(4, true, 3),

    /** The node's disk hangs from its next log file on. */
    STALL(7, true, 0),

    /** Starts a node if it is down, and ends its network faults. */
    RETURN(0, true, 0),
    /** The same for all nodes. */
    HEAL(0, false, 0),
    /** All disks work again, but those that hung stay slow. */
    RESUME(0, false, 0);

    final int weight;
    final boolean hasNode;
    final int maxAmount;

    Action(int weight, boolean hasNode, int maxAmount) {
      this.weight = weight;
      this.hasNode = hasNode;
      this.maxAmount = maxAmount;
    }
  }

  /** Reads what {@link #format} writes. */
  static List<ExplorerStep> parse(String script) {
    return Stream.of(script.split(";"))
        .map(step -> step.strip().replaceAll(" +", " "))
        .filter(step -> !step.isEmpty())
        .map(ExplorerStep::parseStep)
        .toList();
  }

  private static ExplorerStep parseStep(String text) {
    Matcher words =
        Pattern.compile("([a-z]+)(?: (n[1-5]|leader|same))?(?: ([1-9]\\d?))?").matcher(text);
    if (words.matches()) {
      String node = Objects.requireNonNullElse(words.group(2), "");
      int amount = Integer.parseInt(Objects.requireNonNullElse(words.group(3), "0"));
      for (Action action : Action.values()) {
        if (action.name().equalsIgnoreCase(words.group(1))
            && action.hasNode != node.isEmpty()
            && amount <= action.maxAmount
            && (amount > 0 || action.maxAmount == 0)) {
          return new ExplorerStep(action, node, amount);
        }
      }
    }
    throw new IllegalArgumentException(
        "\""
            + text
            + "\" is not a step. A NODE is n1 to n5, leader or same, and the steps are: "
            + Stream.of(Action.values())
                .map(ExplorerStep::usage)
                .collect(Collectors.joining("; ")));
  }

  private static String usage(Action action) {
    return new ExplorerStep(action, action.hasNode ? "NODE" : "", 0)
        + (action.maxAmount == 0 ? "" : " 1.." + action.maxAmount);
  }

  static String format(List<ExplorerStep> script) {
    return script.stream().map(ExplorerStep::toString).collect(Collectors.joining("; "));
  }

  @Override
  public String toString() {
    return action.name().toLowerCase(Locale.ROOT)
        + (node.isEmpty() ? "" : " " + node)
        + (amount == 0 ? "" : " " + amount);
  }
}
