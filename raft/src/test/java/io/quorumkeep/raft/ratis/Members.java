// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.Peer;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** A configuration, by the sorted names of its nodes. */
record Members(List<String> voters, List<String> listeners) {
  /** Reads "123+4" as the voters n1, n2 and n3, and the listener n4. */
  static Members parse(String text) {
    String[] parts = text.split("\\+", -1);
    return new Members(names(parts[0]), names(parts.length > 1 ? parts[1] : ""));
  }

  static Members of(List<Peer> peers) {
    return new Members(names(peers, true), names(peers, false));
  }

  List<String> all() {
    return Stream.concat(voters.stream(), listeners.stream()).sorted().toList();
  }

  boolean hasMajorityIn(Collection<String> nodes) {
    return voters.stream().filter(nodes::contains).count() > voters.size() / 2;
  }

  private static List<String> names(String digits) {
    return digits.chars().mapToObj(digit -> "n" + (char) digit).toList();
  }

  private static List<String> names(List<Peer> peers, boolean voters) {
    return peers.stream()
        .filter(peer -> peer.voter() == voters)
        .map(peer -> peer.id().value())
        .sorted()
        .toList();
  }

  @Override
  public String toString() {
    String text =
        String.join("", voters) + (listeners.isEmpty() ? "" : "+" + String.join("", listeners));
    return text.replace("n", "");
  }
}
