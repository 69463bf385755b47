// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.MemberContact;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses that a client was given, and those that the nodes advertise. Thread-safe.
 *
 * <p>An advertised address may mean something else where the client runs. It may lead to another
 * cluster with the same CA, or around a proxy whose address a grant requires. So it is used only if
 * its node reports the same cluster and the same caller as a given address did.
 */
public final class MemberList {
  private static final Logger LOG = LoggerFactory.getLogger(MemberList.class);
  private static final int MAX_DISCOVERED = 64;

  /** All after the first label of a host name, if that is more than a top-level domain. */
  private static final Pattern DOMAIN = Pattern.compile("[^.]+(\\..+\\.[a-zA-Z][^.]*)");

  private final List<NodeAddress> given;
  private final boolean discovers;
  private GetNodeStatusResponse reference = GetNodeStatusResponse.getDefaultInstance();
  private long appliedIndex;
  private List<NodeAddress> discovered = List.of();

  public MemberList(List<NodeAddress> given, boolean discovers) {
    this.given = List.copyOf(given);
    this.discovers = discovers;
  }

  List<NodeAddress> given() {
    return given;
  }

  boolean discovers() {
    return discovers;
  }

  /** The gRPC addresses of all members, as far as they are known. */
  synchronized List<NodeAddress> discovered() {
    return discovered;
  }

  /**
   * Those that may be sent a token, which even a probe needs. Other names may mean another cluster
   * here.
   */
  List<NodeAddress> discoveredInGivenDomains() {
    List<String> domains =
        given.stream()
            .map(node -> DOMAIN.matcher(node.host()))
            .filter(Matcher::matches)
            .map(host -> host.group(1))
            .toList();
    return discovered().stream()
        .filter(node -> domains.stream().anyMatch(node.host()::endsWith))
        .toList();
  }

  /** Whether calls may go to the discovered address that reported this. */
  synchronized boolean admits(GetNodeStatusResponse status) {
    return !status.getClusterId().isEmpty()
        && status.getClusterId().equals(reference.getClusterId())
        && status.getCallerAddress().equals(reference.getCallerAddress());
  }

  /** Takes a node's status, and returns whether that changes the discovered addresses. */
  synchronized boolean learn(GetNodeStatusResponse status, boolean isGiven) {
    if (!discovers) {
      return false;
    }
    // A node that is not ready may be left over from a cluster that was replaced.
    if (isGiven && (status.getProblemsCount() == 0 || reference.getClusterId().isEmpty())) {
      appliedIndex = admits(status) ? appliedIndex : 0;
      reference = status;
    }
    if (!admits(status) || status.getAppliedIndex() < appliedIndex) {
      return false;
    }
    appliedIndex = status.getAppliedIndex();
    List<NodeAddress> before = discovered;
    discovered =
        status.getMembersList().stream()
            .flatMap(MemberList::addressOf)
            .limit(MAX_DISCOVERED)
            .toList();
    return !discovered.equals(before);
  }

  private static Stream<NodeAddress> addressOf(MemberContact member) {
    try {
      return NodeAddress.parseList(member.getClientAddress(), NodeAddress.DEFAULT_PORT).stream();
    } catch (IllegalArgumentException e) {
      LOG.debug("the member {} advertises no usable address", member.getNode(), e);
      return Stream.empty();
    }
  }
}
