// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.node.domain.Permission;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * When and from where a grant counts. A request must meet all conditions that are set.
 *
 * @param expiresAt the first time at which the grant no longer counts
 * @param hours the request comes within one of them
 * @param networks the request comes from one of them
 */
public record Conditions(
    @Nullable Instant expiresAt, List<WeeklyHours> hours, List<Network> networks) {
  public static final Conditions NONE = new Conditions(null, List.of(), List.of());

  private static final int MAX_ALTERNATIVES = 16;

  /**
   * These decide what others may do, so they have no conditions. Otherwise their holder could give
   * himself a grant without conditions, and the last administrator could expire.
   */
  private static final Set<Permission> UNCONDITIONAL =
      EnumSet.of(
          Permission.CREATE_GRANT,
          Permission.REVOKE_GRANT,
          Permission.SET_NAMESPACE_POLICY,
          Permission.CREATE_PROPOSAL,
          Permission.APPROVE_PROPOSAL);

  public Conditions {
    if (hours.size() > MAX_ALTERNATIVES || networks.size() > MAX_ALTERNATIVES) {
      throw new IllegalArgumentException(
          "a grant has at most " + MAX_ALTERNATIVES + " spans of hours, and as many networks");
    }
    hours = List.copyOf(hours);
    networks = List.copyOf(networks);
  }

  /**
   * When and from where a request comes.
   *
   * @param time log time
   * @param address null if it is not known
   */
  record Circumstances(Instant time, @Nullable Network address) {}

  public boolean isEmpty() {
    return expiresAt == null && hours.isEmpty() && networks.isEmpty();
  }

  /**
   * Checks that a grant of these permissions may have these conditions.
   *
   * @throws IllegalArgumentException if it may not
   */
  public void check(List<Permission> permissions) {
    for (Permission permission : permissions) {
      if (!isEmpty() && UNCONDITIONAL.contains(permission)) {
        throw new IllegalArgumentException(
            permission + " cannot have conditions; put it into a grant of its own");
      }
    }
  }

  boolean haveExpiredAt(Instant time) {
    return expiresAt != null && !time.isBefore(expiresAt);
  }

  /**
   * The name of the first condition that a request does not meet, or null. An address that is not
   * known counts against the caller: it is in the networks of every deny, and of no allow.
   */
  @Nullable String unmet(Circumstances request, Effect effect) {
    if (haveExpiredAt(request.time())) {
      return "expire_time";
    }
    if (!hours.isEmpty() && hours.stream().noneMatch(each -> each.contains(request.time()))) {
      return "hours";
    }
    Network address = request.address();
    boolean inNetwork =
        address == null
            ? effect == Effect.DENY
            : networks.stream().anyMatch(each -> each.contains(address));
    return networks.isEmpty() || inNetwork ? null : "networks";
  }
}
