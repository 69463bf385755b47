// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.v1.SetNamespaceRequest;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Declared namespaces as the {@link ReferenceModel} sees them. A run reaches no limit. */
final class NamespaceModel implements AreaModel {
  private final Map<String, String> descriptions = new TreeMap<>();

  @Override
  public Set<String> operations() {
    return Set.of("CHANGE_NAMESPACES");
  }

  @Override
  public String evaluate(AuditRecord record, SimRequest call) {
    return "";
  }

  @Override
  public void follow(AuditRecord record, SimRequest call) {
    if (call.request() instanceof SetNamespaceRequest set) {
      descriptions.put(set.getName(), set.getDescription());
    } else {
      descriptions.remove(record.resource());
    }
  }

  @Override
  public Object expected() {
    return descriptions;
  }

  @Override
  public Object found(StateReader state) {
    Map<String, String> found = new TreeMap<>();
    for (String name : state.declaredNamespaces("", Integer.MAX_VALUE)) {
      found.put("namespaces/" + name, Objects.requireNonNull(state.namespace(name)).description());
    }
    return found;
  }
}
