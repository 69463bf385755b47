// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.trust;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The evidence that approvers can still log in. A grant does not show that, because its holder's
 * certificate may be lost, expired or revoked.
 *
 * @param approvers one entry for each principal, the newest first
 */
public record RecentApprovers(List<SeenApprover> approvers) {
  public static final RecentApprovers NONE = new RecentApprovers(List.of());

  private static final int MAX = 32;
  private static final Duration PRECISION = Duration.ofDays(1);

  public RecentApprovers {
    approvers = List.copyOf(approvers);
  }

  /** Changes only once a day for one certificate, so that most requests write nothing. */
  public RecentApprovers with(SeenApprover seen) {
    boolean isKnown =
        approvers.stream()
            .anyMatch(each ->
                each.principal().equals(seen.principal())
                    && Objects.equals(each.login().certificate(), seen.login().certificate())
                    && each.at().plus(PRECISION).isAfter(seen.at()));
    return isKnown
        ? this
        : new RecentApprovers(
            Stream.concat(
                    Stream.of(seen),
                    approvers.stream().filter(each -> !each.principal().equals(seen.principal())))
                .limit(MAX)
                .toList());
  }

  /** Whether a principal has shown no login since a revocation that concerns it. */
  public boolean isShutOut(String principal, Retirements retired) {
    return approvers.stream()
        .filter(each -> each.principal().uri().equals(principal))
        .findFirst()
        .map(each -> retired.revokesLogin(each.principal(), each.login()))
        .orElseGet(() -> retired.revokes(principal, null));
  }
}
