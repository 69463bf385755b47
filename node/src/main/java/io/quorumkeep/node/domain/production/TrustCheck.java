// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.production;

import io.quorumkeep.node.domain.trust.MemberTrust;
import io.quorumkeep.node.domain.trust.TrustRules;
import io.quorumkeep.node.domain.trust.TrustedKey;
import java.util.ArrayList;
import java.util.List;

/** The part of the production check that compares what the members trust. */
record TrustCheck(TrustRules trust) {
  List<Finding> findings() {
    List<Finding> found = new ArrayList<>();
    List<String> reported = trust.keys().members().stream().map(MemberTrust::node).toList();
    for (TrustedKey key : trust.keys().known()) {
      List<String> nodes =
          trust.keys().members().stream()
              .filter(each -> each.keys().contains(key))
              .map(MemberTrust::node)
              .toList();
      String problem = "";
      if (trust.retired().has(key)) {
        problem = nodes.isEmpty() ? "" : "is retired, but still on " + String.join(", ", nodes);
      } else if (nodes.isEmpty()) {
        problem = "is on no member, but is not retired";
      } else if (nodes.size() < reported.size()) {
        problem = "is only on " + String.join(", ", nodes);
      }
      if (!problem.isEmpty()) {
        found.add(
            Finding.gap(
                Safeguard.TRUST, key.fingerprint(), "this " + key.kind().text() + " " + problem));
      }
    }
    List<String> silent = new ArrayList<>(TrustRules.nodesOf(trust.membership()));
    silent.removeAll(reported);
    if (!silent.isEmpty() || reported.isEmpty()) {
      found.add(Finding.unknown(Safeguard.TRUST, "not all members have reported their keys"));
    }
    return found;
  }
}
