// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.upstream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Collects what one server logs, at any level, for failures that Ratis reports in no other way. It
 * changes no level, so other tests in the JVM are not affected.
 */
final class LogLines extends TurboFilter implements AutoCloseable {
  private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final String server;

  LogLines(String server) {
    this.server = server;
    logging.addTurboFilter(this);
  }

  boolean contains(String text) {
    return lines.stream().anyMatch(line -> line.contains(text));
  }

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] arguments,
      @Nullable Throwable failure) {
    if (format != null && Thread.currentThread().getName().startsWith(server)) {
      Stream<Object> texts = arguments == null ? Stream.empty() : Arrays.stream(arguments);
      lines.add(format + texts.filter(String.class::isInstance).toList() + failure);
    }
    return FilterReply.NEUTRAL;
  }

  @Override
  public void close() {
    logging.getTurboFilterList().remove(this);
  }
}
