// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.kms;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.batch.CommandBody.RecordRootKeyChange;
import io.quorumkeep.node.keys.seal.EpochFileException;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.keys.seal.RootSeal;
import io.quorumkeep.node.keys.seal.StoredRootKey;
import io.quorumkeep.node.keys.seal.UnsealException;
import io.quorumkeep.node.runtime.Problems;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.commit.InternalCommands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that an unsealed node could unseal again, and rewraps its secrets when a KMS key changed.
 *
 * <p>A node may run for months without needing its KMS. A revoked permission or a retired key
 * version would otherwise show only after a restart, when the secrets are no longer in memory.
 */
public final class KmsSealMonitor {
  static final int MAX_UNAUDITED = 100;

  private static final Logger LOG = LoggerFactory.getLogger(KmsSealMonitor.class);
  private static final Duration WHILE_SEALED = Duration.ofSeconds(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(10);

  private final List<KmsSeal> seals;
  private final RootSeal root;
  private final EpochKeyring keyring;
  private final Path epochFile;
  private final Function<String, CompletableFuture<?>> audit;
  private volatile Optional<String> problem = Optional.empty();
  private volatile Optional<String> expiry = Optional.empty();

  /** Why the root key was replaced, oldest first, until the audit trail says so. */
  private final Queue<String> unaudited = new ArrayDeque<>();

  /** {@code audit} takes the reason for a new root key, and completes when it is recorded. */
  public KmsSealMonitor(
      List<KmsSeal> seals,
      RootSeal root,
      EpochKeyring keyring,
      Path epochFile,
      Function<String, CompletableFuture<?>> audit) {
    this.seals = List.copyOf(seals);
    this.root = root;
    this.keyring = keyring;
    this.epochFile = epochFile;
    this.audit = audit;
  }

  /** Audits through the log, if the feature level allows that. */
  public static Function<String, CompletableFuture<?>> auditing(
      InternalCommands commands, IntSupplier featureLevel) {
    // The barrier keeps a node that is behind from using an old level.
    return reason ->
        commands
            .barrier()
            .thenCompose(caughtUp ->
                !Feature.RECORDED_ROOT_KEY_CHANGES.isEnabledAt(featureLevel.getAsInt())
                    ? CompletableFuture.completedFuture(caughtUp)
                    : commands.submit(new RecordRootKeyChange(reason), COMMIT_TIMEOUT));
  }

  /** Checks until the scheduler ends. It needs its own thread, because a check blocks. */
  public void start(Scheduler scheduler, Duration interval) {
    scheduler.execute(() -> run(scheduler, interval));
  }

  /** What the last check found and could not repair; empty if nothing. Never waits. */
  public Optional<String> problem() {
    return problem.or(() -> expiry);
  }

  private void run(Scheduler scheduler, Duration interval) {
    Duration pause = interval.compareTo(AFTER_FAILURE) < 0 ? interval : AFTER_FAILURE;
    try {
      if (!check()) {
        pause = WHILE_SEALED;
      } else if (problem.isEmpty() && unaudited.isEmpty()) {
        pause = interval;
      }
    } finally {
      scheduler.after(pause, () -> run(scheduler, interval));
    }
  }

  /** Returns false, and calls no KMS, if the node is sealed or has no secrets yet. */
  boolean check() {
    if (keyring.isSealed() || keyring.clusterId().isEmpty()) {
      problem = Optional.empty();
      expiry = Optional.empty();
      return false;
    }
    try {
      List<String> outdated = findOutdated();
      if (!outdated.isEmpty()) {
        replaceRootKey(String.join("; ", outdated));
      }
      if (problem.isPresent()) {
        LOG.info("the KMS check passes again");
      }
      problem = Optional.empty();
    } catch (UnsealException | EpochFileException e) {
      String found = "this node may not unseal after a restart: " + e.getMessage();
      if (problem.isEmpty()) {
        LOG.warn("{}", found);
      }
      problem = Optional.of(found);
    }
    auditReplacements();
    return true;
  }

  private void replaceRootKey(String reason) {
    if (unaudited.size() == MAX_UNAUDITED) {
      throw new UnsealException(
          reason + "; its root key stays until a quorum has audited the earlier replacements");
    }
    LOG.info("replacing the root key: {}", reason);
    keyring.rewrite(root::replaceRootKey);
    unaudited.add(reason);
  }

  /** The record comes second, because a file that no KMS decrypts must not wait for a quorum. */
  private void auditReplacements() {
    try {
      while (!unaudited.isEmpty()) {
        audit.apply(unaudited.element()).get();
        unaudited.remove();
      }
    } catch (ExecutionException e) {
      LOG.warn("cannot audit the new root key yet; retrying", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Calls every KMS even if one fails, because that also renews its token. */
  private List<String> findOutdated() {
    StoredRootKey stored = StoredRootKey.read(epochFile);
    List<String> findings = new ArrayList<>();
    boolean failed = false;
    List<String> expiring = new ArrayList<>();
    for (KmsSeal seal : seals) {
      try {
        KmsSeal.Status status = seal.check(stored);
        status.expiry().ifPresent(soon -> expiring.add(seal.name() + " " + soon));
        if (status.state() != KmsSeal.State.CURRENT) {
          findings.add(seal.name() + " " + status.description());
        }
      } catch (UnsealException e) {
        failed = true;
        findings.add(seal.name() + ": " + e.getMessage());
      }
    }
    warnOf(Problems.join(expiring.stream().map(Optional::of)));
    if (root.isOutdated()) {
      findings.add("the root key is still wrapped for " + root.openers());
    }
    if (failed) {
      throw new UnsealException(String.join("; ", findings));
    }
    return findings;
  }

  private void warnOf(Optional<String> expiring) {
    if (expiry.isEmpty() && expiring.isPresent()) {
      LOG.warn("{}", expiring.get());
    }
    expiry = expiring;
  }
}
