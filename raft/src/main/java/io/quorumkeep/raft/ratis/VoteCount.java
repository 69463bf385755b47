// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.thirdparty.io.grpc.Status;

/** The responses to one round of pre-votes or votes. Confined to the candidate's thread. */
final class VoteCount {
  private final PeerId self;
  private final Voters voters;
  private final long term;
  private final LogPosition last;
  private final Set<PeerId> granted = new HashSet<>();
  private final Map<PeerId, String> refusals = new HashMap<>();
  private long highestTerm;

  VoteCount(PeerId self, Voters voters, long term, LogPosition last) {
    this.self = self;
    this.voters = voters;
    this.term = term;
    this.last = last;
    this.highestTerm = term;
    granted.add(self);
  }

  long term() {
    return term;
  }

  LogPosition last() {
    return last;
  }

  long highestTerm() {
    return highestTerm;
  }

  /** Whom to ask, in the order of their names. */
  List<PeerId> others() {
    return voters
        .all()
        .filter(voter -> !voter.equals(self))
        .sorted(Comparator.comparing(PeerId::value))
        .toList();
  }

  void add(PeerId voter, RequestVoteReplyProto reply) {
    String sender = reply.getServerReply().getReplyId().toStringUtf8();
    if (!sender.equals(voter.value())) {
      refusals.put(voter, "is not at its address, where " + sender + " responds");
      return;
    }
    highestTerm = Math.max(highestTerm, reply.getTerm());
    if (reply.getTerm() > term) {
      refusals.put(voter, "is in a later term");
    } else if (reply.getServerReply().getSuccess()) {
      granted.add(voter);
    } else if (VoteMessages.lastEntry(reply).isNewerThan(last)) {
      refusals.put(voter, "has a newer log");
    } else {
      refusals.put(voter, "follows a leader or another candidate");
    }
  }

  void fail(PeerId voter, Throwable failure) {
    Status status = Status.fromThrowable(failure);
    refusals.put(
        voter,
        switch (status.getCode()) {
          case PERMISSION_DENIED -> "does not accept this node as a member";
          case FAILED_PRECONDITION ->
              status.getDescription() == null
                  ? "does not vote yet"
                  : "does not vote, because " + status.getDescription();
          case UNAVAILABLE, DEADLINE_EXCEEDED -> "cannot be reached";
          default -> "failed with " + status.getCode();
        });
  }

  boolean isWon() {
    return highestTerm == term && voters.isQuorum(granted::contains);
  }

  /** Whether no further response can win the round. */
  boolean isLost() {
    return highestTerm > term || !voters.isQuorum(voter -> !refusals.containsKey(voter));
  }

  boolean isComplete() {
    return granted.size() + refusals.size() > others().size();
  }

  /** Why each missing vote is missing. */
  String missingVotes() {
    return others().stream()
        .filter(voter -> !granted.contains(voter))
        .map(voter -> voter + " " + refusals.getOrDefault(voter, "did not respond in time"))
        .collect(Collectors.joining("; "));
  }
}
