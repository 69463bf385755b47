// SPDX-License-Identifier: Apache-2.0
/**
 * The log, vote and configuration files of a member, and the checks that Ratis does not make on
 * them. It depends on no other package of the adapter.
 *
 * <p>Ratis fsyncs files but no directory, so a power cut could undo a vote, a term or the name of a
 * log file. {@code RatisStorageDirectory} therefore fsyncs the directory before a vote or an entry
 * counts. That works on every file system. A node refuses to start only where nothing is durable,
 * such as in memory.
 */
@NullMarked
package io.quorumkeep.raft.ratis.storage;

import org.jspecify.annotations.NullMarked;
