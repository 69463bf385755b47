// SPDX-License-Identifier: Apache-2.0
/**
 * Takes, sends, receives and verifies snapshots. Of the adapter, it depends only on {@code
 * storage}.
 *
 * <p>{@code Snapshotter} has its own thread, so entries are applied while it takes a snapshot. It
 * reads only the files that the last snapshot did not have, and purges the log afterward. Members
 * take turns. {@code SnapshotSender} sends small chunks on a connection of its own, because Ratis
 * would keep most of a snapshot in memory.
 *
 * <p>{@code SnapshotScrubber} keeps rereading the files, so that damage is found while other
 * members still have intact copies.
 */
@NullMarked
package io.quorumkeep.raft.ratis.snapshot;

import org.jspecify.annotations.NullMarked;
