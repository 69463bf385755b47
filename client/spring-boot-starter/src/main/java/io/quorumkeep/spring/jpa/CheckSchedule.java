// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides when a running instance tries the stored values of a searchable column: when it first
 * meets a tenant, or other keys than before. A table can also be restored without its keys, so the
 * check is repeated, in a thousandth of the time.
 */
final class CheckSchedule {
  private static final int MAX_SUBJECTS = 100_000;
  private static final int PAUSE_FACTOR = 1_000;

  /** The first check is slow because classes load, so it is no measure for the pause. */
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);

  private final Map<Object, Passed> passed = new ConcurrentHashMap<>();

  private record Passed(List<String> generations, long dueNanos, boolean isRunning) {}

  /** {@code check} is told whether it has passed with these keys before. */
  void runIfDue(Object subject, List<String> generations, Store.Action<Boolean> check)
      throws SQLException {
    long start = System.nanoTime();
    Passed last = passed.get(subject);
    if (last == null || Collections.disjoint(last.generations(), generations)) {
      check.run(false);
      if (passed.size() >= MAX_SUBJECTS) {
        passed.clear();
      }
      passed.put(subject, new Passed(generations, start + FIRST_PAUSE.toNanos(), false));
    } else if (!last.isRunning()
        && start - last.dueNanos() >= 0
        && passed.replace(subject, last, new Passed(generations, start, true))) {
      try {
        check.run(true);
      } catch (SQLException | RuntimeException | Error e) {
        passed.remove(subject);
        throw e;
      }
      passed.put(
          subject,
          new Passed(generations, start + PAUSE_FACTOR * (System.nanoTime() - start), false));
    } else if (!last.generations().equals(generations)) {
      passed.replace(subject, last, new Passed(generations, last.dueNanos(), last.isRunning()));
    }
  }
}
