// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.cluster.membership.MemberChanges;
import io.quorumkeep.node.domain.Reason;
import io.quorumkeep.node.domain.batch.Intent;
import io.quorumkeep.node.domain.batch.Outcome;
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
  public record Dependencies(ClusterView cluster, MemberChanges members) {}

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
          var unused = ReplicatedFields.reason(request.getReason());
          String next = request.getNode().isEmpty() ? "" : name("node", request.getNode());
          return (sight, deps) ->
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

  private static Intent.Change add(AddMemberRequest request, List<String> members) {
    var unused = ReplicatedFields.reason(request.getReason());
    return new Intent.AddMember(
        name("name", request.getName()),
        request.getListener(),
        request.getReplaces().isEmpty() ? "" : name("replaces", request.getReplaces()),
        members);
  }

  private static Intent.Change remove(RemoveMemberRequest request, List<String> members) {
    var unused = ReplicatedFields.reason(request.getReason());
    return new Intent.RemoveMember(name("name", request.getName()), members);
  }

  private static String name(String field, String name) {
    return ReplicatedFields.value(field, () -> ClusterView.nodeName(name));
  }

  private static TransferLeadershipResponse leader(Dependencies deps) {
    return TransferLeadershipResponse.newBuilder()
        .setLeader(deps.cluster().status().leader())
        .build();
  }

  /** A change of the members, which is judged by who they are when it is asked for. */
  private record Change<Q extends Message, A extends Message>(
      A answer, BiFunction<Q, List<String>, Intent.Change> read)
      implements Operation<Q, A, Dependencies> {
    @Override
    public Settled settle(Q request, Dependencies deps, @Nullable Reason refused) {
      return Settled.ofMembers(deps.cluster().memberNames());
    }

    @Override
    public Intent.Change read(Q request, Settled settled) {
      return read.apply(request, settled.members());
    }

    @Override
    public CompletableFuture<A> answer(Q request, Outcome outcome, Dependencies deps) {
      return CompletableFuture.completedFuture(answer);
    }
  }
}
