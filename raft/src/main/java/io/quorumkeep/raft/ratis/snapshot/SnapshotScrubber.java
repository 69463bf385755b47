// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import io.quorumkeep.raft.ratis.snapshot.SnapshotStore.Checkpoint;
import io.quorumkeep.raft.snapshot.SnapshotDamagedException;
import io.quorumkeep.raft.snapshot.SnapshotManifest.FileDigest;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the files of the newest snapshot with its manifest. */
record SnapshotScrubber(SnapshotStore snapshotStore) {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotScrubber.class);

  /** A damaged snapshot. The file is null if the damage is in the manifest. */
  record Damage(Checkpoint snapshot, @Nullable FileDigest file) {}

  /** Reads each file once. If a newer snapshot appears, it goes on with the files they share. */
  @Nullable Damage run(LongConsumer pace) {
    Checkpoint first = snapshotStore.latest();
    if (first == null) {
      return null;
    }
    try {
      first.directory().manifest();
    } catch (SnapshotDamagedException e) {
      LOG.warn("cannot read the manifest of the newest snapshot", e);
      return new Damage(first, null);
    }
    for (FileDigest file : first.manifest().files()) {
      Checkpoint newest = snapshotStore.latest();
      if (newest != null && newest.manifest().files().contains(file)) {
        if (!newest.directory().isSound(file, () -> {})) {
          return new Damage(newest, file);
        }
        pace.accept(file.sizeBytes());
      }
    }
    return null;
  }
}
