// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import io.quorumkeep.common.DaemonThreads;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads an identity from its files, and again whenever they have changed.
 *
 * <p>It compares what stands in the files, not their times, because Kubernetes exchanges a symbolic
 * link and certificates of the same second exist. Files are written one after another, so a change
 * counts only when two looks in a row saw the same. What cannot be used is refused and logged once,
 * and the identity before it stays in use.
 */
public final class TlsRenewal implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TlsRenewal.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private final String plane;
  private final TlsFiles files;
  private final ScheduledExecutorService thread;
  private String seen;
  private String judged;
  private volatile TlsIdentity current;

  /**
   * Reads the files.
   *
   * @param plane what the identity is for, for the log
   * @throws IllegalArgumentException that says which file is wrong, and how
   */
  public TlsRenewal(String plane, TlsFiles files) {
    this.plane = plane;
    this.files = files;
    try (FileContents contents = FileContents.of(files)) {
      this.seen = contents.fingerprint();
      this.judged = seen;
      this.current = contents.identity();
    }
    this.thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("tls-renewal"));
  }

  /**
   * From now on looks at the files every two seconds. To be called once.
   *
   * @param user takes each new identity, for the connections from then on; throws {@link
   *     IllegalArgumentException} if it cannot be used
   */
  public void start(Consumer<TlsIdentity> user) {
    var unused =
        thread.scheduleWithFixedDelay(
            () -> pollAgain(user),
            POLL_INTERVAL.toMillis(),
            POLL_INTERVAL.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  /** What is in use, which is not always what stands in the files. */
  public TlsIdentity current() {
    return current;
  }

  private void pollAgain(Consumer<TlsIdentity> user) {
    try {
      look(user);
    } catch (RuntimeException e) {
      // Thrown on, it would end the looking permanently.
      LOG.error("{}: cannot check the certificates; retrying soon", plane, e);
    }
  }

  /** Looks once, on one thread at a time. */
  void look(Consumer<TlsIdentity> user) {
    try (FileContents contents = FileContents.of(files)) {
      if (isNews(contents.fingerprint())) {
        evaluate(contents, user);
      }
    } catch (IllegalArgumentException unreadable) {
      if (isNews(String.valueOf(unreadable.getMessage()))) {
        refuse(unreadable);
      }
    }
  }

  private void evaluate(FileContents contents, Consumer<TlsIdentity> user) {
    try {
      TlsIdentity identity = contents.identity();
      if (identity.end().isBefore(Instant.now())) {
        throw new IllegalArgumentException(
            "the certificate " + files.certificate() + " expired at " + identity.end());
      }
      user.accept(identity);
      current = identity;
      LOG.info("{}: new connections use the renewed files, {}", plane, identity);
    } catch (IllegalArgumentException unfit) {
      refuse(unfit);
    }
  }

  private void refuse(IllegalArgumentException problem) {
    LOG.warn(
        "{}: ignoring the changed files and keeping the previous identity: {}",
        plane,
        problem.getMessage());
  }

  /** Whether this is seen for the second time in a row, and was not yet evaluated. */
  private boolean isNews(String visibility) {
    boolean settled = visibility.equals(seen);
    seen = visibility;
    if (!settled || visibility.equals(judged)) {
      return false;
    }
    judged = visibility;
    return true;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
