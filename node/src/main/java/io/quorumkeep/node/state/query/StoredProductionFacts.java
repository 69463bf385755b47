// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.member.SitePlacement;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.production.GapAcceptance;
import io.quorumkeep.node.domain.production.NodeSetup;
import io.quorumkeep.node.domain.production.ProductionFacts;
import io.quorumkeep.node.state.store.StateReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the facts of the production check from a node's store. */
record StoredProductionFacts(
    StateReader state,
    StateQueries.UseCounter uses,
    List<String> voters,
    NodeSetup setup,
    HealthSnapshot health)
    implements ProductionFacts {
  private static final int PAGE = 500;

  @Override
  public Instant now() {
    return state.cluster().logTime();
  }

  @Override
  public SortedMap<String, Instant> certificates() {
    return health.certificates();
  }

  @Override
  public int witnesses() {
    return health.witnesses();
  }

  @Override
  public List<String> witnessProblems() {
    return health.witnessProblems();
  }

  @Override
  public List<String> warnings() {
    return health.warnings();
  }

  @Override
  public SitePlacement placement() {
    return new SitePlacement(state.membership(), voters);
  }

  @Override
  public Features features() {
    return state.features();
  }

  @Override
  public OffsiteState offsite() {
    return state.offsite();
  }

  @Override
  public List<Grant> grants() {
    return state.grantSet().all();
  }

  @Override
  public boolean exists(KeyName key) {
    return state.key(key) != null;
  }

  @Override
  public List<String> namespacesWithoutApprovals() {
    List<String> found = new ArrayList<>();
    SortedMap<String, NamespacePolicy> page = state.namespacePolicies("", name -> true, PAGE);
    while (!page.isEmpty() && found.size() < PAGE) {
      page.forEach(
          (name, policy) -> {
            if (policy.approvals().containsValue(0)) {
              found.add(name);
            }
          });
      page = state.namespacePolicies(page.lastKey(), name -> true, PAGE);
    }
    return found;
  }

  @Override
  public Expiring expiringVersions() {
    return new ExpiringVersions(state, uses).find(now());
  }

  @Override
  public Map<String, GapAcceptance> acceptances() {
    Map<String, GapAcceptance> last = new TreeMap<>();
    List<AuditRecord> page = state.keptRecords(0, PAGE);
    while (!page.isEmpty()) {
      page.stream()
          .filter(record -> record.operation().equals(Permission.ACCEPT_GAP.name()))
          .map(GapAcceptance::of)
          .forEach(acceptance -> last.put(acceptance.gap(), acceptance));
      page = state.keptRecords(page.get(page.size() - 1).sequence(), PAGE);
    }
    return last;
  }
}
