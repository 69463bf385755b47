// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.kmip;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.common.KmipPermissions;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.GetNamespaceRequest;
import io.quorumkeep.v1.Grant;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListGrantsResponse;
import io.quorumkeep.v1.Namespace;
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
    if (!exists(grantId)) {
      checkEarlierUse(principal(name));
    }
    create(grant.build());
    optionally(
        "the namespace is not declared, so it is listed only once it has a key", this::declare);
    allowRandomBytes();
  }

  private void allowRandomBytes() {
    String consequence = "RNG Retrieve needs the grant " + RANDOM_GRANT + ", which was not created";
    CreateGrantRequest grant =
        grant(RANDOM_GRANT, "spiffe://" + trustDomain + "/kmip/*", "*")
            .addPermissions(Permission.PERMISSION_GENERATE_RANDOM_BYTES)
            .build();
    try {
      optionally(consequence, () -> create(grant));
    } catch (UsageException e) {
      invocation.message("warning: " + consequence + ": another grant has that name");
    }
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
    Namespace found = readNamespace();
    if (!found.getDeclared()) {
      var unused =
          invocation
              .admin()
              .call(
                  KeyServiceGrpc.getSetNamespaceMethod(),
                  SetNamespaceRequest.newBuilder()
                      .setName("namespaces/" + namespace)
                      .setDescription("KMIP")
                      .build());
    }
  }

  private Namespace readNamespace() {
    GetNamespaceRequest request =
        GetNamespaceRequest.newBuilder().setName("namespaces/" + namespace).build();
    return invocation.admin().call(KeyServiceGrpc.getGetNamespaceMethod(), request).getNamespace();
  }

  /** False if the caller may not list grants. */
  private boolean exists(String grantId) {
    try {
      return grants().anyMatch(grant -> grant.getName().equals("grants/" + grantId));
    } catch (QuorumkeepException.PermissionDenied unknown) {
      return false;
    }
  }

  /**
   * A new grant gives access to the keys that are there, and to every certificate of its principal.
   */
  private void checkEarlierUse(String principal) {
    optionally(
        "it is not known whether the namespace has keys, or whether this client was locked out",
        () -> {
          Namespace found = readNamespace();
          if (found.getInUse()) {
            invocation.message(
                "warning: namespaces/"
                    + namespace
                    + " has keys already, and this client can retrieve them");
          }
          if (found.getInUse() || found.getDeclared()) {
            checkLockout(principal);
          }
        });
  }

  private void checkLockout(String principal) {
    RevocationSearch.Result revocation = new RevocationSearch(invocation.admin()).of(principal);
    if (revocation == RevocationSearch.Result.FOUND && !invocation.has("--revive")) {
      throw new UsageException(
          ("a grant of "
                  + principal
                  + " was revoked, and a new one would let its old certificates in again.")
              + " Choose another --name, or pass --revive if no certificate was stolen.");
    }
    if (revocation != RevocationSearch.Result.NONE) {
      invocation.message(
          "warning: every unexpired certificate of "
              + principal
              + " works from now on, also one that was locked out");
    }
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
    }
  }
}
