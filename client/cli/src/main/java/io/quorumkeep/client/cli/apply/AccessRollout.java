// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import com.google.protobuf.Message;
import io.quorumkeep.client.cli.manifest.ResourceKind;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateRoleRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.Permission;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Orders changes to roles and grants. If the old and the new grants agree on a request, then so
 * does every state in between.
 *
 * <p>A request needs an allow and no deny, so the safe order is: add denies, add allows, remove
 * allows, remove denies. Replacing a grant or role adds and removes in one step, which runs with
 * the removals. If another change relies on what it adds, a temporary grant adds that earlier.
 */
final class AccessRollout {
  static final String TEMPORARY_PREFIX = "apply-temporary-";

  private enum Phase {
    CREATE_ROLES,
    ADD_DENIES,
    ADD_ALLOWS,
    REPLACE_ALLOWS,
    REMOVE_ALLOWS,
    UPDATE_ROLES,
    GRANT_UPDATED_ROLES,
    REMOVE_DENIES,
    REMOVE_TEMPORARY,
    DELETE_ROLES
  }

  /** How the effect of one grant changes, by its own fields or through its role. */
  private record Transition(
      ResourceRef ref,
      GrantScope addedAllow,
      GrantScope removedAllow,
      GrantScope addedDeny,
      GrantScope removedDeny) {
    /** Whether this could decide a request wrongly until the other's additions are in effect. */
    boolean needsAdditionsOf(Transition other) {
      return removedAllow.overlaps(other.addedAllow)
          || addedAllow.overlaps(other.addedDeny)
          || removedDeny.overlaps(other.addedDeny);
    }

    boolean needs(Transition other) {
      return needsAdditionsOf(other) || removedDeny.overlaps(other.removedAllow);
    }
  }

  private final Map<ResourceRef, Message> before;
  private final Map<ResourceRef, Message> after;
  private final Map<ResourceRef, ResourceChange> changes = new TreeMap<>();
  private final Map<ResourceRef, Transition> transitions = new TreeMap<>();

  /** Takes the cluster's specs, and ignores changes to anything but roles and grants. */
  AccessRollout(Map<ResourceRef, Message> current, List<ResourceChange> all) {
    before = current;
    after = new HashMap<>(current);
    for (ResourceChange change : all) {
      if (handles(change.ref())) {
        changes.put(change.ref(), change);
        after.compute(change.ref(), (ref, old) -> change.after());
      }
    }
    Stream.concat(before.keySet().stream(), changes.keySet().stream())
        .filter(ref -> ref.kind() == ResourceKind.GRANT)
        .filter(ref -> changes.containsKey(ref) || updatedRole(ref, before).isPresent())
        .forEach(ref -> transitions.put(ref, transition(ref)));
  }

  static boolean handles(ResourceRef ref) {
    return ref.kind() == ResourceKind.ROLE || ref.kind() == ResourceKind.GRANT;
  }

  /** The requests in order. Temporary grants get this manager, whose next run removes leftovers. */
  List<Step> steps(String manager) {
    Schedule schedule = new Schedule();
    for (ResourceChange change : changes.values()) {
      if (change.ref().kind() == ResourceKind.GRANT) {
        scheduleGrant(change, schedule);
      } else if (change.before() == null) {
        schedule.add(Phase.CREATE_ROLES, change);
      } else {
        schedule.add(change.after() == null ? Phase.DELETE_ROLES : Phase.UPDATE_ROLES, change);
      }
    }
    Iterator<ResourceRef> names =
        Stream.iterate(1, number -> number + 1)
            .map(number -> ResourceRef.grant(TEMPORARY_PREFIX + number))
            .filter(ref -> !before.containsKey(ref) && !after.containsKey(ref))
            .iterator();
    for (Transition transition : transitions.values()) {
      if (needsTemporaryGrant(transition)) {
        scheduleTemporary(transition.ref(), names.next(), manager, schedule);
      }
    }
    return schedule.steps();
  }

  private void scheduleGrant(ResourceChange change, Schedule schedule) {
    ResourceRef ref = change.ref();
    if (isDeny(change.before())) {
      schedule.add(Phase.REMOVE_DENIES, change);
    } else if (change.after() == null) {
      schedule.add(Phase.REMOVE_ALLOWS, change);
    } else if (updatedRole(ref, after).isEmpty()) {
      schedule.add(
          change.before() == null ? addition(change.after()) : Phase.REPLACE_ALLOWS, change);
    } else if (updatedRole(ref, before).isEmpty()) {
      schedule.add(Phase.GRANT_UPDATED_ROLES, change);
    } else {
      // The old grant must not get the new role's permissions, nor the new grant the old role's.
      Message detached = resolve(ref, after);
      schedule.add(Phase.REPLACE_ALLOWS, new ResourceChange(ref, change.before(), detached));
      schedule.add(Phase.GRANT_UPDATED_ROLES, new ResourceChange(ref, detached, change.after()));
    }
  }

  private boolean needsTemporaryGrant(Transition transition) {
    ResourceRef ref = transition.ref();
    boolean addsLate = before.containsKey(ref) || updatedRole(ref, after).isPresent();
    return addsLate
        && transitions.values().stream()
            .anyMatch(other -> other.needsAdditionsOf(transition) && !other.ref().equals(ref));
  }

  private void scheduleTemporary(
      ResourceRef original, ResourceRef name, String manager, Schedule schedule) {
    CreateGrantRequest grant = Objects.requireNonNull(resolve(original, after));
    // Revoking a grant with this permission would itself need approval.
    List<Permission> permissions =
        grant.getPermissionsList().stream()
            .filter(permission -> permission != Permission.PERMISSION_APPROVE_PROPOSAL)
            .toList();
    if (!permissions.isEmpty()) {
      Message copy =
          grant.toBuilder()
              .setGrantId(name.id())
              .setManagedBy(manager)
              .clearPermissions()
              .addAllPermissions(permissions)
              .build();
      schedule.add(addition(copy), new ResourceChange(name, null, copy));
      schedule.add(Phase.REMOVE_TEMPORARY, new ResourceChange(name, copy, null));
    }
  }

  /** What the changes allow anew or no longer deny, in words, by the grant or role that does it. */
  Map<ResourceRef, List<String>> widenings() {
    Map<ResourceRef, List<String>> found = new TreeMap<>();
    transitions.forEach((grant, transition) -> {
      ResourceRef cause =
          changes.containsKey(grant) ? grant : updatedRole(grant, before).orElseThrow();
      List<String> lines = found.computeIfAbsent(cause, ref -> new ArrayList<>());
      transition.addedAllow().describe("is allowed").ifPresent(lines::add);
      transition.removedDeny().describe("is no longer denied").ifPresent(lines::add);
    });
    return found;
  }

  /** The given resources, and those that are not safe to change while these are postponed. */
  Set<ResourceRef> withDependents(Set<ResourceRef> postponed) {
    Set<ResourceRef> all = new HashSet<>(postponed);
    Deque<ResourceRef> queue = new ArrayDeque<>(postponed);
    while (!queue.isEmpty()) {
      for (ResourceRef dependent : dependents(queue.pop())) {
        if (all.add(dependent)) {
          queue.add(dependent);
        }
      }
    }
    return all;
  }

  private List<ResourceRef> dependents(ResourceRef ref) {
    Transition postponed = transitions.get(ref);
    if (postponed == null) {
      return transitions.keySet().stream()
          .filter(grant -> updatedRole(grant, after).equals(Optional.of(ref)))
          .toList();
    }
    return Stream.concat(
            ref.dependency(before.get(ref)).filter(changes::containsKey).stream(),
            transitions.values().stream()
                .filter(other -> other.needs(postponed))
                .map(Transition::ref))
        .toList();
  }

  private Transition transition(ResourceRef ref) {
    CreateGrantRequest old = resolve(ref, before);
    CreateGrantRequest next = resolve(ref, after);
    return new Transition(
        ref,
        GrantScope.difference(Effect.EFFECT_ALLOW, next, old),
        GrantScope.difference(Effect.EFFECT_ALLOW, old, next),
        GrantScope.difference(Effect.EFFECT_DENY, next, old),
        GrantScope.difference(Effect.EFFECT_DENY, old, next));
  }

  /** The role that a grant has in this state, if the permissions of that role change. */
  private Optional<ResourceRef> updatedRole(ResourceRef grant, Map<ResourceRef, Message> state) {
    return grant
        .dependency(state.get(grant))
        .filter(role ->
            before.get(role) instanceof CreateRoleRequest old
                && after.get(role) instanceof CreateRoleRequest next
                && !Set.copyOf(old.getPermissionsList())
                    .equals(Set.copyOf(next.getPermissionsList())));
  }

  /** A grant with the permissions of its role written out. */
  private static @Nullable CreateGrantRequest resolve(
      ResourceRef ref, Map<ResourceRef, Message> state) {
    CreateGrantRequest grant = (CreateGrantRequest) state.get(ref);
    return grant != null
            && state.get(ResourceRef.role(grant.getRole())) instanceof CreateRoleRequest role
        ? grant.toBuilder().clearRole().addAllPermissions(role.getPermissionsList()).build()
        : grant;
  }

  private static Phase addition(Message grant) {
    return isDeny(grant) ? Phase.ADD_DENIES : Phase.ADD_ALLOWS;
  }

  private static boolean isDeny(@Nullable Message spec) {
    return spec instanceof CreateGrantRequest grant && grant.getEffect() == Effect.EFFECT_DENY;
  }

  private static final class Schedule {
    private final Map<Phase, List<Step>> phases = new EnumMap<>(Phase.class);

    void add(Phase phase, ResourceChange change) {
      phases.computeIfAbsent(phase, unused -> new ArrayList<>()).add(change.step());
    }

    List<Step> steps() {
      return phases.values().stream().flatMap(List::stream).toList();
    }
  }
}
