// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The built-in and custom roles at one log position. Immutable. */
public final class RoleSet {
  public static final RoleSet BUILT_IN = of(List.of());

  private final NavigableMap<String, Role> byId;

  private RoleSet(NavigableMap<String, Role> byId) {
    this.byId = byId;
  }

  public static RoleSet of(Collection<Role> custom) {
    NavigableMap<String, Role> byId = new TreeMap<>();
    BuiltInRoles.ALL.forEach(role -> byId.put(role.id(), role));
    custom.forEach(role -> byId.put(role.id(), role));
    return new RoleSet(byId);
  }

  public @Nullable Role find(String id) {
    return byId.get(id);
  }

  /**
   * Roles in the order of their ids.
   *
   * @param after the id after which to begin; empty for the first
   */
  public List<Role> list(String after, int limit) {
    return byId.tailMap(after, false).values().stream().limit(limit).toList();
  }

  /** In the order of their ids. */
  public List<Role> all() {
    return List.copyOf(byId.values());
  }

  /** In the order of their ids. */
  public List<Role> custom() {
    return byId.values().stream().filter(role -> !role.isBuiltIn()).toList();
  }

  public RoleSet builtIn() {
    NavigableMap<String, Role> next = new TreeMap<>(byId);
    next.values().removeIf(role -> !role.isBuiltIn());
    return new RoleSet(next);
  }

  RoleSet with(Role role) {
    NavigableMap<String, Role> next = new TreeMap<>(byId);
    next.put(role.id(), role);
    return new RoleSet(next);
  }

  RoleSet without(String id) {
    NavigableMap<String, Role> next = new TreeMap<>(byId);
    next.remove(id);
    return new RoleSet(next);
  }
}
