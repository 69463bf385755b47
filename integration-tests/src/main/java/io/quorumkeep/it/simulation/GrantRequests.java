// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Generates changes of grants and roles. */
final class GrantRequests {
  private static final List<Permission> RELEASES =
      List.of(
          Permission.RETRIEVE_KEY,
          Permission.RETRIEVE_KEY_VERSION,
          Permission.RETRIEVE_COMPROMISED_KEY,
          Permission.GET_KEY);

  private static final List<Permission> DUAL_CONTROL =
      List.of(
          Permission.CREATE_PROPOSAL,
          Permission.APPROVE_PROPOSAL,
          Permission.DESTROY_KEY,
          Permission.ARCHIVE_KEY,
          Permission.EXPORT_ARCHIVE,
          Permission.RECOVER_KEY);

  private static final int GRANTS = 4;

  /** Encryption is left to the grants with conditions. */
  private static final List<Permission> COMPUTATIONS =
      Stream.of(KeyUseModel.values())
          .filter(use -> !use.isRetrieval() && use != KeyUseModel.ENCRYPT)
          .map(use -> Permission.valueOf(use.name()))
          .toList();

  private final RequestFactory calls;
  private final SeededRandom random;
  private final ConditionalGrantGenerator conditions;

  /** What grants give to applications. */
  private final List<Permission> uses;

  GrantRequests(
      RequestFactory calls, SimulationPlan plan, SimWallClock calendar, SeededRandom random) {
    this.calls = calls;
    this.random = random;
    this.conditions = new ConditionalGrantGenerator(calendar, random);
    this.uses =
        plan.broad() ? Stream.concat(RELEASES.stream(), COMPUTATIONS.stream()).toList() : RELEASES;
  }

  static String anyId(SeededRandom random) {
    return "g" + random.below(GRANTS);
  }

  SimRequest create() {
    String id = calls.made() == 1 ? "g0" : calls.made() == 2 ? "officers" : anyId(random);
    return calls.call(SimOperation.GRANT, ApiRequests.message(grant(id)).toBuilder());
  }

  SimRequest revoke() {
    return calls.call(
        SimOperation.UNGRANT,
        ApiRequests.message(new PolicyCommand.Revoke(anyId(random))).toBuilder());
  }

  SimRequest changeConditions() {
    String who = RequestFactory.APPS + (random.chance(700) ? "*" : "app-" + random.below(3));
    String resource = random.chance(600) ? "*" : calls.resource().text();
    return calls.call(
        SimOperation.CHANGE_CONDITIONS,
        Simulation.ADMIN,
        conditions.change(who, resource, calls.level()));
  }

  private PolicyCommand.Create grant(String id) {
    if (calls.made() == 2) {
      return new PolicyCommand.Create(
          id,
          new PrincipalPattern(RequestFactory.OFFICERS + "*"),
          ResourcePattern.EVERYTHING,
          DUAL_CONTROL,
          GrantEffect.ALLOW);
    }
    if (calls.made() > 1 && random.chance(200)) {
      return new PolicyCommand.Create(
          id,
          new PrincipalPattern(RequestFactory.OFFICERS + "officer-" + random.below(3)),
          calls.resource(),
          List.of(Permission.APPROVE_PROPOSAL),
          random.chance(800) ? GrantEffect.DENY : GrantEffect.ALLOW);
    }
    if (calls.made() > 1 && random.chance(60)) {
      // Denied the right to revoke, the administrator needs an approval to end a deny.
      return new PolicyCommand.Create(
          id,
          new PrincipalPattern(Simulation.ADMIN.uri()),
          calls.resource(),
          List.of(random.chance(750) ? Permission.REVOKE_GRANT : Permission.CHANGE_ALIASES),
          GrantEffect.DENY);
    }
    boolean everybody = calls.made() == 1 || random.chance(400);
    List<Permission> permissions = new ArrayList<>();
    for (Permission each : uses) {
      if (calls.made() == 1 || random.chance(600)) {
        permissions.add(each);
      }
    }
    if (permissions.isEmpty()) {
      permissions.add(Permission.RETRIEVE_KEY);
    }
    return new PolicyCommand.Create(
        id,
        new PrincipalPattern(
            everybody ? RequestFactory.APPS + "*" : RequestFactory.APPS + "app-" + random.below(3)),
        calls.made() == 1 ? ResourcePattern.EVERYTHING : calls.resource(),
        permissions,
        calls.made() > 1 && random.chance(150) ? GrantEffect.DENY : GrantEffect.ALLOW);
  }
}
