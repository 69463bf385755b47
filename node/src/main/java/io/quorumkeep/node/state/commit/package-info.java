// SPDX-License-Identifier: Apache-2.0
/**
 * Group commit: batches requests into Raft log entries. It knows no key and decides nothing.
 *
 * <p>Read {@link io.quorumkeep.node.state.commit.GroupCommit} first. It puts requests into the open
 * batch and batches into entries. It gives each request its outcome after the entry was applied
 * here. Callers come in by {@link io.quorumkeep.node.state.commit.RequestSubmitter}, and the node
 * itself by {@link io.quorumkeep.node.state.commit.InternalCommands}.
 *
 * <p><b>A batch is forwarded in its encoded form.</b> The node that took the requests encodes them
 * once, and the leader joins the batches as bytes. The repeated fields of protobuf allow that.
 *
 * <p><b>Rounds are few and full.</b> A round of the log has a fixed cost on every member: appends,
 * fsyncs and hand-overs between threads. So a node has only one batch in flight, and none while it
 * is behind with its responses. {@link io.quorumkeep.node.state.commit.BatchController} has the
 * rules that delay a batch or limit its size.
 *
 * <p><b>A batch of unknown outcome is proposed again, and acts once.</b> The state knows which
 * batches of each process were applied ({@code BatchDeduplicator}), and skips a second copy. A
 * caller hears {@code OUTCOME_UNKNOWN} only when its time is over.
 *
 * <p><b>Callers share the room of a node.</b> A principal gets at most half of the room that the
 * others leave. Principals take turns in batches ({@code FairQuota}, {@code FairQueue}).
 */
@NullMarked
package io.quorumkeep.node.state.commit;

import org.jspecify.annotations.NullMarked;
