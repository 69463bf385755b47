// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.key.Cryptoperiod;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.production.ProductionFacts;
import io.quorumkeep.node.state.store.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the versions whose cryptoperiod ends within months. Stored data may need a version that
 * nobody has used for years, so every version that may process counts. Each call reads one page of
 * versions, so the count is that of the last complete pass. The index of deadlines would not do,
 * because it lacks the versions that are revoked.
 */
public final class ExpiringVersions {
  private static final Logger LOG = LoggerFactory.getLogger(ExpiringVersions.class);
  private static final Duration NOTICE = Duration.ofDays(180);
  private static final Duration IN_USE = Duration.ofDays(90);

  /** A shorter period would be within the notice for most of its life, and was chosen so. */
  private static final Duration LONG_LIVED = Duration.ofDays(365);

  private static final Duration LOG_INTERVAL = Duration.ofDays(1);
  private static final int PAGE = 2_000;
  private static final int MAX_LOGGED = 20;
  private static final int MAX_READ_AT_ONCE = 1_000_000;
  private static final int MAX_LISTED = 10_000;

  /** A suspension can be lifted. */
  private static final Set<KeyState> PROCESSING =
      EnumSet.of(KeyState.ACTIVE, KeyState.SUSPENDED, KeyState.DEACTIVATED);

  private final StateReader state;
  private final StateQueries.UseCounter uses;
  private byte[] cursor = new byte[0];
  private Instant nextLog = Instant.MIN;
  private int counting;
  private int counted;

  public ExpiringVersions(StateReader state, StateQueries.UseCounter uses) {
    this.state = state;
    this.uses = uses;
  }

  public synchronized int count(Instant now) {
    cursor =
        readPage(
            cursor,
            now,
            (version, ending) -> {
              if (++counting <= MAX_LOGGED && now.isAfter(nextLog)) {
                LOG.warn("{} stops {}", version, ending);
              }
            });
    if (cursor.length == 0) {
      nextLog = counting > 0 && now.isAfter(nextLog) ? now.plus(LOG_INTERVAL) : nextLog;
      counted = counting;
      counting = 0;
    }
    return counted;
  }

  /** Lists them in one call, which reads a bounded number of versions. */
  ProductionFacts.Expiring find(Instant now) {
    NavigableMap<String, String> endings = new TreeMap<>();
    byte[] next = readPage(new byte[0], now, endings::put);
    for (int read = PAGE;
        next.length > 0 && read < MAX_READ_AT_ONCE && endings.size() < MAX_LISTED;
        read += PAGE) {
      next = readPage(next, now, endings::put);
    }
    return new ProductionFacts.Expiring(endings, next.length == 0);
  }

  private byte[] readPage(byte[] from, Instant now, BiConsumer<String, String> found) {
    return state.scanVersions(
        from,
        PAGE,
        version -> {
          Cryptoperiod period = version.cryptoperiod();
          return period != null
              && PROCESSING.contains(version.state())
              && version.destruction() == null
              && (endsSoon(period, period.protectStop(), now)
                  || endsSoon(period, period.deactivation(), now));
        },
        (key, version) -> {
          String ending = ending(key, version, now);
          if (ending != null) {
            found.accept(new KeyVersionName(key.name(), version.number()).toString(), ending);
          }
        });
  }

  private @Nullable String ending(Key key, KeyVersion version, Instant now) {
    if (!PROCESSING.contains(key.state()) || key.schedule().destruction() != null) {
      return null;
    }
    Cryptoperiod period = Objects.requireNonNull(version.cryptoperiod());
    Instant rotation = key.schedule().rotation();
    boolean isNeededToProtect =
        key.state().orStricter(version.state()) == KeyState.ACTIVE
            && !uses.usage(key.name(), version.number()).lastUsedAt().isBefore(now.minus(IN_USE))
            && version.number() == key.currentVersion()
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
