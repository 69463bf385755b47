// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.MemberContact;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One row for each member that any node knows, whether it answers or not.
 *
 * @param askedAll whether each member was asked, so that one without an answer is missing
 */
record NodeStatusTable(List<GetNodeStatusResponse> answers, boolean askedAll) {
  TextTable table() {
    Map<String, String> addresses = new TreeMap<>();
    for (GetNodeStatusResponse answer : answers) {
      for (MemberContact member : answer.getMembersList()) {
        addresses.put(member.getNode(), member.getClientAddress());
      }
    }
    TextTable table = new TextTable("NODE", "ADDRESS", "STATE", "LEADER", "TERM", "APPLIED");
    addresses.forEach((node, address) ->
        answers.stream()
            .filter(answer -> answer.getNode().equals(node))
            .findFirst()
            .ifPresentOrElse(
                answer -> table.row(row(answer, address)),
                () ->
                    table.row(
                        node,
                        address,
                        faults().containsKey(node) ? "fenced" : missing(node),
                        "-",
                        "-",
                        "-")));
    return table;
  }

  /** Why members are fenced, by name, as they told the others. One that responds is back. */
  Map<String, String> faults() {
    Map<String, String> faults = new TreeMap<>();
    answers.stream()
        .flatMap(answer -> answer.getMembersList().stream())
        .filter(member -> !member.getFault().isEmpty())
        .forEach(member -> faults.put(member.getNode(), member.getFault()));
    answers.forEach(answer -> faults.remove(answer.getNode()));
    return faults;
  }

  private static String[] row(GetNodeStatusResponse answer, String address) {
    boolean leads = answer.getLeader().equals(answer.getNode());
    String state = answer.getProblemsCount() > 0 ? "not ready" : leads ? "leader" : "ready";
    return new String[] {
      answer.getNode(),
      address,
      state,
      answer.getLeader().isEmpty() ? "none" : answer.getLeader(),
      Long.toString(answer.getTerm()),
      Long.toString(answer.getAppliedIndex())
    };
  }

  /** The last of the nodes that heard of it counts. */
  private String missing(String node) {
    if (!askedAll) {
      return "not reached";
    }
    Optional<Instant> heard =
        answers.stream()
            .flatMap(answer -> answer.getMembersList().stream())
            .filter(member -> member.getNode().equals(node) && member.hasLastHeardTime())
            .map(member -> Times.instant(member.getLastHeardTime()))
            .max(Instant::compareTo);
    return heard
        .map(time -> "missing since " + time.truncatedTo(ChronoUnit.SECONDS))
        .orElse("missing");
  }
}
