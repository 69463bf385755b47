// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.batch.Intent;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateGrantResponse;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListGrantsResponse;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.RevokeGrantResponse;

/** The operations of {@code GrantService}. */
public final class GrantOperations {
  private GrantOperations() {}

  public static OperationGroup<OperationGroup.NoDependencies> group() {
    OperationGroup<OperationGroup.NoDependencies> to = new OperationGroup<>();
    to.change(
        CreateGrantRequest.getDefaultInstance(),
        CreateGrantResponse.getDefaultInstance(),
        request -> new Intent.ChangeGrants(GrantMessages.create(request)));
    to.change(
        RevokeGrantRequest.getDefaultInstance(),
        RevokeGrantResponse.getDefaultInstance(),
        request ->
            new Intent.ChangeGrants(
                new PolicyCommand.Revoke(
                    ReplicatedFields.grantName(request.getName()),
                    ReplicatedFields.optionalProposal(request.getProposal()))));
    to.question(
        ListGrantsRequest.getDefaultInstance(),
        ListGrantsResponse.getDefaultInstance(),
        request -> {
          PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
          String after = page.afterId();
          return (sight, unused) -> {
            Page<Grant, io.quorumkeep.v1.Grant> found =
                page.of(
                    sight.grants().list(after, page.size() + 1, sight::sees), GrantMessages::grant);
            return ListGrantsResponse.newBuilder()
                .addAllGrants(found.messages())
                .setNextPageToken(found.next(Grant::id))
                .build();
          };
        });
    return to;
  }
}
