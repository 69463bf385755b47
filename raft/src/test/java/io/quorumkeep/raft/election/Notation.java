// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the cells of the tables. Nodes are single letters. */
final class Notation {
  private Notation() {}

  static PeerId id(String name) {
    return new PeerId(name);
  }

  static List<PeerId> ids(String names) {
    return names.chars().mapToObj(Character::toString).map(PeerId::new).toList();
  }

  /** "2.7" is entry 7, of term 2. */
  static LogPosition at(String text) {
    String[] parts = text.split("\\.", -1);
    return new LogPosition(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
  }

  /** "ab>abc" is the joint configuration that promotes c. */
  static Voters voters(String text) {
    int arrow = text.indexOf('>');
    return new Voters(
        Set.copyOf(ids(text.substring(arrow + 1))),
        Set.copyOf(ids(text.substring(0, Math.max(0, arrow)))));
  }

  static List<Voters> configurations(String text) {
    return words(text, " ").map(Notation::voters).toList();
  }

  /**
   * "b 3 2.7 abc" says that b is in term 3, that its log ends at 2.7, and which configurations may
   * be in force.
   */
  static TermReport report(String text) {
    String[] parts = text.split(" ", 4);
    List<Voters> inForce = configurations(parts[3]);
    return new TermReport(
        id(parts[0]),
        Long.parseLong(parts[1]),
        at(parts[2]),
        inForce,
        inForce.get(0).all().map(voter -> new Peer(voter, voter + ":1", "", true)).toList());
  }

  static Stream<String> words(String text, String separator) {
    return Stream.of(text.split(separator)).map(String::strip).filter(word -> !word.isEmpty());
  }
}
