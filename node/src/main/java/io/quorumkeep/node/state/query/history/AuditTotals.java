// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query.history;

import io.quorumkeep.node.domain.sums.AuditSum;
import io.quorumkeep.node.domain.sums.SumKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** The sums of one page, each kind once. */
public record AuditTotals(AuditScanPage page, List<AuditSum> sums) {
  private static final int MAX_BYTES = 1 << 20;

  static AuditTotals read(
      ScanLimits limits,
      Predicate<AuditSum> wanted,
      Function<Predicate<AuditSum>, AuditScanPage> walk) {
    Map<SumKind, AuditSum> found = new LinkedHashMap<>();
    long[] bytes = {0};
    AuditScanPage page =
        walk.apply(sum -> {
          if (wanted.test(sum)) {
            SumKind kind = sum.kind();
            bytes[0] += found.containsKey(kind) ? 0 : kind.identity().length;
            found.merge(kind, sum.as(kind), AuditSum::plus);
          }
          return found.size() < limits.recipients() && bytes[0] < MAX_BYTES;
        });
    return new AuditTotals(page, List.copyOf(found.values()));
  }
}
