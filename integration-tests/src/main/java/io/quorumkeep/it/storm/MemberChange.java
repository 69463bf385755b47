// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.v1.AddMemberRequest;
import io.quorumkeep.v1.Member;
import io.quorumkeep.v1.MemberState;
import io.quorumkeep.v1.RemoveMemberRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Exchanges a member for the spare node, while other faults may hit either of them. */
final class MemberChange {
  private final StormCluster cluster;

  MemberChange(StormCluster cluster) {
    this.cluster = cluster;
  }

  /** Uses either one {@code member add --replaces}, or an addition followed by a removal. */
  void exchange(NodeProcess leaving, boolean inOneStep) {
    List<Member> members = cluster.status().getMembersList();
    NodeProcess spare = spare(members);
    // A removed node exits, and refuses to start again.
    cluster.supervisor(leaving).mayFail(true);
    AddMemberRequest add =
        AddMemberRequest.newBuilder()
            .setName(spare.name())
            .setReplaces(inOneStep ? leaving.name() : "")
            .build();
    cluster.change(admin -> admin.addMember(add));
    cluster.supervisor(spare).exclusively(() -> startEmpty(spare, members));
    cluster.await(
        spare + " has joined",
        () -> stateOf(spare).equals(Optional.of(MemberState.MEMBER_STATE_ACTIVE)));
    if (!inOneStep) {
      RemoveMemberRequest remove = RemoveMemberRequest.newBuilder().setName(leaving.name()).build();
      cluster.change(admin -> admin.removeMember(remove));
    }
    cluster.await(leaving + " has left", () -> stateOf(leaving).isEmpty());
    cluster.supervisor(leaving).exclusively(cluster.supervisor(leaving)::kill);
    // A new leader may remove the old member before it promotes the new one.
    cluster.await(spare + " votes", cluster::hasAllVoters);
  }

  /** The node that the next exchange brings in. */
  NodeProcess spare() {
    return spare(cluster.status().getMembersList());
  }

  private NodeProcess spare(List<Member> members) {
    return cluster.local().nodes().stream()
        .filter(node -> find(members, node).isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private NodeProcess startEmpty(NodeProcess node, List<Member> members) {
    // The directory itself may be a mount point.
    try (Stream<Path> files = Files.list(Files.createDirectories(node.data()))) {
      for (Path file : files.toList()) {
        LocalCluster.delete(file);
      }
      Fsync.force(node.data());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot empty the disk of " + node, e);
    }
    node.introduce(members);
    cluster.supervisor(node).start();
    return node;
  }

  private Optional<MemberState> stateOf(NodeProcess node) {
    return find(cluster.status().getMembersList(), node).map(Member::getState);
  }

  private static Optional<Member> find(List<Member> members, NodeProcess node) {
    return members.stream().filter(member -> member.getNode().equals(node.name())).findFirst();
  }
}
