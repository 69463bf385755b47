// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.config.ElectionTimeouts;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the calls that belong to an election away from Ratis, and gives them to {@link Voter} and
 * {@link Candidate}. The elections of Ratis 3.3.0 do not always end during a change of members.
 */
final class Elections implements ServerInterceptor, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Elections.class);

  private final VoteGuard voteGuard;
  private final ElectionTimeouts timeouts;
  private volatile @Nullable Running running;

  Elections(VoteGuard voteGuard, ElectionTimeouts timeouts) {
    this.voteGuard = voteGuard;
    this.timeouts = timeouts;
  }

  /** Call it when the server has started. */
  void start(ElectionState state, ConfigurationGuard configurations) throws IOException {
    state.startAsFollower();
    Candidate candidate = new Candidate(state, configurations, voteGuard, timeouts);
    Voter voter = new Voter(state, timeouts, ThreadLocalRandom.current().nextLong());
    running = new Running(state.division(), voter, candidate);
    candidate.start();
  }

  /** Why this member's last election made no leader; empty if there was none since the last. */
  Optional<String> problem() {
    Running now = running;
    return now == null ? Optional.empty() : now.candidate().problem();
  }

  @Override
  @SuppressWarnings("unchecked")
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    ServerCallHandler<?, ?> handler = next;
    if (isFor(call, RaftServerProtocolServiceGrpc.getRequestVoteMethod())) {
      handler = ServerCalls.asyncUnaryCall(this::onVoteRequest);
    } else if (isFor(call, RaftServerProtocolServiceGrpc.getStartLeaderElectionMethod())) {
      handler = ServerCalls.asyncUnaryCall(this::onTransfer);
    }
    return ((ServerCallHandler<Q, A>) handler).startCall(call, headers);
  }

  private static boolean isFor(ServerCall<?, ?> call, MethodDescriptor<?, ?> method) {
    return call.getMethodDescriptor().getFullMethodName().equals(method.getFullMethodName());
  }

  private void onVoteRequest(
      RequestVoteRequestProto request, StreamObserver<RequestVoteReplyProto> observer) {
    respond(observer, now -> now.voter().answer(request));
  }

  private void onTransfer(
      StartLeaderElectionRequestProto request,
      StreamObserver<StartLeaderElectionReplyProto> observer) {
    respond(observer, now -> now.candidate().onTransfer(request));
  }

  private <A> void respond(StreamObserver<A> observer, Handler<A> handler) {
    Running now = running;
    if (now == null) {
      observer.onError(Status.UNAVAILABLE.asRuntimeException());
      return;
    }
    A reply;
    try {
      reply = handler.handle(now);
    } catch (IOException | RuntimeException e) {
      if (now.division().getInfo().isAlive()) {
        LOG.warn("cannot take part in an election", e);
      }
      observer.onError(Status.INTERNAL.asRuntimeException());
      return;
    }
    observer.onNext(reply);
    observer.onCompleted();
  }

  @Override
  public void close() {
    Running now = running;
    if (now != null) {
      now.candidate().close();
    }
  }

  @FunctionalInterface
  private interface Handler<A> {
    A handle(Running running) throws IOException;
  }

  private record Running(RaftServer.Division division, Voter voter, Candidate candidate) {}
}
