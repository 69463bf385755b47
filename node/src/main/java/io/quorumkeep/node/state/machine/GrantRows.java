// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.domain.policy.PolicyEvent;
import io.quorumkeep.node.domain.policy.PolicyRules;
import io.quorumkeep.node.domain.policy.Role;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Applies the grant events of one log entry, and writes the changed grants and roles. */
final class GrantRows {

  private final WorkingState state;
  private final EventRows events;
  private final Map<String, Grant> grantsMade = new LinkedHashMap<>();
  private final List<String> grantsRevoked = new ArrayList<>();
  private final Set<String> rolesChanged = new TreeSet<>();

  GrantRows(WorkingState state, EventRows events) {
    this.state = state;
    this.events = events;
  }

  /**
   * Folds an event about grants.
   *
   * @param ordinal events that the same command had before it
   */
  void evolve(long sequence, int ordinal, PolicyEvent event) {
    GrantSet grants = PolicyRules.evolve(state.grants(), event);
    state.put(grants);
    if (event instanceof PolicyEvent.GrantCreated created) {
      grantsMade.put(created.grant().id(), created.grant());
      grantsRevoked.remove(created.grant().id());
    } else if (event instanceof PolicyEvent.GrantReplaced replaced) {
      grantsMade.put(replaced.grant().id(), replaced.grant());
    } else if (event instanceof PolicyEvent.RoleDefined defined) {
      rolesChanged.add(defined.role().id());
      grants.ofRole(defined.role().id()).forEach(grant -> grantsMade.put(grant.id(), grant));
    } else if (event instanceof PolicyEvent.RoleDeleted deleted) {
      rolesChanged.add(deleted.roleId());
    } else {
      String id = ((PolicyEvent.GrantRevoked) event).grantId();
      grantsMade.remove(id);
      grantsRevoked.add(id);
      state.grantCounts().forget(id);
    }
    byte[] row = RowKeys.event(sequence, ordinal);
    events.add(row, RowKeys.grantEvent(row), event);
  }

  void write(KeyValueStore.Batch batch) {
    state.grantCounts().write(batch);
    grantsRevoked.forEach(id -> batch.delete(Table.GRANTS, RowKeys.grant(id)));
    grantsMade.forEach((id, grant) ->
        batch.put(Table.GRANTS, RowKeys.grant(id), StorageCodec.GRANT.encode(grant)));
    for (String id : rolesChanged) {
      Role role = state.grants().roles().find(id);
      if (role == null) {
        batch.delete(Table.CLUSTER, RowKeys.role(id));
      } else {
        batch.put(Table.CLUSTER, RowKeys.role(id), StorageCodec.ROLE.encode(role));
      }
    }
  }
}
