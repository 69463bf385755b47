// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.kmip;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.common.KmipPermissions;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.GetNamespaceRequest;
import io.quorumkeep.v1.GetNamespaceResponse;
import io.quorumkeep.v1.Grant;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListGrantsResponse;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.SetNamespaceRequest;
import java.util.Set;
import java.util.stream.Stream;

/** Creates what a KMIP client needs in the cluster. What exists already stays as it is. */
record ClientAccess(CommandContext invocation, String namespace, String trustDomain) {
  private static final String RANDOM_GRANT = "kmip-random";

  String principal(String name) {
    return "spiffe://" + trustDomain + "/kmip/" + namespace + "/" + name;
  }

  void create(String grantId, String name, boolean readsCompromised) {
    CreateGrantRequest.Builder grant =
        grant(grantId, principal(name), "namespaces/" + namespace + "/keys/*")
            .addAllPermissions(KmipPermissions.ON_NAMESPACE);
    if (readsCompromised) {
      grant.addPermissions(Permission.PERMISSION_RETRIEVE_COMPROMISED_KEY);
    }
    create(grant.build());
    optionally(
        "the namespace is not declared, so it is listed only once it has a key", this::declare);
    optionally(
        "RNG Retrieve needs the grant " + RANDOM_GRANT + ", which was not created",
        () ->
            create(
                grant(RANDOM_GRANT, "spiffe://" + trustDomain + "/kmip/*", "*")
                    .addPermissions(Permission.PERMISSION_GENERATE_RANDOM_BYTES)
                    .build()));
  }

  private static CreateGrantRequest.Builder grant(String id, String principal, String resource) {
    return CreateGrantRequest.newBuilder()
        .setGrantId(id)
        .setEffect(Effect.EFFECT_ALLOW)
        .setPrincipal(principal)
        .setResource(resource);
  }

  private void create(CreateGrantRequest wanted) {
    String name = "grants/" + wanted.getGrantId();
    try {
      invocation.reportOffsite(invocation.admin().createGrant(wanted));
      invocation.message("created " + name + " for " + wanted.getPrincipal());
    } catch (QuorumkeepException e) {
      if (!e.reason().equals("GRANT_ALREADY_EXISTS")) {
        throw e;
      }
      if (grants().noneMatch(each -> each.getName().equals(name) && isSame(each, wanted))) {
        throw new UsageException(
            name + " exists, but differs; revoke it, or choose another name with --grant", e);
      }
    }
  }

  private Stream<Grant> grants() {
    return Pages.of(
            token ->
                invocation
                    .admin()
                    .listGrants(ListGrantsRequest.newBuilder().setPageToken(token).build()),
            ListGrantsResponse::getNextPageToken)
        .flatMap(page -> page.getGrantsList().stream());
  }

  private static boolean isSame(Grant existing, CreateGrantRequest wanted) {
    return existing.getEffect() == wanted.getEffect()
        && existing.getPrincipal().equals(wanted.getPrincipal())
        && existing.getResource().equals(wanted.getResource())
        && Set.copyOf(existing.getPermissionsList())
            .equals(Set.copyOf(wanted.getPermissionsList()));
  }

  private void declare() {
    String name = "namespaces/" + namespace;
    QuorumkeepAdmin admin = invocation.admin();
    GetNamespaceResponse found =
        admin.call(
            KeyServiceGrpc.getGetNamespaceMethod(),
            GetNamespaceRequest.newBuilder().setName(name).build());
    if (found.getNamespace().getDeclared()) {
      return;
    }
    if (found.getNamespace().getInUse()) {
      invocation.message(
          "warning: " + name + " has keys already, and this client can retrieve them");
    }
    var unused =
        admin.call(
            KeyServiceGrpc.getSetNamespaceMethod(),
            SetNamespaceRequest.newBuilder().setName(name).setDescription("KMIP").build());
  }

  /** An administrator of one namespace may lack the right. The client works all the same. */
  private void optionally(String consequence, Runnable step) {
    try {
      step.run();
    } catch (QuorumkeepException e) {
      if (!e.reason().equals("PERMISSION_DENIED")) {
        throw e;
      }
      invocation.message("warning: " + consequence + ": " + e.getMessage());
    } catch (UsageException e) {
      invocation.message("warning: " + consequence + ": another grant has that name");
    }
  }
}
