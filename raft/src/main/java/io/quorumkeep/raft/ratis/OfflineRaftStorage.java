// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.StartRefusedException;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.ratis.snapshot.SnapshotStore;
import io.quorumkeep.raft.ratis.snapshot.StartupRecovery;
import io.quorumkeep.raft.ratis.storage.LogSegmentInspector;
import io.quorumkeep.raft.storage.DurableDirectories;
import io.quorumkeep.raft.storage.HighWaterMark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.SizeInBytes;

/** Works on the directories of members that do not run: where one cluster ends and one begins. */
public final class OfflineRaftStorage {
  private OfflineRaftStorage() {}

  /**
   * Brings a copy of a stopped member's state to the end of that member's log.
   *
   * <p>Entries count whether they are known to be committed or not. The other members are gone, so
   * nobody can tell any more, and what was acknowledged must not be lost.
   *
   * @param directory that of the member's {@link RaftSettings}
   * @param copy is changed; the state of the member stays as it is
   * @return where the log ends. That may be an entry of Raft's own, in a later term than the state
   * @throws StartRefusedException if the log is damaged, or does not reach what the member knew to
   *     be committed
   */
  public static LogPosition catchUp(Path directory, ReplicatedStateMachine copy) {
    try {
      Path group = onlyGroup(directory.resolve("log"));
      Path current = group.resolve("current");
      UUID clusterId = UUID.fromString(group.getFileName().toString());
      LogPosition last;
      try (HighWaterMark mark =
          HighWaterMark.open(
              directory.resolve(HighWaterMark.FILE_NAME),
              Files.exists(current),
              HaltPolicy.process())) {
        last = new StartupRecovery(group, copy, new SnapshotStore(clusterId, group)).run(mark);
      }
      LogSegmentInspector.in(current).applyTo(copy);
      return last;
    } catch (ReplicaFaultException e) {
      throw new StartRefusedException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the log in " + directory, e);
    }
  }

  private static Path onlyGroup(Path log) throws IOException {
    try (Stream<Path> children = Files.list(log)) {
      List<Path> groups = children.filter(Files::isDirectory).toList();
      if (groups.size() != 1) {
        throw new StartRefusedException(
            "expected the log of one cluster in " + log + ", found " + groups.size());
      }
      return groups.get(0);
    }
  }

  /**
   * Lays out the directory of the first member of a new cluster, which begins with a state. When it
   * starts, its log goes on after {@link ReplicatedStateMachine#applied()}.
   *
   * <p>It must be the only initial member. Members with new disks do not vote for it, and two of
   * them must not begin without it.
   *
   * @throws StartRefusedException if there is a log already
   */
  public static void found(RaftSettings settings, ReplicatedStateMachine state) {
    Path group = RatisNode.groupDirectory(settings);
    if (Files.exists(group)) {
      throw new StartRefusedException("a log already exists in " + group + "");
    }
    LogPosition position = state.applied();
    try (HighWaterMark mark = RatisNode.openMark(settings, HaltPolicy.process())) {
      try (RaftStorage storage =
          RaftStorage.newBuilder()
              .setDirectory(group.toFile())
              .setOption(RaftStorage.StartupOption.FORMAT)
              .setStorageFreeSpaceMin(SizeInBytes.ONE_MB)
              .build()) {
        storage.initialize();
        storage
            .getMetadataFile()
            .persist(
                RaftStorageMetadata.valueOf(
                    position.term(), RaftPeerId.valueOf(settings.self().id().value())));
      }
      new SnapshotStore(settings.clusterId(), group).take(state, () -> {});
      DurableDirectories.forceAll(settings.directory());
      mark.raise(position);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot initialize " + group, e);
    }
  }
}
