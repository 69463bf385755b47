// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.jwt;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.api.ErrorStatusMapper;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.runtime.config.IssuerSettings;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the JWKS of one issuer up to date. It reads them on its thread, one reading at a time, and
 * whatever callers send, a pause lies between two readings that they cause.
 */
final class JwksRefresher {
  /** A key that the issuer takes back counts at most so much longer, if the issuer answers. */
  static final Duration INTERVAL = Duration.ofMinutes(1);

  static final Duration PAUSE = Duration.ofSeconds(5);

  /** Whoever can cut a node off from the issuer keeps an old key alive for at most so long. */
  static final Duration MAX_AGE = Duration.ofHours(6);

  private static final Logger LOG = LoggerFactory.getLogger(JwksRefresher.class);

  private final String name;
  private final JwksSource source;
  private final Scheduler thread;
  private final TimeSource time;

  private JwtSigningKeys keys = JwtSigningKeys.NONE;
  private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);
  private long lastSuccess;
  private long lastEnd;
  private boolean failing;

  JwksRefresher(IssuerSettings settings, Scheduler thread, TimeSource time) {
    this.name = settings.name();
    this.source = new JwksSource(settings);
    this.thread = thread;
    this.time = time;
    this.lastSuccess = time.nanos();
  }

  /** Reads now, and then repeatedly until the thread ends. */
  synchronized void start() {
    beginReading();
    thread.after(INTERVAL, this::start);
  }

  /** Since the keys were last read, or else since this was made. */
  synchronized Duration age() {
    return since(lastSuccess);
  }

  /**
   * The key of a JWT; empty if the issuer has none for it.
   *
   * @return fails with 503 if nobody can tell, because the keys cannot be read
   */
  synchronized CompletableFuture<Optional<JwtSigningKeys.Entry>> find(
      Function<JwtSigningKeys, Optional<JwtSigningKeys.Entry>> search) {
    Optional<JwtSigningKeys.Entry> known = known(search);
    if (known.isPresent()) {
      return CompletableFuture.completedFuture(known);
    }
    if (since(lastEnd).compareTo(PAUSE) >= 0) {
      beginReading();
    }
    return reading.thenApply(done -> afterReading(search));
  }

  private synchronized Optional<JwtSigningKeys.Entry> afterReading(
      Function<JwtSigningKeys, Optional<JwtSigningKeys.Entry>> search) {
    Optional<JwtSigningKeys.Entry> known = known(search);
    if (known.isEmpty() && failing) {
      throw new HttpRefusal(ErrorStatusMapper.of(ErrorCatalog.ISSUER_UNAVAILABLE, null));
    }
    return known;
  }

  private Optional<JwtSigningKeys.Entry> known(
      Function<JwtSigningKeys, Optional<JwtSigningKeys.Entry>> search) {
    return age().compareTo(MAX_AGE) < 0 ? search.apply(keys) : Optional.empty();
  }

  private void beginReading() {
    if (reading.isDone()) {
      reading = CompletableFuture.runAsync(this::read, thread);
    }
  }

  private void read() {
    try {
      JwtSigningKeys read = source.read();
      synchronized (this) {
        if (failing) {
          LOG.info("the keys of the issuer {} can be read again", name);
        }
        keys = read;
        failing = false;
        lastEnd = time.nanos();
        lastSuccess = lastEnd;
      }
    } catch (IOException e) {
      LOG.warn("the issuer {}: {}", name, e.getMessage());
      synchronized (this) {
        failing = true;
        lastEnd = time.nanos();
      }
    }
  }

  private Duration since(long nanos) {
    return Duration.ofNanos(time.nanos() - nanos);
  }
}
