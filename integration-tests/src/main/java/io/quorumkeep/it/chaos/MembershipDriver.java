// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.v1.AddMemberRequest;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.Member;
import io.quorumkeep.v1.MemberState;
import io.quorumkeep.v1.RemoveMemberRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Changes who belongs to a local cluster, and waits until each change is complete. */
public final class MembershipDriver {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(3);

  private final LocalCluster cluster;
  private final QuorumkeepAdmin admin;
  private final Duration timeout;

  /**
   * Makes the drill for a cluster that runs.
   *
   * @param admin must be patient, and know the addresses of all nodes to come
   */
  public MembershipDriver(LocalCluster cluster, QuorumkeepAdmin admin) {
    this(cluster, admin, DEFAULT_TIMEOUT);
  }

  /** As above, for members with much data. */
  MembershipDriver(LocalCluster cluster, QuorumkeepAdmin admin, Duration timeout) {
    this.cluster = cluster;
    this.admin = admin;
    this.timeout = timeout;
  }

  /** New nodes come in, all at the same time. */
  public void add(NodeProcess... nodes) {
    Stream.of(nodes).forEach(node -> invite(node, AddMemberRequest.newBuilder()));
    Stream.of(nodes).forEach(this::awaitMember);
  }

  /** A new node joins that never votes. */
  public void addListener(NodeProcess node) {
    addListeners(List.of(node));
  }

  /** Several do, at the same time. */
  public void addListeners(List<NodeProcess> nodes) {
    nodes.forEach(node -> invite(node, AddMemberRequest.newBuilder().setListener(true)));
    nodes.forEach(this::awaitMember);
  }

  /** A new node takes the place of another, which may be dead. */
  public void replace(NodeProcess old, NodeProcess node) {
    invite(node, AddMemberRequest.newBuilder().setReplaces(old.name()));
    awaitMember(node);
    awaitGone(old);
  }

  /** A member leaves permanently, and its process ends. */
  public void remove(NodeProcess node) {
    admin.removeMember(RemoveMemberRequest.newBuilder().setName(node.name()).build());
    awaitGone(node);
  }

  /**
   * A member dies, and comes back with an empty disk. While only two vote, because a third is not
   * ready yet, no cluster survives that.
   */
  public void loseDisk(NodeProcess node) {
    awaitVotes();
    node.introduce(status());
    node.kill();
    node.loseDisk();
    node.start();
    LocalCluster.awaitReady(node);
  }

  /** A member gets another address. */
  public void move(NodeProcess node) {
    node.stop();
    node.move();
    node.start();
    LocalCluster.awaitReady(node);
  }

  public void restart(NodeProcess node) {
    node.stop();
    node.start();
    LocalCluster.awaitReady(node);
  }

  /** The nodes that belong to the cluster. */
  public List<NodeProcess> members() {
    List<String> names = status().stream().map(Member::getNode).toList();
    return cluster.nodes().stream().filter(node -> names.contains(node.name())).toList();
  }

  /** Waits until all members are active and vote, but for one if their number is even. */
  public void awaitVotes() {
    Await.until(
        "enough members vote",
        timeout,
        () -> {
          List<Member> members = status();
          long voters = members.stream().filter(Member::getVoter).count();
          return members.stream().allMatch(MembershipDriver::isActive)
              && voters >= members.size() - (members.size() + 1) % 2;
        });
  }

  private void invite(NodeProcess node, AddMemberRequest.Builder request) {
    admin.addMember(request.setName(node.name()).build());
    node.introduce(status());
    node.start();
  }

  private void awaitMember(NodeProcess node) {
    Await.until(
        node.name() + " is a member",
        timeout,
        () ->
            !node.isAlive()
                || status().stream()
                    .anyMatch(member -> member.getNode().equals(node.name()) && isActive(member)));
    LocalCluster.awaitReady(node);
  }

  private void awaitGone(NodeProcess node) {
    Await.until(
        node.name() + " has left, and ended",
        timeout,
        () ->
            !node.isAlive()
                && status().stream().noneMatch(member -> member.getNode().equals(node.name())));
  }

  private static boolean isActive(Member member) {
    return member.getState() == MemberState.MEMBER_STATE_ACTIVE;
  }

  private List<Member> status() {
    return admin.getClusterStatus(GetClusterStatusRequest.getDefaultInstance()).getMembersList();
  }
}
