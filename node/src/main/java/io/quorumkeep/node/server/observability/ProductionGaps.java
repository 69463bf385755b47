// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability;

import io.quorumkeep.node.domain.production.Finding;
import io.quorumkeep.node.domain.production.Safeguard;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Counts the gaps of the production check for scrapes, which must not each run it. */
final class ProductionGaps {
  private static final long MAX_AGE_NANOS = Duration.ofMinutes(1).toNanos();

  private final Supplier<List<Finding>> check;
  private List<Finding> findings = List.of();
  private long checkedNanos;

  ProductionGaps(Supplier<List<Finding>> check) {
    this.check = check;
  }

  synchronized long count(Safeguard safeguard) {
    if (findings.isEmpty() || System.nanoTime() - checkedNanos > MAX_AGE_NANOS) {
      findings = check.get();
      checkedNanos = System.nanoTime();
    }
    return findings.stream()
        .filter(each -> each.safeguard() == safeguard && each.state() == Finding.State.GAP)
        .count();
  }
}
