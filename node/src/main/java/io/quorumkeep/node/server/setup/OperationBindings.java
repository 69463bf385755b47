// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.api.operations.AliasOperations;
import io.quorumkeep.node.api.operations.ArchiveOperations;
import io.quorumkeep.node.api.operations.AuditOperations;
import io.quorumkeep.node.api.operations.BackupOperations;
import io.quorumkeep.node.api.operations.CheckpointOperations;
import io.quorumkeep.node.api.operations.ClusterOperations;
import io.quorumkeep.node.api.operations.CredentialOperations;
import io.quorumkeep.node.api.operations.ErasureOperations;
import io.quorumkeep.node.api.operations.EvidenceOperations;
import io.quorumkeep.node.api.operations.GovernanceOperations;
import io.quorumkeep.node.api.operations.GrantOperations;
import io.quorumkeep.node.api.operations.HistoryOperations;
import io.quorumkeep.node.api.operations.KeyOperations;
import io.quorumkeep.node.api.operations.MemberOperations;
import io.quorumkeep.node.api.operations.OperationGroup;
import io.quorumkeep.node.api.operations.OperationRouter;
import io.quorumkeep.node.api.operations.SealOperations;
import io.quorumkeep.node.api.operations.TokenOperations;
import io.quorumkeep.node.audit.checkpoint.Notary;
import io.quorumkeep.node.audit.checkpoint.ProofQueries;
import io.quorumkeep.node.cluster.backup.Backups;
import io.quorumkeep.node.cluster.membership.Roster;
import io.quorumkeep.node.keys.material.CredentialSecrets;
import io.quorumkeep.node.keys.material.Images;
import io.quorumkeep.node.keys.material.Materials;
import io.quorumkeep.node.keys.unseal.SealOrders;
import io.quorumkeep.node.keys.unseal.ShareEntry;
import io.quorumkeep.node.runtime.time.Job;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.query.ArchiveQueries;
import io.quorumkeep.node.state.query.AuditQueries;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.node.state.query.Queries;
import io.quorumkeep.node.state.query.history.HistoryQueries;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;

/** Gives each group of API operations the parts of a replica that it needs, and no others. */
public record OperationBindings(
    ReplicaPorts ports,
    ReplicaSettings settings,
    ClusterStateMachine stateMachine,
    Materials materials,
    Images images,
    Notary notary,
    AuditQueries audit,
    ClusterView cluster,
    ShareEntry shares,
    SealOrders seals,
    Roster roster,
    Backups backups) {

  public OperationRouter router() {
    KeyValueStore store = ports.store();
    Scheduler reader = ports.threads().of(Job.READER);
    Scheduler scans = ports.threads().of(Job.HISTORIAN);
    Queries queries = new Queries(store, stateMachine::usage, reader);
    ArchiveQueries archive = new ArchiveQueries(store, ports.sealer());
    HistoryQueries history = new HistoryQueries(store, scans, settings.scans());
    ProofQueries proofs = new ProofQueries(store, scans);
    CredentialSecrets secrets = new CredentialSecrets(materials, new StateReader(store));
    return new OperationRouter(reader)
        .bind(KeyOperations.group(), new KeyOperations.Dependencies(materials, queries))
        .bind(AliasOperations.group(), queries)
        .bind(GrantOperations.group(), OperationGroup.NoDependencies.INSTANCE)
        .bind(CredentialOperations.group(), new CredentialOperations.Dependencies(secrets, queries))
        .bind(TokenOperations.group(), new TokenOperations.Dependencies(materials, queries))
        .bind(GovernanceOperations.group(), queries)
        .bind(
            ArchiveOperations.group(),
            new ArchiveOperations.Dependencies(materials, images, queries, archive))
        .bind(ErasureOperations.group(), new ErasureOperations.Dependencies(queries, cluster))
        .bind(HistoryOperations.group(), history)
        .bind(
            ClusterOperations.group(),
            new ClusterOperations.Dependencies(queries, cluster, roster.changes()))
        .bind(SealOperations.group(), new SealOperations.Dependencies(shares, seals))
        .bind(AuditOperations.group(), audit)
        .bind(
            MemberOperations.group(), new MemberOperations.Dependencies(cluster, roster.changes()))
        .bind(BackupOperations.group(), backups)
        .bind(CheckpointOperations.group(), new CheckpointOperations.Dependencies(proofs, notary))
        .bind(EvidenceOperations.group(), new EvidenceOperations.Dependencies(queries, shares))
        .requireComplete();
  }
}
