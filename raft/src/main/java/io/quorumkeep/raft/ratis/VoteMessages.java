// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.election.VoteRequest;
import io.quorumkeep.raft.election.VoteResponse;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Status;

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

  /**
   * The call ID carries the incarnation. Older builds ignore it in a reply, and themselves return
   * that of the request, which is 0.
   */
  static RequestVoteReplyProto reply(RequestVoteRequestProto request, VoteResponse response) {
    return RequestVoteReplyProto.newBuilder()
        .setServerReply(
            replyHeader(request.getServerRequest(), response.granted()).toBuilder()
                .setCallId(response.incarnation()))
        .setTerm(response.term())
        .setLastEntry(toProto(response.last()))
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

  static VoteRequest decode(RequestVoteRequestProto request) {
    return new VoteRequest(
        new PeerId(request.getServerRequest().getRequestorId().toStringUtf8()),
        request.getCandidateTerm(),
        fromProto(request.getCandidateLastEntry()),
        request.getPreVote());
  }

  static VoteResponse decode(RequestVoteReplyProto reply) {
    return new VoteResponse(
        new PeerId(reply.getServerReply().getReplyId().toStringUtf8()),
        reply.getServerReply().getCallId(),
        reply.getServerReply().getSuccess(),
        reply.getTerm(),
        fromProto(reply.getLastEntry()));
  }

  /** Says what a failed call means, as the rest of a sentence about the voter. */
  static String describe(Throwable failure) {
    Status status = Status.fromThrowable(failure);
    return switch (status.getCode()) {
      case PERMISSION_DENIED -> "does not accept this node as a member";
      case FAILED_PRECONDITION ->
          status.getDescription() == null
              ? "does not vote yet"
              : "does not vote, because " + status.getDescription();
      case UNAVAILABLE, DEADLINE_EXCEEDED -> "cannot be reached";
      default -> "failed with " + status.getCode();
    };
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
