// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.quorumkeep.client.cli.manifest.ResourceKind;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.client.cli.manifest.Specs;
import io.quorumkeep.v1.DeleteAliasRequest;
import io.quorumkeep.v1.DeleteRoleRequest;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import io.quorumkeep.v1.UpdateRoleRequest;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The difference between a resource in the cluster and in the manifest.
 *
 * @param before null if it is created
 * @param after null if it is pruned
 */
record ResourceChange(ResourceRef ref, @Nullable Message before, @Nullable Message after) {
  String action() {
    if (before == null) {
      return "create";
    }
    return after == null ? "prune" : "update";
  }

  /** The request that makes this change. An update of a key still lacks its etag. */
  Step step() {
    if (after == null) {
      return new Step(this, removal());
    }
    return new Step(this, before == null ? after : update(before, after));
  }

  private Message removal() {
    return switch (ref.kind()) {
      case ALIAS ->
          DeleteAliasRequest.newBuilder().setParent(ref.parent()).setAliasId(ref.id()).build();
      case ROLE -> DeleteRoleRequest.newBuilder().setName(ref.fullName()).build();
      case GRANT -> RevokeGrantRequest.newBuilder().setName(ref.fullName()).build();
      case KEY, POLICY -> throw new IllegalStateException(ref + " must never be pruned");
    };
  }

  private Message update(Message from, Message to) {
    return switch (ref.kind()) {
      case POLICY -> to;
      case KEY ->
          UpdateKeyRequest.newBuilder()
              .setKey(Specs.copy(to, Key.newBuilder()).setName(ref.fullName()))
              .setUpdateMask(keyMask(from, to))
              .build();
      case ROLE -> Specs.copy(to, UpdateRoleRequest.newBuilder()).setName(ref.fullName()).build();
      case ALIAS, GRANT -> Specs.with(to, "replace", true);
    };
  }

  private static FieldMask keyMask(Message from, Message to) {
    Set<String> paths = new TreeSet<>();
    ResourceKind.KEY.differences(from, to).forEach(field -> paths.add(field.root()));
    paths.remove("without_end");
    if (!Specs.manager(from).equals(Specs.manager(to))) {
      paths.add("managed_by");
    }
    // The API changes both periods together.
    List<String> periods = List.of("originator_usage_period", "recipient_usage_period");
    if (!Collections.disjoint(paths, periods)) {
      paths.addAll(periods);
    }
    return FieldMask.newBuilder().addAllPaths(paths).build();
  }
}
