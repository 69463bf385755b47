// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ratis.storage.BaseConfiguration;
import io.quorumkeep.raft.ratis.storage.ConfigurationFile;
import io.quorumkeep.raft.ratis.storage.LogSegmentInspector;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/** Finds the {@link BaseConfiguration} of a member before it starts. */
public final class ConfigurationRecovery {
  private ConfigurationRecovery() {}

  /**
   * Also corrects {@code raft-meta.conf}, which Ratis adopts even if the log contradicts it.
   *
   * @param current the directory of the log, which has been verified
   * @param startsAlone whether the settings name this node as the only initial member
   */
  public static BaseConfiguration run(Path current, SnapshotStore snapshots, boolean startsAlone)
      throws IOException {
    ConfigurationFile file = ConfigurationFile.in(current);
    LogEntryProto stored = file.read();
    LogSegmentInspector log = LogSegmentInspector.in(current);
    BaseConfiguration base = find(snapshots.latest(), log, stored, startsAlone);
    boolean isInLog =
        stored.getTerm() > 0
            && stored.getIndex() > base.snapshot().index()
            && new LogPosition(stored.getTerm(), stored.getIndex())
                .equals(log.at(stored.getIndex()));
    if (!isInLog && base.isInitial()) {
      file.delete();
    } else if (!isInLog && !stored.equals(base.entry())) {
      file.write(base.entry());
    }
    return base;
  }

  private static BaseConfiguration find(
      SnapshotStore.@Nullable Checkpoint snapshot,
      LogSegmentInspector log,
      LogEntryProto stored,
      boolean startsAlone) {
    if (snapshot == null) {
      return BaseConfiguration.initial(LogPosition.NONE);
    }
    BaseConfiguration own = snapshot.configuration();
    if (own != null) {
      return own;
    }
    LogPosition position = snapshot.manifest().position();
    LogEntryProto logged = log.lastConfiguration(position.index());
    if (logged != null) {
      return BaseConfiguration.stored(position, logged);
    }
    if (!log.last().equals(LogPosition.NONE)) {
      return BaseConfiguration.stored(position, stored);
    }
    // After a restore, the only member of the new cluster starts with nothing but a snapshot.
    if (startsAlone && !stored.hasConfigurationEntry()) {
      return BaseConfiguration.initial(position);
    }
    // Otherwise the snapshot was just installed, and a crash may have left the entry from before.
    return BaseConfiguration.stored(position, stored.toBuilder().clearTerm().build());
  }
}
