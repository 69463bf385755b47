// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How the voters are spread over sites.
 *
 * @param voters those of the Raft configuration
 */
public record SitePlacement(Membership membership, List<String> voters) {
  public SitePlacement {
    voters = List.copyOf(voters);
  }

  /**
   * The voters that should lead instead of {@code leader}. Each node says only whether its own site
   * is preferred, so nodes whose settings disagree never pass leadership back and forth.
   */
  public List<String> preferredOver(String leader) {
    return membership.contact(leader).preferred()
        ? List.of()
        : voters.stream()
            .filter(voter -> membership.canVote(voter) && membership.contact(voter).preferred())
            .toList();
  }

  /** Names each site that the quorum depends on. Empty if no member reports a site. */
  public List<String> warnings() {
    if (membership.members().values().stream()
        .allMatch(member -> member.contact().site().isEmpty())) {
      return List.of();
    }
    SortedMap<String, List<String>> bySite = new TreeMap<>();
    for (String voter : voters) {
      bySite
          .computeIfAbsent(membership.contact(voter).site(), site -> new ArrayList<>())
          .add(voter);
    }
    List<String> warnings = new ArrayList<>();
    bySite.forEach((site, nodes) -> {
      if (site.isEmpty()) {
        warnings.add("the site of " + String.join(", ", nodes) + " is unknown: set site.name");
      } else if (2 * nodes.size() >= voters.size()) {
        warnings.add(
            "site "
                + site
                + " has "
                + nodes.size()
                + " of "
                + voters.size()
                + " voters: there is no majority without it");
      }
    });
    return List.copyOf(warnings);
  }
}
