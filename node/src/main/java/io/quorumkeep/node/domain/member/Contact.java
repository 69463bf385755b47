// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

/**
 * The contact details that a node reports about itself.
 *
 * @param disk by which its data directory is known; drawn when that was made
 * @param peerAddress host:port of its peer plane
 * @param clientAddress host:port of its client plane
 */
public record Contact(String disk, String peerAddress, String clientAddress) {
  public static final Contact NONE = new Contact("", "", "");
}
