// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Filters everything that this process logs, whatever the logging configuration.
 *
 * <p>It lets no frame of a connection into a log. Netty writes them in hexadecimal before TLS
 * encrypts them: keys, and between nodes the secrets above the keys.
 *
 * <p>It also keeps others from filling the disk: whoever can reach a port can cause warnings, each
 * perhaps with a stack trace. So a logger writes only so many lines a minute at each level. How
 * many were left out is told with the first line after the minute, and counted in the metrics.
 * Levels below INFO have no such limit: who asks for them wants all.
 */
public final class LogGuard extends TurboFilter {
  static final int LINES_PER_MINUTE = 10;

  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  /** The loggers that Netty, in both copies that a node has, gives frames and buffers to. */
  private static final Pattern FRAMES =
      Pattern.compile(
          ".*\\.(NettyClientHandler|NettyServerHandler|Http2FrameLogger|LoggingHandler)");

  private final org.slf4j.Logger own;
  private final LongSupplier nanoTime;
  private final AtomicLong leftOut = new AtomicLong();

  /** By level and logger: the lines of this minute. Emptied each minute. */
  private Map<String, Integer> lines = new TreeMap<>();

  private long minuteBegan;

  LogGuard(LoggerContext context, LongSupplier nanoTime) {
    this.own = context.getLogger(LogGuard.class);
    this.nanoTime = nanoTime;
    this.minuteBegan = nanoTime.getAsLong();
    setName("guard");
    setContext(context);
  }

  /**
   * Guards the log of this process, and leads there what libraries log by {@code
   * java.util.logging}.
   *
   * @throws IllegalStateException if another backend than Logback is in the class path
   */
  public static LogGuard install() {
    if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
      throw new IllegalStateException(
          "a node requires Logback to keep keys out of its log: remove the other SLF4J provider"
              + " from the class path");
    }
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    LogGuard guard = new LogGuard(context, System::nanoTime);
    guard.stand(context);
    return guard;
  }

  /** Begins, and begins again whenever the configuration is read again. */
  void stand(LoggerContext context) {
    start();
    context.addTurboFilter(this);
    context.addListener(new Return(this));
  }

  /** Lines that were not written because their logger had written enough. */
  public long leftOut() {
    return leftOut.get();
  }

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    if (!level.isGreaterOrEqual(logger.getEffectiveLevel())) {
      return FilterReply.NEUTRAL; // It is not logged anyway: this is the usual case.
    }
    if (!level.isGreaterOrEqual(Level.INFO)) {
      return FRAMES.matcher(logger.getName()).matches() ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
    // Without a format somebody only asks whether the level is on.
    if (format == null || logger == own || hasRoom(level + " lines of " + logger.getName())) {
      return FilterReply.NEUTRAL;
    }
    leftOut.incrementAndGet();
    return FilterReply.DENY;
  }

  private boolean hasRoom(String kind) {
    Map<String, Integer> over = Map.of();
    int written;
    synchronized (this) {
      long now = nanoTime.getAsLong();
      if (now - minuteBegan >= MINUTE_NANOS) {
        over = lines;
        lines = new TreeMap<>();
        minuteBegan = now;
      }
      written = lines.merge(kind, 1, Integer::sum);
    }
    over.forEach((which, count) -> {
      if (count > LINES_PER_MINUTE) {
        own.warn("{} {} were suppressed within a minute", count - LINES_PER_MINUTE, which);
      }
    });
    return written <= LINES_PER_MINUTE;
  }

  /** Reading a configuration removes all filters. */
  private record Return(LogGuard guard) implements LoggerContextListener {
    @Override
    public boolean isResetResistant() {
      return true;
    }

    @Override
    public void onReset(LoggerContext context) {
      context.addTurboFilter(guard);
    }

    @Override
    public void onStart(LoggerContext context) {}

    @Override
    public void onStop(LoggerContext context) {}

    @Override
    public void onLevelChange(Logger logger, Level level) {}
  }
}
