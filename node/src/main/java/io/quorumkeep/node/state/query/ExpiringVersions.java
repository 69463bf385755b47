// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.key.Cryptoperiod;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyDeadline;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.ScheduledActionKind;
import io.quorumkeep.node.domain.production.ProductionFacts;
import io.quorumkeep.node.state.store.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the versions that are still in use, and whose cryptoperiod ends within months. Each call
 * reads one page of the index of deadlines, so the count is that of the last complete pass.
 */
public final class ExpiringVersions {
  private static final Logger LOG = LoggerFactory.getLogger(ExpiringVersions.class);
  private static final Duration NOTICE = Duration.ofDays(180);
  private static final Duration IN_USE = Duration.ofDays(90);

  /** A shorter period would be within the notice for most of its life, and was chosen so. */
  private static final Duration LONG_LIVED = Duration.ofDays(365);

  private static final Duration LOG_INTERVAL = Duration.ofDays(1);
  private static final int PAGE = 500;
  private static final int MAX_LOGGED = 20;
  private static final int MAX_READ_AT_ONCE = 10_000;

  private final StateReader state;
  private final StateQueries.UseCounter uses;
  private @Nullable KeyDeadline cursor;
  private Instant nextLog = Instant.MIN;
  private int counting;
  private int counted;

  public ExpiringVersions(StateReader state, StateQueries.UseCounter uses) {
    this.state = state;
    this.uses = uses;
  }

  public synchronized int count(Instant now) {
    // A version's next warning or its deactivation is in the index, and precedes either end.
    List<KeyDeadline> page = state.dueAt(now.plus(NOTICE), cursor, PAGE);
    for (KeyDeadline deadline : page) {
      String ending = ending(deadline, now);
      if (ending != null && ++counting <= MAX_LOGGED && now.isAfter(nextLog)) {
        LOG.warn(
            "version {} of {} is in use, and stops {}", deadline.version(), deadline.key(), ending);
      }
    }
    cursor = page.size() < PAGE ? null : page.get(PAGE - 1);
    if (cursor == null) {
      nextLog = counting > 0 && now.isAfter(nextLog) ? now.plus(LOG_INTERVAL) : nextLog;
      counted = counting;
      counting = 0;
    }
    return counted;
  }

  /** Lists them in one call, which reads a bounded number of deadlines. */
  ProductionFacts.Expiring find(Instant now) {
    List<KeyDeadline> due = state.dueAt(now.plus(NOTICE), null, MAX_READ_AT_ONCE);
    SortedMap<String, String> endings = new TreeMap<>();
    for (KeyDeadline deadline : due) {
      String ending = ending(deadline, now);
      if (ending != null) {
        endings.put(new KeyVersionName(deadline.key(), deadline.version()).toString(), ending);
      }
    }
    return new ProductionFacts.Expiring(endings, due.size() < MAX_READ_AT_ONCE);
  }

  private @Nullable String ending(KeyDeadline deadline, Instant now) {
    if (deadline.kind() != ScheduledActionKind.WARN
        && deadline.kind() != ScheduledActionKind.DEACTIVATE) {
      return null;
    }
    Key key = state.key(deadline.key());
    KeyVersion version = state.version(deadline.key(), deadline.version());
    Cryptoperiod period = version == null ? null : version.cryptoperiod();
    if (key == null
        || key.state() != KeyState.ACTIVE
        || period == null
        || uses.usage(key.name(), deadline.version()).lastUsedAt().isBefore(now.minus(IN_USE))) {
      return null;
    }
    Instant rotation = key.schedule().rotation();
    boolean isNeededToProtect =
        deadline.version() == key.currentVersion()
            && (rotation == null || rotation.isAfter(period.protectStop()));
    if (isNeededToProtect && endsSoon(period, period.protectStop(), now)) {
      return "protecting at " + period.protectStop();
    }
    return endsSoon(period, period.deactivation(), now)
        ? "processing at " + period.deactivation()
        : null;
  }

  private static boolean endsSoon(Cryptoperiod period, Instant end, Instant now) {
    return end.isAfter(now)
        && end.isBefore(now.plus(NOTICE))
        && !end.isBefore(period.activation().plus(LONG_LIVED));
  }
}
