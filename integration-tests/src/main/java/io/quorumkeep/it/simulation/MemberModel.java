// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.state.store.StateReader;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Invitations and removals of members as the {@link ReferenceModel} sees them. */
final class MemberModel implements AreaModel {
  /** The states of the nodes that a request has named. */
  private final Map<String, String> states = new TreeMap<>();

  @Override
  public Set<String> operations() {
    return Set.of("ADD_MEMBER", "REMOVE_MEMBER");
  }

  @Override
  public String evaluate(AuditRecord record, SimRequest call) {
    AuditRecordDetails details = new AuditRecordDetails(record);
    String name = details.text("name");
    List<String> members = details.list("members");
    boolean isKnown = members.contains(name) || states.containsKey(name);
    if (record.operation().equals("ADD_MEMBER")) {
      boolean replacesNobody =
          details.has("replaces") && !members.contains(details.text("replaces"));
      return isKnown ? "MEMBER_EXISTS" : replacesNobody ? "MEMBER_NOT_FOUND" : "";
    }
    boolean leavesVoter =
        members.stream()
            .anyMatch(other -> !other.equals(name) && !"LEAVING".equals(states.get(other)));
    return !isKnown ? "MEMBER_NOT_FOUND" : leavesVoter ? "" : "LAST_MEMBER";
  }

  @Override
  public void follow(AuditRecord record, SimRequest call) {
    AuditRecordDetails details = new AuditRecordDetails(record);
    states.put(
        details.text("name"), record.operation().equals("ADD_MEMBER") ? "INVITED" : "LEAVING");
    if (details.has("replaces")) {
      states.putIfAbsent(details.text("replaces"), "ACTIVE");
    }
  }

  @Override
  public Object expected() {
    return states;
  }

  @Override
  public Object found(StateReader state) {
    Map<String, String> found = new TreeMap<>();
    state.membership().members().forEach((name, member) -> found.put(name, member.state().name()));
    return found;
  }
}
