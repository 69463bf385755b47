// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The messages of an election. They are those of Ratis, so that older builds take part. */
final class VoteMessages {
  private VoteMessages() {}

  static RequestVoteRequestProto request(
      RaftGroupMemberId candidate, PeerId voter, long term, LogPosition last, boolean preVote) {
    return RequestVoteRequestProto.newBuilder()
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setRequestorId(candidate.getPeerId().toByteString())
                .setReplyId(ByteString.copyFromUtf8(voter.value()))
                .setRaftGroupId(
                    RaftGroupIdProto.newBuilder().setId(candidate.getGroupId().toByteString())))
        .setCandidateTerm(term)
        .setCandidateLastEntry(toProto(last))
        .setPreVote(preVote)
        .build();
  }

  static RequestVoteReplyProto reply(
      RequestVoteRequestProto request, boolean granted, long term, LogPosition last) {
    return RequestVoteReplyProto.newBuilder()
        .setServerReply(replyHeader(request.getServerRequest(), granted))
        .setTerm(term)
        .setLastEntry(toProto(last))
        .build();
  }

  static RaftRpcReplyProto replyHeader(RaftRpcRequestProto request, boolean success) {
    return RaftRpcReplyProto.newBuilder()
        .setRequestorId(request.getRequestorId())
        .setReplyId(request.getReplyId())
        .setRaftGroupId(request.getRaftGroupId())
        .setCallId(request.getCallId())
        .setSuccess(success)
        .build();
  }

  static LogPosition lastEntry(RequestVoteRequestProto request) {
    return fromProto(request.getCandidateLastEntry());
  }

  static LogPosition lastEntry(RequestVoteReplyProto reply) {
    return fromProto(reply.getLastEntry());
  }

  /** No entry has term 0. Ratis sends that for an empty log. */
  private static LogPosition fromProto(TermIndexProto last) {
    return last.getTerm() == 0
        ? LogPosition.NONE
        : new LogPosition(last.getTerm(), last.getIndex());
  }

  private static TermIndexProto toProto(LogPosition last) {
    return last.equals(LogPosition.NONE)
        ? TermIndexProto.getDefaultInstance()
        : TermIndexProto.newBuilder().setTerm(last.term()).setIndex(last.index()).build();
  }
}
