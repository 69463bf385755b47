// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.policy.Role;
import io.quorumkeep.node.domain.policy.RoleCommand;
import io.quorumkeep.node.domain.policy.RoleRules;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.v1.CreateRoleRequest;
import io.quorumkeep.v1.CreateRoleResponse;
import io.quorumkeep.v1.DeleteRoleRequest;
import io.quorumkeep.v1.DeleteRoleResponse;
import io.quorumkeep.v1.GetRoleRequest;
import io.quorumkeep.v1.GetRoleResponse;
import io.quorumkeep.v1.ListRolesRequest;
import io.quorumkeep.v1.ListRolesResponse;
import io.quorumkeep.v1.UpdateRoleRequest;
import io.quorumkeep.v1.UpdateRoleResponse;

/** The operations of {@code GrantService} that are about roles. */
final class RoleOperations {
  private static final int MAX_DESCRIPTION = 256;

  private RoleOperations() {}

  static void declare(OperationGroup<ClusterView> to) {
    to.change(
        CreateRoleRequest.getDefaultInstance(),
        CreateRoleResponse.getDefaultInstance(),
        request -> new ParsedRequest.ChangeRole(create(request)));
    to.change(
        UpdateRoleRequest.getDefaultInstance(),
        UpdateRoleResponse.getDefaultInstance(),
        request -> new ParsedRequest.ChangeRole(update(request)));
    to.change(
        DeleteRoleRequest.getDefaultInstance(),
        DeleteRoleResponse.getDefaultInstance(),
        request ->
            new ParsedRequest.ChangeRole(
                new RoleCommand.Delete(RequestFieldParser.roleName("name", request.getName()))));
    to.question(
        GetRoleRequest.getDefaultInstance(),
        GetRoleResponse.getDefaultInstance(),
        RoleOperations::get);
    to.question(
        ListRolesRequest.getDefaultInstance(),
        ListRolesResponse.getDefaultInstance(),
        RoleOperations::list);
  }

  static io.quorumkeep.v1.Role message(Role role) {
    var out =
        io.quorumkeep.v1.Role.newBuilder()
            .setName(Role.PREFIX + role.id())
            .setBuiltIn(role.isBuiltIn())
            .setDescription(role.description());
    role.permissions().forEach(permission -> out.addPermissionsValue(permission.number()));
    if (!role.isBuiltIn() && !role.managedBy().isEmpty()) {
      out.setManagedBy(role.managedBy());
    }
    return out.build();
  }

  private static RoleCommand create(CreateRoleRequest request) {
    return new RoleCommand.Create(
        new Role(
            RequestFieldParser.resourceId("role_id", request.getRoleId(), "a role"),
            GrantMessages.permissions(request.getPermissionsValueList()),
            description(request.getDescription()),
            RequestFieldParser.managedBy(request.getManagedBy())));
  }

  private static RoleCommand update(UpdateRoleRequest request) {
    return new RoleCommand.Update(
        RequestFieldParser.roleName("name", request.getName()),
        GrantMessages.permissions(request.getPermissionsValueList()),
        request.hasDescription() ? description(request.getDescription()) : null,
        request.hasManagedBy() ? RequestFieldParser.managedBy(request.getManagedBy()) : null,
        RequestFieldParser.optionalProposal(request.getProposal()));
  }

  private static String description(String text) {
    return RequestFieldParser.text("description", text, MAX_DESCRIPTION);
  }

  private static OperationGroup.Reply<GetRoleResponse, ClusterView> get(GetRoleRequest request) {
    String id = RequestFieldParser.roleName("name", request.getName());
    return (visibility, unused) -> {
      Role role = visibility.roles().find(id);
      if (role == null) {
        throw RequestRejectedException.of(RoleRules.NOT_FOUND);
      }
      return GetRoleResponse.newBuilder().setRole(message(role)).build();
    };
  }

  private static OperationGroup.Reply<ListRolesResponse, ClusterView> list(
      ListRolesRequest request) {
    PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    String after = page.afterId();
    return (visibility, unused) -> {
      Page<Role, io.quorumkeep.v1.Role> found =
          page.of(visibility.roles().list(after, page.size() + 1), RoleOperations::message);
      return ListRolesResponse.newBuilder()
          .addAllRoles(found.messages())
          .setNextPageToken(found.next(Role::id))
          .build();
    };
  }
}
