// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

/**
 * The contact details that a node reports about itself.
 *
 * @param disk by which its data directory is known; drawn when that was made
 * @param peerAddress host:port of its peer plane
 * @param clientAddress host:port of its client plane
 * @param site its data center or availability zone; empty if unknown
 * @param preferred whether that is the site where the leader should be
 */
public record Contact(
    String disk, String peerAddress, String clientAddress, String site, boolean preferred) {
  public static final Contact NONE = new Contact("", "", "");

  /** A node whose site is unknown. */
  public Contact(String disk, String peerAddress, String clientAddress) {
    this(disk, peerAddress, clientAddress, "", false);
  }

  /** As feature levels before 11 store it. */
  public Contact withoutSite() {
    return new Contact(disk, peerAddress, clientAddress);
  }
}
