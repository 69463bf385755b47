// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.ratis.SnapshotStore.Checkpoint;
import io.quorumkeep.raft.snapshot.SnapshotManifest.FileDigest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files of the newest snapshot again, one at a time and round after round. Most of them
 * are also files of the store, by hard links. So damage on the disk is found where nobody reads,
 * and before the sound copies of other members are gone too.
 */
final class SnapshotScrubber {
  private String last = "";

  /** Reads the next file. Returns it if it is not what it was. */
  @Nullable FileDigest next(Checkpoint newest, Runnable pace) {
    List<FileDigest> files = newest.manifest().files();
    if (files.isEmpty()) {
      return null;
    }
    FileDigest file =
        files.stream()
            .filter(each -> each.name().compareTo(last) > 0)
            .findFirst()
            .orElse(files.get(0));
    last = file.name();
    return newest.directory().isSound(file, pace) ? null : file;
  }
}
