// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateRoleRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.Permission;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks every intermediate state of random rollouts against a model of access decisions. */
@Tag("slow")
class AccessRolloutTest {
  private static final int SEEDS = 3_000;
  private static final List<Permission> PERMISSIONS =
      List.of(Permission.PERMISSION_ENCRYPT, Permission.PERMISSION_DECRYPT);
  private static final List<String> ROLES = List.of("roles/one", "roles/two");

  @Test
  void givenRandomChanges_whenRolledOut_thenNoStateContradictsBothTheOldAndTheNewGrants() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      Map<ResourceRef, Message> before = randomState(random);
      Map<ResourceRef, Message> after = edit(before, random);

      assertThat(rollOut(seed, before, after, changes(before, after)))
          .as("seed %d", seed)
          .isEqualTo(after);
    }
  }

  @Test
  void givenPostponedChange_whenTheRestIsRolledOut_thenNoStateContradictsBoth() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      Map<ResourceRef, Message> before = randomState(random);
      Map<ResourceRef, Message> after = edit(before, random);
      List<ResourceChange> all = changes(before, after);
      for (ResourceChange waiting : all) {
        Set<ResourceRef> postponed =
            new AccessRollout(before, all).withDependents(Set.of(waiting.ref()));
        List<ResourceChange> rest =
            all.stream().filter(change -> !postponed.contains(change.ref())).toList();

        assertThat(rollOut(seed, before, after, rest).get(waiting.ref()))
            .isEqualTo(waiting.before());
      }
    }
  }

  private static Map<ResourceRef, Message> rollOut(
      int seed,
      Map<ResourceRef, Message> before,
      Map<ResourceRef, Message> after,
      List<ResourceChange> changes) {
    int old = allowed(before);
    int agreed = ~(old ^ allowed(after));
    Map<ResourceRef, Message> state = new TreeMap<>(before);
    for (Step step : new AccessRollout(before, changes).steps("apply")) {
      state.compute(step.ref(), (ref, spec) -> step.change().after());
      assertThat(allowed(state) & agreed)
          .as("seed %d, after %s", seed, step)
          .isEqualTo(old & agreed);
    }
    return state;
  }

  /** One bit for each possible request. Only p/a is in the group. */
  private static int allowed(Map<ResourceRef, Message> state) {
    int bits = 0;
    for (Set<String> caller : List.of(Set.of("p/a", "p/*", "group:g"), Set.of("p/b", "p/*"))) {
      for (Set<String> key : List.of(Set.of("k/a", "*"), Set.of("*"))) {
        for (Permission permission : PERMISSIONS) {
          Set<Effect> effects = EnumSet.noneOf(Effect.class);
          for (Message spec : state.values()) {
            if (spec instanceof CreateGrantRequest grant
                && caller.contains(grant.getPrincipal())
                && key.contains(grant.getResource())
                && permissionsOf(grant, state).contains(permission)) {
              effects.add(grant.getEffect());
            }
          }
          bits = 2 * bits + (effects.equals(Set.of(Effect.EFFECT_ALLOW)) ? 1 : 0);
        }
      }
    }
    return bits;
  }

  private static List<Permission> permissionsOf(
      CreateGrantRequest grant, Map<ResourceRef, Message> state) {
    return state.get(ResourceRef.role(grant.getRole())) instanceof CreateRoleRequest role
        ? role.getPermissionsList()
        : grant.getPermissionsList();
  }

  private static List<ResourceChange> changes(
      Map<ResourceRef, Message> before, Map<ResourceRef, Message> after) {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .distinct()
        .map(ref -> new ResourceChange(ref, before.get(ref), after.get(ref)))
        .filter(change -> !Objects.equals(change.before(), change.after()))
        .toList();
  }

  private static Map<ResourceRef, Message> edit(Map<ResourceRef, Message> before, Random random) {
    Map<ResourceRef, Message> after = randomState(random);
    before.entrySet().stream()
        .filter(entry -> random.nextInt(4) == 0)
        .forEach(kept -> after.put(kept.getKey(), kept.getValue()));
    return after;
  }

  private static Map<ResourceRef, Message> randomState(Random random) {
    Map<ResourceRef, Message> state = new TreeMap<>();
    for (String role : ROLES) {
      state.put(
          ResourceRef.role(role),
          CreateRoleRequest.newBuilder().addAllPermissions(somePermissions(random)).build());
    }
    for (int i = 0; i < 5; i++) {
      var grant =
          CreateGrantRequest.newBuilder()
              .setEffect(Effect.EFFECT_ALLOW)
              .setPrincipal(pick(random, List.of("p/a", "p/b", "p/*", "group:g")))
              .setResource(pick(random, List.of("k/a", "*")));
      switch (random.nextInt(4)) {
        case 0 -> grant.setEffect(Effect.EFFECT_DENY).addAllPermissions(somePermissions(random));
        case 1 -> grant.addAllPermissions(somePermissions(random));
        default -> grant.setRole(pick(random, ROLES));
      }
      state.put(ResourceRef.grant("g" + random.nextInt(5)), grant.build());
    }
    return state;
  }

  private static List<Permission> somePermissions(Random random) {
    return random.nextInt(3) == 0 ? PERMISSIONS : List.of(pick(random, PERMISSIONS));
  }

  private static <T> T pick(Random random, List<T> items) {
    return items.get(random.nextInt(items.size()));
  }
}
