// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.ratis.MemberChangeCase.Step;
import io.quorumkeep.raft.ratis.ScriptedNetwork.Route;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** Keeps a change at the step of a case. It holds back only what one leader does in one term. */
final class MemberChangeHold implements ScriptedNetwork.Rule {
  private final Step step;
  private final String subject;
  private final List<String> receivers;
  private final RaftServer.Division leader;
  private final long term;
  private final long firstIndex;
  private final Set<String> acknowledging = ConcurrentHashMap.newKeySet();
  private volatile long heldIndex = Long.MAX_VALUE;
  private volatile boolean stoppedSubject;

  MemberChangeHold(MemberChangeCase held, RaftServer.Division leader) {
    this.step = held.step();
    this.subject = held.subject();
    this.receivers = held.receivers();
    this.leader = leader;
    this.term = leader.getInfo().getCurrentTerm();
    this.firstIndex = leader.getRaftLog().getNextIndex();
  }

  /** Whether the leader is still the one that this holds. */
  boolean isInEffect() {
    return leader.getInfo().isLeader() && leader.getInfo().getCurrentTerm() == term;
  }

  boolean isReached() {
    if (!step.isJoint() && !step.isFinal()) {
      return stoppedSubject;
    }
    RaftConfiguration latest = leader.getRaftConf();
    return latest.getLogEntryIndex() >= firstIndex
        && (step.isJoint() || latest.getPreviousPeers().isEmpty())
        && acknowledging.containsAll(receivers);
  }

  @Override
  public @Nullable Object request(Route route, Object message) {
    if (stopsSubject(route, message)) {
      stoppedSubject = true;
      return null;
    }
    if (!(message instanceof AppendEntriesRequestProto append) || append.getLeaderTerm() != term) {
      return message;
    }
    append.getEntriesList().stream()
        .filter(this::isHeld)
        .forEach(held -> heldIndex = held.getIndex());
    List<LogEntryProto> earlier =
        append.getEntriesList().stream().filter(entry -> entry.getIndex() < heldIndex).toList();
    if (receivers.contains(route.callee()) || earlier.size() == append.getEntriesCount()) {
      return message;
    }
    return earlier.isEmpty()
        ? null
        : append.toBuilder().clearEntries().addAllEntries(earlier).build();
  }

  private boolean stopsSubject(Route route, Object message) {
    return step == Step.TERM
        ? route.caller().equals(subject) && route.method().equals(TermDiscovery.METHOD)
        : step == Step.SNAPSHOT
            && message instanceof InstallSnapshotRequestProto install
            && install.getLeaderTerm() == term
            && install.getSnapshotChunk().getRequestIndex() > 0;
  }

  private boolean isHeld(LogEntryProto entry) {
    return entry.hasConfigurationEntry()
        && entry.getIndex() >= firstIndex
        && (entry.getConfigurationEntry().getOldPeersCount() > 0 ? step.isJoint() : step.isFinal());
  }

  @Override
  public boolean deliversResponse(Route route, Object message) {
    if (message instanceof AppendEntriesReplyProto reply
        && reply.getTerm() == term
        && reply.getMatchIndex() >= heldIndex) {
      acknowledging.add(route.callee());
      return false;
    }
    return true;
  }
}
