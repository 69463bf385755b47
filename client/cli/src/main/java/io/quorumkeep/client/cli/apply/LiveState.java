// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import com.google.protobuf.Message;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.manifest.Manifest;
import io.quorumkeep.client.cli.manifest.ResourceKind;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.client.cli.manifest.Specs;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetNamespacePolicyRequest;
import io.quorumkeep.v1.GetNamespacePolicyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.ListAliasesRequest;
import io.quorumkeep.v1.ListAliasesResponse;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListGrantsResponse;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.ListNamespacesRequest;
import io.quorumkeep.v1.ListNamespacesResponse;
import io.quorumkeep.v1.ListRolesRequest;
import io.quorumkeep.v1.ListRolesResponse;
import io.quorumkeep.v1.Role;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The resources that have been read from a cluster, as specs. */
final class LiveState {
  private static final int PAGE_SIZE = 1_000;

  private final QuorumkeepAdmin admin;
  private final SortedMap<ResourceRef, Message> specs = new TreeMap<>();
  private final Map<ResourceRef, Key> keys = new HashMap<>();
  private final Set<ResourceRef> builtInRoles = new HashSet<>();
  private final Set<ResourceRef> defaultPolicies = new HashSet<>();
  private final Set<String> namespacesWithAliasesRead = new HashSet<>();
  private boolean accessRead;

  LiveState(QuorumkeepAdmin admin) {
    this.admin = admin;
  }

  SortedMap<ResourceRef, Message> specs() {
    return specs;
  }

  Key key(ResourceRef ref) {
    return Objects.requireNonNull(keys.get(ref));
  }

  boolean isBuiltIn(ResourceRef ref) {
    return builtInRoles.contains(ref);
  }

  /** Reads one resource, or the list that it is in. Returns null if it does not exist. */
  @Nullable Message read(ResourceRef ref) {
    switch (ref.kind()) {
      case POLICY -> {
        GetNamespacePolicyResponse policy = policy(ref);
        add(ref, policy);
        if (!policy.getSet()) {
          defaultPolicies.add(ref);
        }
      }
      case KEY -> findKey(ref).ifPresent(key -> add(ref, key));
      case ALIAS -> readAliases(ref.namespace());
      case ROLE, GRANT -> readAccess();
    }
    return specs.get(ref);
  }

  List<String> namespaces() {
    var request = ListNamespacesRequest.newBuilder().setPageSize(PAGE_SIZE);
    return Pages.of(
            token -> admin.listNamespaces(request.setPageToken(token).build()),
            ListNamespacesResponse::getNextPageToken)
        .flatMap(page -> page.getNamespacesList().stream())
        .map(namespace -> ResourceRef.lastSegment(namespace.getName()))
        .toList();
  }

  /** Reads a namespace's own policy, its aliases, and the keys that are not destroyed. */
  void readNamespace(String namespace) {
    ResourceRef ref = ResourceRef.policy(namespace);
    GetNamespacePolicyResponse policy = policy(ref);
    if (policy.getSet()) {
      add(ref, policy);
    }
    var request = ListKeysRequest.newBuilder().setParent(ref.parent()).setPageSize(PAGE_SIZE);
    Pages.of(
            token -> admin.listKeys(request.setPageToken(token).build()),
            ListKeysResponse::getNextPageToken)
        .flatMap(page -> page.getKeysList().stream())
        .filter(key -> key.getState() != KeyState.KEY_STATE_DESTROYED)
        .forEach(key ->
            add(
                new ResourceRef(
                    ResourceKind.KEY, namespace, ResourceRef.lastSegment(key.getName())),
                key));
    readAliases(namespace);
  }

  void readAliases(String namespace) {
    if (!namespacesWithAliasesRead.add(namespace)) {
      return;
    }
    var request =
        ListAliasesRequest.newBuilder().setParent("namespaces/" + namespace).setPageSize(PAGE_SIZE);
    Pages.of(
            token -> admin.listAliases(request.setPageToken(token).build()),
            ListAliasesResponse::getNextPageToken)
        .flatMap(page -> page.getAliasesList().stream())
        .forEach(alias ->
            add(new ResourceRef(ResourceKind.ALIAS, namespace, alias.getAliasId()), alias));
  }

  /** Whether this is the policy of a namespace that was never given one. */
  boolean isDefaultPolicy(ResourceRef ref) {
    return defaultPolicies.contains(ref);
  }

  /** Returns false if the caller may not list grants, as the administrator of a namespace. */
  boolean readAccessIfAllowed() {
    try {
      readAccess();
      return true;
    } catch (QuorumkeepException.PermissionDenied e) {
      return false;
    }
  }

  /** Reads all roles and grants. */
  void readAccess() {
    if (accessRead) {
      return;
    }
    var roles = ListRolesRequest.newBuilder().setPageSize(PAGE_SIZE);
    Pages.of(
            token -> admin.listRoles(roles.setPageToken(token).build()),
            ListRolesResponse::getNextPageToken)
        .flatMap(page -> page.getRolesList().stream())
        .forEach(role -> add(ResourceRef.role(role.getName()), role));
    var grants = ListGrantsRequest.newBuilder().setPageSize(PAGE_SIZE);
    Pages.of(
            token -> admin.listGrants(grants.setPageToken(token).build()),
            ListGrantsResponse::getNextPageToken)
        .flatMap(page -> page.getGrantsList().stream())
        .forEach(grant -> add(ResourceRef.grant(grant.getName()), grant));
    accessRead = true;
  }

  private GetNamespacePolicyResponse policy(ResourceRef ref) {
    return admin.getNamespacePolicy(
        GetNamespacePolicyRequest.newBuilder().setName(ref.fullName()).build());
  }

  private Optional<Key> findKey(ResourceRef ref) {
    try {
      return Optional.of(
          admin.getKey(GetKeyRequest.newBuilder().setName(ref.fullName()).build()).getKey());
    } catch (QuorumkeepException.NotFound e) {
      return Optional.empty();
    }
  }

  private void add(ResourceRef ref, Message resource) {
    if (specs.size() >= Manifest.MAX_RESOURCES) {
      throw new UsageException(
          "more than " + Manifest.MAX_RESOURCES + " resources; work on fewer namespaces at a time");
    }
    specs.put(ref, Specs.of(ref, resource));
    if (resource instanceof Key key) {
      keys.put(ref, key);
    } else if (resource instanceof Role role && role.getBuiltIn()) {
      builtInRoles.add(ref);
    }
  }
}
