// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.governance.Visibility;
import io.quorumkeep.node.domain.policy.DailyUses;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.KeyUseContext;
import io.quorumkeep.node.domain.policy.KnownCallers;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateGrantResponse;
import io.quorumkeep.v1.GetCallerRequest;
import io.quorumkeep.v1.GetCallerResponse;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListGrantsResponse;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.RevokeGrantResponse;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/** The operations of {@code GrantService}. */
public final class GrantOperations {
  private static final int MAX_RESOURCES = 1_000;

  /** A use that meets the conditions of every allow, and of no deny. */
  private static final KeyUseContext BEST_CASE =
      new KeyUseContext(0, (field, effect) -> effect == GrantEffect.ALLOW, grant -> DailyUses.NONE);

  private GrantOperations() {}

  public static OperationGroup<ClusterView> group() {
    OperationGroup<ClusterView> to = new OperationGroup<>();
    to.add(
        CreateGrantRequest.getDefaultInstance(),
        CreateGrantResponse.getDefaultInstance(),
        new Create());
    to.change(
        RevokeGrantRequest.getDefaultInstance(),
        RevokeGrantResponse.getDefaultInstance(),
        request ->
            new ParsedRequest.ChangeGrants(
                new PolicyCommand.Revoke(
                    RequestFieldParser.grantName(request.getName()),
                    RequestFieldParser.optionalProposal(request.getProposal()),
                    RequestFieldParser.reason(request.getReason()),
                    RequestFieldParser.managedBy(request.getManagedBy()))));
    to.question(
        ListGrantsRequest.getDefaultInstance(),
        ListGrantsResponse.getDefaultInstance(),
        request -> {
          PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
          String after = page.afterId();
          return (visibility, unused) -> {
            Page<Grant, io.quorumkeep.v1.Grant> found =
                page.of(
                    visibility.grants().list(after, page.size() + 1, visibility::sees),
                    GrantMessages::grant);
            return ListGrantsResponse.newBuilder()
                .addAllGrants(found.messages())
                .setNextPageToken(found.next(Grant::id))
                .build();
          };
        });
    to.question(
        GetCallerRequest.getDefaultInstance(),
        GetCallerResponse.getDefaultInstance(),
        request -> (visibility, unused) -> caller(visibility));
    RoleOperations.declare(to);
    return to;
  }

  private static GetCallerResponse caller(Visibility visibility) {
    SortedMap<String, Set<Permission>> allowed =
        visibility
            .grants()
            .forUse(BEST_CASE)
            .permissionsOf(visibility.principal(), MAX_RESOURCES + 1);
    GetCallerResponse.Builder out =
        GetCallerResponse.newBuilder()
            .setPrincipal(visibility.principal().uri())
            .addAllGroups(visibility.grants().groups())
            .setTruncated(allowed.size() > MAX_RESOURCES);
    allowed.forEach((resource, permissions) -> {
      if (!permissions.isEmpty() && out.getAccessCount() < MAX_RESOURCES) {
        out.addAccessBuilder()
            .setResource(resource)
            .addAllPermissionsValue(permissions.stream().map(Permission::number).toList());
      }
    });
    return out.build();
  }

  /** Warns of a principal that nobody has: a deny with a typo would look as if it had worked. */
  private static final class Create
      implements Operation<CreateGrantRequest, CreateGrantResponse, ClusterView> {
    @Override
    public ParsedRequest.Change read(CreateGrantRequest request, Settled settled) {
      var unused = RequestFieldParser.reason(request.getReason());
      return new ParsedRequest.ChangeGrants(GrantMessages.createOrReplace(request));
    }

    @Override
    public CompletableFuture<CreateGrantResponse> answer(
        CreateGrantRequest request, CommandOutcome outcome, ClusterView cluster) {
      CreateGrantResponse.Builder response =
          OperationRegistry.showing(CreateGrantResponse.getDefaultInstance(), outcome).toBuilder();
      KnownCallers callers = cluster.callers();
      if (callers != null) {
        callers
            .whyNobodyMatches(new PrincipalPattern(request.getPrincipal()))
            .ifPresent(why -> response.addWarnings("this grant may match nobody: " + why));
      }
      return CompletableFuture.completedFuture(response.build());
    }
  }
}
