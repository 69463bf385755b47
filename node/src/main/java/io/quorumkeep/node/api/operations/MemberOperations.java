// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.cluster.membership.MembershipAdmin;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.member.Member;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.v1.AddMemberRequest;
import io.quorumkeep.v1.AddMemberResponse;
import io.quorumkeep.v1.MemberState;
import io.quorumkeep.v1.RemoveMemberRequest;
import io.quorumkeep.v1.RemoveMemberResponse;
import io.quorumkeep.v1.TransferLeadershipRequest;
import io.quorumkeep.v1.TransferLeadershipResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The operations of {@code ClusterService} that say who belongs to the cluster, and who leads. */
public final class MemberOperations {
  private MemberOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(ClusterView cluster, MembershipAdmin members) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.add(
        AddMemberRequest.getDefaultInstance(),
        AddMemberResponse.getDefaultInstance(),
        new Change<>(AddMemberResponse.getDefaultInstance(), MemberOperations::add));
    to.add(
        RemoveMemberRequest.getDefaultInstance(),
        RemoveMemberResponse.getDefaultInstance(),
        new Change<>(RemoveMemberResponse.getDefaultInstance(), MemberOperations::remove));
    to.longQuestion(
        TransferLeadershipRequest.getDefaultInstance(),
        TransferLeadershipResponse.getDefaultInstance(),
        request -> {
          var unused = RequestFieldParser.reason(request.getReason());
          String next = request.getNode().isEmpty() ? "" : name("node", request.getNode());
          return (visibility, deps) ->
              deps.members().transferLeadership(next).thenApply(done -> leader(deps));
        });
    return to;
  }

  /** One of the first members is active, also before it has said how it is reached. */
  static MemberState state(@Nullable Member member) {
    return member == null
        ? MemberState.MEMBER_STATE_ACTIVE
        : MemberState.forNumber(member.state().number());
  }

  private static ParsedRequest.Change add(AddMemberRequest request, List<String> members) {
    var unused = RequestFieldParser.reason(request.getReason());
    return new ParsedRequest.AddMember(
        name("name", request.getName()),
        request.getListener(),
        request.getReplaces().isEmpty() ? "" : name("replaces", request.getReplaces()),
        members);
  }

  private static ParsedRequest.Change remove(RemoveMemberRequest request, List<String> members) {
    var unused = RequestFieldParser.reason(request.getReason());
    return new ParsedRequest.RemoveMember(name("name", request.getName()), members);
  }

  private static String name(String field, String name) {
    return RequestFieldParser.value(field, () -> ClusterView.nodeName(name));
  }

  private static TransferLeadershipResponse leader(Dependencies deps) {
    return TransferLeadershipResponse.newBuilder()
        .setLeader(deps.cluster().status().leader())
        .build();
  }

  /** A change of the members, which is evaluated by who they are when it is asked for. */
  private record Change<Q extends Message, A extends Message>(
      A answer, BiFunction<Q, List<String>, ParsedRequest.Change> read)
      implements Operation<Q, A, Dependencies> {
    @Override
    public Settled settle(Q request, Dependencies deps, @Nullable RejectionReason refused) {
      return Settled.ofMembers(deps.cluster().memberNames());
    }

    @Override
    public ParsedRequest.Change read(Q request, Settled settled) {
      return read.apply(request, settled.members());
    }

    @Override
    public CompletableFuture<A> answer(Q request, CommandOutcome outcome, Dependencies deps) {
      return CompletableFuture.completedFuture(answer);
    }
  }
}
