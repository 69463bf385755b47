// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Account;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateRoleRequest;
import io.quorumkeep.v1.DeleteRoleRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.GrantConditions;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.UpdateRoleRequest;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Grants with conditions, and the encryptions that meet them or do not. */
final class ConditionalGrantGenerator {
  /** The value of a field that no grant names, and so no record may show. */
  static final String UNNAMED = "private";

  static final String GROUP = "group:sim/team";
  static final Account MEMBER = Account.of("sim", "", List.of("team"));

  private static final String ROLE = "roles/user";
  private static final int GRANTS = 4;
  private static final List<String> HOURS =
      List.of(
          "Mon-Fri 08:00-18:00 +01:00", "Mon-Sun 06:00-23:00 -05:00", "Thu-Sun 00:00-20:00 +09:30");
  private static final List<String> FIELDS = List.of("tenant", "tenant=a", "tenant=b");
  private static final List<String> ASSOCIATED_DATA =
      List.of(
          "tenant=a",
          "tenant=a,row=" + UNNAMED,
          "row=" + UNNAMED + ",tenant=b",
          "tenant=b",
          "tenant=" + UNNAMED,
          "row=" + UNNAMED,
          "tenant=a,tenant=b",
          "tenant=a, row=" + UNNAMED,
          "");

  private final SimWallClock calendar;
  private final SeededRandom random;
  private final Set<String> created = new TreeSet<>();

  ConditionalGrantGenerator(SimWallClock calendar, SeededRandom random) {
    this.calendar = calendar;
    this.random = random;
  }

  /** The address from which a client sends an attempt. */
  static String address(SeededRandom random) {
    return "10.0." + random.below(2) + ".7";
  }

  static boolean isInGroup(String principal) {
    return principal.endsWith("/app-0") || principal.endsWith("/app-1");
  }

  /** Members of the group come with a JWT that never expires. */
  static Origin origin(Principal principal, String source) {
    Origin origin = new Origin(principal, source);
    Login login = Login.ofIssuer("sim", Instant.MAX).signedBy("", "", /* ofPeople= */ true);
    return isInGroup(principal.uri()) ? origin.with(login.with(MEMBER)) : origin;
  }

  /** Creates or revokes a grant with conditions, or changes the role that some of them have. */
  Message change(String principal, String resource, int level) {
    boolean hasGroupsAndRoles = Feature.ACCOUNTS.isEnabledAt(level);
    if (hasGroupsAndRoles && (created.add(ROLE) || random.chance(40))) {
      return CreateRoleRequest.newBuilder()
          .setRoleId("user")
          .addPermissions(Permission.PERMISSION_ENCRYPT)
          .addPermissions(Permission.PERMISSION_RETRIEVE_KEY)
          .build();
    }
    if (random.chance(40)) {
      return DeleteRoleRequest.newBuilder().setName(ROLE).build();
    }
    if (random.chance(150)) {
      return UpdateRoleRequest.newBuilder()
          .setName(ROLE)
          .addPermissions(
              random.chance(500)
                  ? Permission.PERMISSION_ENCRYPT
                  : Permission.PERMISSION_RETRIEVE_KEY)
          .build();
    }
    String id = "c" + random.below(GRANTS);
    if (!created.add(id)) {
      created.remove(id);
      return RevokeGrantRequest.newBuilder().setName("grants/" + id).build();
    }
    boolean deny = random.chance(200);
    GrantConditions.Builder conditions = timeAndPlace();
    CreateGrantRequest.Builder grant =
        CreateGrantRequest.newBuilder()
            .setGrantId(id)
            .setPrincipal(hasGroupsAndRoles && random.chance(300) ? GROUP : principal)
            .setResource(resource)
            .setEffect(deny ? Effect.EFFECT_DENY : Effect.EFFECT_ALLOW)
            .addPermissions(Permission.PERMISSION_ENCRYPT);
    if (!deny && random.chance(600)) {
      conditions.setUsesPerDay(random.between(1, 12));
    }
    if (random.chance(550)) {
      conditions.addAssociatedData(random.pick(FIELDS));
    } else if (!deny && random.chance(600)) {
      grant.clearPermissions().setRole(ROLE);
    } else {
      grant.addPermissions(Permission.PERMISSION_RETRIEVE_KEY);
      if (!conditions.hasUsesPerDay()) {
        grant.addPermissions(Permission.PERMISSION_GET_KEY);
      }
    }
    return grant.setConditions(conditions).build();
  }

  private GrantConditions.Builder timeAndPlace() {
    GrantConditions.Builder conditions = GrantConditions.newBuilder();
    if (random.chance(200)) {
      long second = calendar.now().getEpochSecond() + random.between(-60, 400_000);
      conditions.setExpireTime(Timestamp.newBuilder().setSeconds(second));
    }
    if (random.chance(250)) {
      conditions.addHours(random.pick(HOURS));
    }
    if (random.chance(250)) {
      conditions.addNetworks("10.0." + random.below(2) + ".0/24");
    }
    return conditions;
  }

  static ByteString associatedData(SeededRandom random) {
    return ByteString.copyFromUtf8(random.pick(ASSOCIATED_DATA));
  }
}
