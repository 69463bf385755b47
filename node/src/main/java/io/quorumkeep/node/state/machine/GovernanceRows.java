// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.governance.GovernanceEvent;
import io.quorumkeep.node.domain.governance.GovernanceRules;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** Applies and writes the changes of one log entry to namespace policies and proposals. */
final class GovernanceRows {

  private final WorkingState state;
  private final EventRows events;
  private final Instant now;
  private final Map<String, NamespacePolicy> policies = new LinkedHashMap<>();
  private final Map<String, Proposal> proposals = new LinkedHashMap<>();

  GovernanceRows(WorkingState state, EventRows events, Instant now) {
    this.state = state;
    this.events = events;
    this.now = now;
  }

  /**
   * Folds an event about a policy or a proposal.
   *
   * @param ordinal events that the same command had before it
   */
  void evolve(long sequence, int ordinal, GovernanceEvent event) {
    if (event instanceof GovernanceEvent.NamespacePolicySet set) {
      NamespacePolicy policy = GovernanceRules.evolve(state.policy(set.namespace()), set);
      state.put(set.namespace(), policy);
      policies.put(set.namespace(), policy);
    } else {
      GovernanceEvent.OfProposal happened = (GovernanceEvent.OfProposal) event;
      Proposal proposal = GovernanceRules.evolve(state.proposal(happened.id()), happened);
      state.put(proposal, now);
      proposals.put(proposal.id(), proposal);
    }
    events.add(sequence, ordinal, event);
  }

  void write(KeyValueStore.Batch batch) {
    policies.forEach((namespace, policy) ->
        batch.put(
            Table.NAMESPACES,
            RowKeys.namespacePolicy(namespace),
            StorageCodec.NAMESPACE_POLICY.encode(policy)));
    proposals.forEach((id, proposal) ->
        batch.put(Table.PROPOSALS, RowKeys.proposal(id), StorageCodec.PROPOSAL.encode(proposal)));
  }
}
