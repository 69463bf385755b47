// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ratis.snapshot.SnapshotStore;
import io.quorumkeep.raft.ratis.snapshot.StartupRecovery;
import io.quorumkeep.raft.ratis.storage.LogSegmentInspector;
import io.quorumkeep.raft.ratis.storage.RatisStorageDirectory;
import io.quorumkeep.raft.storage.DurableDirectories;
import io.quorumkeep.raft.storage.HighWaterMark;
import io.quorumkeep.raft.testing.RecordingStateMachine;
import io.quorumkeep.raft.testing.TestCluster;
import io.quorumkeep.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Flips bits in the files of a member and truncates them. Set {@code quorumkeep.mutations} for
 * more.
 */
@Tag("slow")
@Tag("sweep")
class FileMutationTest {
  private static final long SEED = Seeds.first();
  private static final int MUTATIONS =
      Integer.getInteger("quorumkeep.mutations", Seeds.count(1_000));

  @TempDir Path directory;
  private final Random random = new Random(SEED);
  private TestCluster cluster;
  private Path group;
  private Path current;
  private LogPosition last = LogPosition.NONE;

  @BeforeEach
  void writeALog() {
    cluster = new TestCluster(directory, 1, TestCluster.snapshotEvery(1000));
    cluster.start("n1");
    for (int i = 0; i < 12; i++) {
      last = cluster.propose("x".repeat(i % 4 == 0 ? 40_000 : i));
    }
    group = RatisNode.groupDirectory(cluster.settings("n1"));
    current = group.resolve("current");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void givenStoppedMember_whenAnyFileIsMutated_thenItIsReportedOrMeansTheSame() throws IOException {
    cluster.stop("n1");
    List<Path> files = SnapshotStore.list(current).stream().sorted().toList();
    List<Object> meaning = metadata();

    for (int i = 0; i < MUTATIONS; i++) {
      Path file = files.get(i % files.size());
      byte[] intact = Files.readAllBytes(file);
      overwrite(file, mutate(intact));
      Throwable failure = catchThrowable(this::checkAsAtStartup);
      String trial = "seed " + SEED + ", mutation " + i + " of " + file.getFileName();
      if (failure == null && file.getFileName().toString().startsWith("raft-meta")) {
        assertThat(metadata()).as(trial).isEqualTo(meaning);
      } else {
        assertThat(failure).as(trial).isInstanceOf(ReplicaFaultException.class);
      }
      overwrite(file, intact);
    }

    Files.writeString(current.resolve("raft-meta"), "term=0\nvotedFor=n1\n");
    assertThatThrownBy(() -> cluster.start("n1")).hasMessageContaining("it has term 0");
    // As an older build writes it.
    Files.writeString(current.resolve("raft-meta"), "#\nvotedFor=n1\nterm=" + last.term() + "\n");
    cluster.start("n1");
    assertThat(cluster.propose("after")).isGreaterThan(last);
  }

  @Test
  void givenRunningMember_whenAnyFileIsDamaged_thenAScrubRepairsOrReportsIt() throws IOException {
    RaftNode node = cluster.node("n1");
    for (Path file : SnapshotStore.list(current)) {
      node.scrub(bytes -> {});
      byte[] intact = Files.readAllBytes(file);
      byte[] damaged = intact.clone();
      damaged[20] ^= 1;
      overwrite(file, damaged);
      if (file.getFileName().toString().startsWith("raft-meta")) {
        node.scrub(bytes -> {});
        assertThat(file).hasBinaryContent(intact);
      } else {
        assertThatThrownBy(() -> node.scrub(bytes -> {}))
            .isInstanceOf(ReplicaFaultException.class)
            .hasMessageContaining(file.toString());
        overwrite(file, intact);
      }
    }

    overwrite(markFile(), new byte[0]);
    node.scrub(bytes -> {});
    try (HighWaterMark mark = HighWaterMark.open(markFile(), true, HaltPolicy.process())) {
      assertThat(mark.position()).isEqualTo(last);
    }

    Files.delete(LogSegmentInspector.in(current).segments().get(1).file());
    assertThatThrownBy(() -> node.scrub(bytes -> {})).hasMessageContaining("is missing");
  }

  /** Ratis leaves an empty file if the disk is full when a leader is elected. */
  @Test
  void givenEmptyListOfMembers_whenTheMemberStarts_thenItsCopyIsUsed() throws IOException {
    cluster.stop("n1");
    Path members = current.resolve("raft-meta.conf");
    byte[] intact = Files.readAllBytes(members);
    overwrite(members, new byte[0]);

    checkAsAtStartup();

    assertThat(members).hasBinaryContent(intact);

    overwrite(members, new byte[0]);
    overwrite(current.resolve("raft-meta.conf.copy"), new byte[0]);
    assertThatThrownBy(this::checkAsAtStartup)
        .isInstanceOf(ReplicaFaultException.class)
        .hasMessageContaining("has no intact copy");
  }

  @Test
  void givenFullDiskAtTheFirstListOfMembers_whenTheMemberStarts_thenItTakesThemFromTheLog()
      throws IOException {
    Path members = directory.resolve("joining/current/raft-meta.conf");
    Files.createDirectories(members.getParent());
    Files.createFile(members);

    try (RatisStorageDirectory storage =
        new RatisStorageDirectory(
            directory.resolve("joining"), DurableDirectories::force, HaltPolicy.process())) {
      storage.verify(LogPosition.NONE);
    }

    assertThat(members).doesNotExist();
  }

  private void checkAsAtStartup() throws IOException {
    try (HighWaterMark mark = HighWaterMark.open(markFile(), true, HaltPolicy.process());
        RatisStorageDirectory storage =
            new RatisStorageDirectory(group, DurableDirectories::force, HaltPolicy.process())) {
      SnapshotStore snapshots = new SnapshotStore(cluster.clusterId(), group);
      storage.verify(new StartupRecovery(group, new RecordingStateMachine(), snapshots).run(mark));
    }
  }

  private Path markFile() {
    return cluster.directory("n1").resolve("high-water-mark");
  }

  /** The vote and the members, as Ratis reads them. */
  private List<Object> metadata() throws IOException {
    Properties vote = new Properties();
    vote.load(new ByteArrayInputStream(Files.readAllBytes(current.resolve("raft-meta"))));
    vote.remove("checksum");
    LogEntryProto members =
        LogEntryProto.parseFrom(Files.readAllBytes(current.resolve("raft-meta.conf")));
    return List.of(vote, members.getIndex(), members.getConfigurationEntry());
  }

  /** Half of the mutations hit the first bytes, where the header and the framing are. */
  private byte[] mutate(byte[] intact) {
    int at = random.nextInt(random.nextBoolean() ? Math.min(64, intact.length) : intact.length);
    if (random.nextInt(4) == 0) {
      return Arrays.copyOf(intact, at);
    }
    byte[] damaged = intact.clone();
    damaged[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
    return damaged;
  }

  private static void overwrite(Path file, byte[] content) throws IOException {
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      out.write(content);
      out.setLength(content.length);
    }
  }
}
