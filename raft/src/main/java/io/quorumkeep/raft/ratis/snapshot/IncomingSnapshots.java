// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.snapshot.SnapshotDamagedException;
import io.quorumkeep.raft.snapshot.SnapshotDirectory;
import io.quorumkeep.raft.snapshot.SnapshotManifest;
import io.quorumkeep.raft.snapshot.SnapshotManifest.FileDigest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Snapshots of the leader on their way to this node, each in a directory {@code snapshot-…} of
 * Ratis's directory {@code tmp}. Only one arrives at a time. What an end of the connection or of
 * the leader left of others is of no use: a leader always sends everything.
 *
 * <p>Files are digested and forced to disk while others still arrive, so little is left to do when
 * the last one is there, and the leader waits for a response. Not safe for threads.
 */
final class IncomingSnapshots {
  private static final String PREFIX = "snapshot-";

  /** Where a snapshot of this node is made, so that what a crash leaves of it is found here too. */
  private static final String OWN = PREFIX + "own";

  /** A transfer that did not grow for so many looks has ended. */
  private static final int GRACE_POLLS = 600;

  private final Path directory;
  private final Map<String, FileDigest> read = new HashMap<>();

  /** Files of the newest transfer whose blocks were checked. */
  private final Set<FileDigest> checked = new HashSet<>();

  private Path newest;
  private long lastChange;
  private int idlePolls;

  IncomingSnapshots(Path directory) {
    this.directory = directory;
    this.newest = directory;
  }

  Path own() {
    return directory.resolve(OWN);
  }

  /** Removes everything: a leader begins again after a start. */
  void clear() throws IOException {
    new SnapshotDirectory(own()).delete();
    for (Path transfer : transfers()) {
      new SnapshotDirectory(transfer).delete();
    }
  }

  /** Looks, about once a second, at what has arrived since. */
  void poll(ReplicatedStateMachine stateMachine, Runnable pace) throws IOException {
    List<Path> transfers = transfers();
    if (transfers.isEmpty()) {
      read.clear();
      return;
    }
    follow(transfers.get(0));
    if (idlePolls > GRACE_POLLS) {
      new SnapshotDirectory(newest).delete();
      return;
    }
    removeAllButFirst(transfers);
    for (SnapshotDirectory snapshot : SnapshotStore.sealed(newest)) {
      snapshot.readArrived(read, pace);
      checkBlocks(snapshot, read.values(), stateMachine);
    }
  }

  /** A matching digest shows only that the leader has the same bytes, which may be corrupt. */
  private void checkBlocks(
      SnapshotDirectory snapshot,
      Collection<FileDigest> files,
      ReplicatedStateMachine stateMachine) {
    for (FileDigest file : files) {
      if (!checked.contains(file)) {
        stateMachine.verifyFile(snapshot.path().resolve(file.name()));
        checked.add(file);
      }
    }
  }

  private void follow(Path transfer) throws IOException {
    long change = new SnapshotDirectory(transfer).lastChange();
    if (!transfer.equals(newest)) {
      checked.clear();
      read.clear();
    }
    idlePolls = transfer.equals(newest) && change == lastChange ? idlePolls + 1 : 0;
    newest = transfer;
    lastChange = change;
  }

  /**
   * Verifies the snapshot whose last file has just arrived, and removes it if it is damaged.
   *
   * @throws SnapshotDamagedException naming the file
   */
  SnapshotDirectory verify(ReplicatedStateMachine stateMachine) throws IOException {
    List<Path> transfers = transfers();
    if (transfers.isEmpty()) {
      throw new SnapshotDamagedException(directory, "has no snapshot from the leader");
    }
    follow(transfers.get(0));
    try {
      List<SnapshotDirectory> snapshots = SnapshotStore.sealed(newest);
      if (snapshots.size() != 1) {
        throw new SnapshotDamagedException(newest, "has " + snapshots.size() + " snapshots");
      }
      SnapshotManifest manifest = snapshots.get(0).verify(Set.copyOf(read.values()), () -> {});
      checkBlocks(snapshots.get(0), manifest.files(), stateMachine);
      stateMachine.verify(snapshots.get(0).state());
      snapshots.get(0).force();
      removeAllButFirst(transfers);
      return snapshots.get(0);
    } catch (RuntimeException e) {
      new SnapshotDirectory(newest).delete();
      // The fault is the leader's, so it must not be in the cause chain.
      ReplicaFaultException fault = ReplicaFaultException.find(e);
      throw fault == null
          ? e
          : new SnapshotDamagedException(newest, "was rejected: " + fault.getMessage());
    } finally {
      read.clear();
    }
  }

  private static void removeAllButFirst(List<Path> transfers) throws IOException {
    for (Path ended : transfers.subList(1, transfers.size())) {
      new SnapshotDirectory(ended).delete();
    }
  }

  /** The one that changed last comes first. */
  private List<Path> transfers() throws IOException {
    Map<Path, Long> changes = new HashMap<>();
    for (Path each : SnapshotStore.list(directory)) {
      if (each.getFileName().toString().startsWith(PREFIX) && !each.equals(own())) {
        changes.put(each, new SnapshotDirectory(each).lastChange());
      }
    }
    return changes.entrySet().stream()
        .sorted(Map.Entry.<Path, Long>comparingByValue(Comparator.reverseOrder()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
