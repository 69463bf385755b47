// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

/**
 * A node's slot in the Raft configuration.
 *
 * @param votes whether the node counts for quorums
 */
public record RaftPeerSlot(String name, String peerAddress, String clientAddress, boolean votes) {}
