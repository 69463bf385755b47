// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.command;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.MemberContact;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The responses to a question that each member answers for itself.
 *
 * @param responses by the name of the member
 * @param silent the members that could not be asked
 * @param untrusted why the certificates of some of those were rejected
 */
public record EachMember<T>(
    SortedMap<String, T> responses, List<String> silent, SortedMap<String, String> untrusted) {
  /** Whichever node responds first speaks for itself. The others are asked at their own address. */
  public static <T> EachMember<T> ask(
      CommandContext invocation,
      Function<QuorumkeepAdmin, T> question,
      Function<T, String> nodeOf) {
    SortedMap<String, T> responses = new TreeMap<>();
    T first = question.apply(invocation.admin());
    responses.put(nodeOf.apply(first), first);
    List<MemberContact> members =
        invocation
            .admin()
            .getNodeStatus(GetNodeStatusRequest.getDefaultInstance())
            .getMembersList();
    Map<String, String> addresses = new TreeMap<>();
    if (invocation.usesToken()) {
      invocation.nodes().forEach(address -> addresses.put(address, address));
    } else {
      members.stream()
          .filter(member -> !member.getClientAddress().isEmpty())
          .forEach(member -> addresses.put(member.getNode(), member.getClientAddress()));
      addresses.remove(nodeOf.apply(first));
    }
    SortedMap<String, String> untrusted = new TreeMap<>();
    addresses.forEach((name, address) -> {
      try (QuorumkeepClient node = invocation.clientOf(address)) {
        T response = question.apply(node.admin());
        responses.put(nodeOf.apply(response), response);
      } catch (QuorumkeepException e) {
        invocation.message(name + ": " + e.failure().description());
        if (e.failure().metadata().getOrDefault("tls", "").startsWith("NODE_")) {
          untrusted.put(name, e.failure().description());
        }
      }
    });
    return new EachMember<>(
        responses,
        members.stream()
            .map(MemberContact::getNode)
            .filter(node -> !responses.containsKey(node))
            .toList(),
        untrusted);
  }
}
