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
import io.quorumkeep.node.domain.trust.RecentApprovers;
import io.quorumkeep.node.domain.trust.TrustRules;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the facts of the production check from a node's store. */
record StoredProductionFacts(
    RowReader rows,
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
  public SortedMap<String, String> warnings() {
    return health.warnings();
  }

  @Override
  public SortedMap<String, String> unreadyMembers() {
    return health.unreadyMembers();
  }

  @Override
  public SortedMap<String, Instant> overdueCertificates() {
    return health.overdueCertificates();
  }

  @Override
  public @Nullable Instant unpublishedSince() {
    AuditRecord oldest = AuditRows.find(rows, state.cluster().publishedSequence() + 1);
    return oldest == null ? null : Instant.ofEpochMilli(oldest.timeMs());
  }

  @Override
  public @Nullable Instant timeAt(long index) {
    AuditRecord last = null;
    long low = 1;
    long high = state.cluster().auditHead().sequence();
    while (low <= high) {
      long middle = (low + high) / 2;
      AuditRecord record = AuditRows.find(rows, middle);
      if (record == null || record.raftIndex() <= index) {
        last = record;
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return last == null ? null : Instant.ofEpochMilli(last.timeMs());
  }

  @Override
  public RecentApprovers approvers() {
    return state.recentApprovers();
  }

  @Override
  public TrustRules trust() {
    return new TrustRules(state.trustedKeys(), state.retirements(), state.membership());
  }

  @Override
  public List<ProductionFacts.Drill> drills() {
    return kept(
        Permission.RECORD_DRILL,
        record ->
            new ProductionFacts.Drill(
                Instant.ofEpochMilli(record.timeMs()),
                record.detail("outcome").equals("PASSED"),
                record.detail("recovery_key")));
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
  public int epoch() {
    return state.erasure().epoch();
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
      page.forEach((name, policy) -> {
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
    kept(Permission.ACCEPT_GAP, GapAcceptance::of).forEach(each -> last.put(each.gap(), each));
    return last;
  }

  private <T> List<T> kept(Permission operation, Function<AuditRecord, T> reader) {
    List<T> all = new ArrayList<>();
    List<AuditRecord> page = state.keptRecords(0, PAGE);
    while (!page.isEmpty()) {
      page.stream()
          .filter(record -> record.operation().equals(operation.name()))
          .map(reader)
          .forEach(all::add);
      page = state.keptRecords(page.get(page.size() - 1).sequence(), PAGE);
    }
    return all;
  }
}
