// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.node.api.auth.AuthenticationException;
import io.quorumkeep.node.runtime.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs failed logins. Within a minute, a line is not repeated and each address has its own limit,
 * so that one noisy client does not hide the others. Only the thread of the plane uses it.
 */
final class FailedLoginLogger {
  private static final Logger LOG = LoggerFactory.getLogger(FailedLoginLogger.class);

  /** Each logger has its own rate limit, so strangers cannot use up this one. */
  private static final Logger PROVED = LoggerFactory.getLogger(LOG.getName() + ".proved");

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final int MAX_OF_AN_ADDRESS = 5;
  private static final int MAX_ADDRESSES = 1_024;

  private record Caller(String address, boolean isProved) {}

  private final TimeSource time;
  private final Map<Caller, Set<String>> written = new HashMap<>();
  private long minuteBegan;

  FailedLoginLogger(TimeSource time) {
    this.time = time;
    this.minuteBegan = time.nanos();
  }

  /** Logs the failure of a request if it is that of a login. */
  void note(HttpCall call, Throwable failure) {
    AuthenticationException failed =
        CompletionExceptions.unwrap(failure) instanceof AuthenticationException thrown
            ? thrown
            : call.failedLogin();
    if (failed == null) {
      return;
    }
    if (time.nanos() - minuteBegan >= MINUTE || written.size() >= MAX_ADDRESSES) {
      written.clear();
      minuteBegan = time.nanos();
    }
    Set<String> own =
        written.computeIfAbsent(
            new Caller(call.caller(), failed.isProved()), each -> new HashSet<>());
    if (own.size() < MAX_OF_AN_ADDRESS && own.add(failed.logged())) {
      (failed.isProved() ? PROVED : LOG)
          .warn(
              "login from {} ({}) failed: {}", call.source(), call.front().name(), failed.logged());
    }
  }
}
