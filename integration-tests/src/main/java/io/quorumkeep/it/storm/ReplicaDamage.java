// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.fault.FileDamage;
import io.quorumkeep.it.fault.StoreRows;
import io.quorumkeep.node.state.store.StoreException;
import io.quorumkeep.node.state.store.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Corrupts files and changes rows, on one replica at a time. Damage can stay latent, so the same
 * node remains the target until it has healed or left.
 */
final class ReplicaDamage {
  /** One pattern per kind of file, so that small files are hit as often as large ones. */
  private static final List<String> FILES =
      List.of(
          "store/db-\\d+/.*\\.sst",
          "store/db-\\d+/MANIFEST.*",
          "store/(LIVE|db-\\d+/CURRENT)",
          "raft/log/.*/current/log_.*",
          "raft/log/.*/current/raft-meta.*",
          "raft/log/.*/sm/.*",
          "raft/high-water-mark",
          "epoch");

  private static final Duration DETECTION_TIMEOUT = Duration.ofMinutes(2);

  private final StormCluster cluster;
  private final Consumer<String> log;
  private @Nullable StoreRows oldRows;
  private @Nullable NodeProcess damaged;
  private String healsWhenDamaged = "";

  ReplicaDamage(StormCluster cluster, Consumer<String> log) {
    this.cluster = cluster;
    this.log = log;
  }

  /** Restarts the first node to copy the rows that {@link #changeRows} puts back. */
  void rememberRows() {
    NodeProcess node = cluster.members().get(0);
    stop(node);
    oldRows = StoreRows.read(node, Table.KEYS, Table.VERSIONS, Table.GRANTS);
    cluster.supervisor(node).start();
    cluster.awaitRecovery();
  }

  /** The node to damage next. Call this between rounds. */
  NodeProcess target(NodeProcess preferred) {
    if (damaged == null || !cluster.members().contains(damaged) || hasHealed(damaged)) {
      // A node that has only just healed must first get its vote back.
      cluster.awaitRecovery();
      damaged = preferred;
      healsWhenDamaged = healHistory(preferred);
    }
    return damaged;
  }

  /** Flips a bit under the running node, and in half of the cases restarts it. */
  boolean flipBit(NodeProcess node, Random random) {
    List<List<Path>> kinds =
        FILES.stream()
            .map(pattern -> FileDamage.find(node.data(), pattern))
            .filter(files -> !files.isEmpty())
            .toList();
    if (kinds.isEmpty()) {
      return false;
    }
    List<Path> files = kinds.get(random.nextInt(kinds.size()));
    Path file = files.get(random.nextInt(files.size()));
    healsWhenDamaged = healHistory(node);
    try {
      long offset = random.nextLong(Math.max(1, FileDamage.usedLength(file)));
      int bit = random.nextInt(Byte.SIZE);
      FileDamage.flip(file, offset, bit);
      log.accept(
          node
              + ": flipped bit "
              + bit
              + " of byte "
              + offset
              + " in "
              + node.data().relativize(file));
    } catch (IOException e) {
      log.accept(node + " replaced the file before a bit was flipped: " + e);
      return false;
    }
    if (random.nextBoolean()) {
      log.accept(node + ": restarting on the corrupt file");
      cluster.supervisor(node).kill();
      cluster.supervisor(node).start();
    }
    return true;
  }

  /** Undoes the rotations and revocations of the first keys in one node's store. */
  boolean changeRows(NodeProcess node) {
    stop(node);
    healsWhenDamaged = healHistory(node);
    try {
      return Files.exists(node.data().resolve("store/LIVE"))
          && Objects.requireNonNull(oldRows).putBack(node) > 0;
    } catch (StoreException e) {
      log.accept(node + "'s store is already corrupt: " + e.getMessage());
      return false;
    } finally {
      cluster.supervisor(node).start();
    }
  }

  private void stop(NodeProcess node) {
    try {
      node.stop();
    } catch (IllegalStateException e) {
      log.accept(node + " was killed, because it did not stop: " + e.getMessage());
    }
    cluster.supervisor(node).kill();
  }

  /** Waits until the damaged node has healed, but not for long: damage may stay latent. */
  void awaitHeal(NodeProcess node) {
    if (cluster.eventually(DETECTION_TIMEOUT, () -> hasHealed(node))) {
      cluster.await(node + " has rejoined", () -> StormCluster.isSound(node));
    }
  }

  private boolean hasHealed(NodeProcess node) {
    // The disk is unmounted for a moment during a power cut.
    return cluster.supervisor(node).exclusively(() -> !healHistory(node).equals(healsWhenDamaged));
  }

  private static String healHistory(NodeProcess node) {
    try {
      return Files.readString(node.data().resolve("heal-history"));
    } catch (NoSuchFileException neverHealed) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the heal history of " + node, e);
    }
  }
}
