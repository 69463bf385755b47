// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.audit.checkpoint.Notary;
import io.quorumkeep.node.audit.checkpoint.ProofQueries;
import io.quorumkeep.node.cluster.backup.Backups;
import io.quorumkeep.node.cluster.membership.MemberChanges;
import io.quorumkeep.node.keys.material.CredentialSecrets;
import io.quorumkeep.node.keys.material.Images;
import io.quorumkeep.node.keys.material.Materials;
import io.quorumkeep.node.keys.unseal.SealOrders;
import io.quorumkeep.node.keys.unseal.ShareEntry;
import io.quorumkeep.node.state.query.ArchiveQueries;
import io.quorumkeep.node.state.query.AuditQueries;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.node.state.query.Queries;
import io.quorumkeep.node.state.query.history.HistoryQueries;

/**
 * What a node settles requests with, and what it answers from.
 *
 * @param members sees to it that members come, go and lead
 */
public record Workshop(
    Materials materials,
    Images images,
    CredentialSecrets secrets,
    Queries queries,
    ArchiveQueries archive,
    HistoryQueries history,
    ProofQueries proofs,
    Notary notary,
    AuditQueries audit,
    ClusterView cluster,
    ShareEntry shares,
    SealOrders seals,
    MemberChanges members,
    Backups backups) {}
