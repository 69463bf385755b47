// SPDX-License-Identifier: Apache-2.0
/**
 * Backups of the whole state: streamed by a running node, and restored as the initial state of a
 * new cluster.
 *
 * <p>{@link io.quorumkeep.node.cluster.backup.BackupSessions} gives out the rows of one moment,
 * encrypted. {@link io.quorumkeep.node.cluster.backup.SuccessorClusterState} turns the state of one
 * cluster into that of the next, whether the rows came from a backup or from the disk of a member
 * that is left.
 *
 * <p><b>A backup holds rows, not files of the store.</b> So it has nothing that was overwritten or
 * deleted before, and any later build can take it. A view of the store keeps the moment, and the
 * log goes on meanwhile.
 *
 * <p><b>The client writes the backup, not the node.</b> A cron job and a Kubernetes {@code CronJob}
 * need only what every client has, and nodes need neither another disk nor access to the storage.
 * Parts are asked for one by one at any node, so neither a load balancer nor the end of a
 * connection gets in the way.
 *
 * <p><b>A restored cluster is another cluster.</b> Its id, its name and its Raft group are new, so
 * old members cannot take part in it. It begins with one member and a snapshot, whether the state
 * came from a backup or from the last disk ({@code SuccessorClusterState}). Material stays bound to
 * the id of the first cluster, so archive escrow copies stay valid, and an erasure brings a new
 * epoch secret by itself.
 *
 * <p><b>After a lost quorum, every entry on the last disk counts,</b> committed or not. Nobody is
 * left who could tell which ones were acknowledged, and what was acknowledged must not be lost.
 */
@NullMarked
package io.quorumkeep.node.cluster.backup;

import org.jspecify.annotations.NullMarked;
