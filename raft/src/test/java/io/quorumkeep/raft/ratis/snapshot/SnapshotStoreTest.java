// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ratis.snapshot.SnapshotStore.Checkpoint;
import io.quorumkeep.raft.snapshot.SnapshotDamagedException;
import io.quorumkeep.raft.testing.RecordingStateMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotStoreTest {
  private static final UUID CLUSTER = new UUID(1, 2);

  @TempDir Path directory;
  private final RecordingStateMachine leader = new RecordingStateMachine();
  private final RecordingStateMachine follower = new RecordingStateMachine();
  private Path group;
  private SnapshotStore snapshotStore;

  @BeforeEach
  void openCheckpoints() throws IOException {
    group = Files.createDirectories(directory.resolve("follower"));
    snapshotStore = new SnapshotStore(CLUSTER, group);
    snapshotStore.open();
    leader.apply(new LogPosition(1, 5), ByteString.copyFromUtf8("first"));
  }

  @Test
  void givenTransferThatWasCutShort_whenTheNextOneIsWhole_thenItCountsAndTheOtherIsRemoved()
      throws IOException {
    Path cutShort = transfer("aborted");
    Files.delete(onlyChild(cutShort).resolve("manifest"));
    age(cutShort);
    Path whole = transfer("whole");

    snapshotStore.verifyReceived(follower);

    assertThat(whole).exists();
    assertThat(cutShort).doesNotExist();
  }

  @Test
  void givenTransferThatWasCutShort_whenTheNextOneBegins_thenItIsRemovedAtOnce()
      throws IOException {
    Path cutShort = transfer("aborted");
    age(cutShort);
    Path next = transfer("next");

    snapshotStore.lookAtArrivals(follower, () -> {});

    assertThat(cutShort).doesNotExist();
    assertThat(next).exists();
  }

  @Test
  @Tag("slow")
  void givenTransferThatWasCutShort_whenNoOtherComes_thenItIsRemovedAfterAWhile()
      throws IOException {
    Path cutShort = transfer("aborted");

    for (int second = 0; second < 700; second++) {
      snapshotStore.lookAtArrivals(follower, () -> {});
    }

    assertThat(cutShort).doesNotExist();
  }

  @Test
  void givenDamagedTransfer_whenItIsWhole_thenRefusedAndRemoved() throws IOException {
    Path damaged = transfer("damaged");
    Files.writeString(onlyChild(damaged).resolve("state/entries"), "nothing");
    snapshotStore.lookAtArrivals(follower, () -> {});

    assertThatThrownBy(() -> snapshotStore.verifyReceived(follower))
        .isInstanceOf(SnapshotDamagedException.class)
        .hasMessageContaining("state/entries");
    assertThat(damaged).doesNotExist();
  }

  @Test
  void givenOwnSnapshotUnderWay_whenThatOfTheLeaderIsInstalled_thenOnlyTheLeadersCounts()
      throws IOException {
    follower.apply(new LogPosition(1, 2), ByteString.copyFromUtf8("old"));
    transfer("whole");
    // The leader's arrives while the files of the own one are being read.
    Checkpoint own = requireNonNull(snapshotStore.take(follower, this::installOnce));

    assertThat(own.index()).isEqualTo(5);
    assertThat(snapshotStore.latest()).isEqualTo(own);
    assertThat(group.resolve("tmp")).isEmptyDirectory();
  }

  @Test
  void givenSnapshotThatIsBeingSent_whenOthersAreTaken_thenItStaysWithTheLogBehindIt()
      throws IOException {
    Path log = Files.createDirectories(group.resolve("current"));
    for (int first = 0; first < 100; first += 10) {
      Files.writeString(log.resolve("log_" + first + "-" + (first + 9)), "x");
    }
    Path sent = take(25).directory().path();
    requireNonNull(snapshotStore.getLatestSnapshot()).getFiles();

    Path notSent = take(50).directory().path();
    take(75);
    take(99);
    snapshotStore.removeOld();

    assertThat(sent).exists();
    assertThat(notSent).doesNotExist();
    assertThat(snapshotStore.endOfOldLog()).isEqualTo(19);
  }

  @Test
  void givenCorruptBlockInTheStore_whenASnapshotIsTaken_thenNoneIsPublished() {
    leader.findCorruptFiles();

    assertThatThrownBy(() -> take(6)).isInstanceOf(ReplicaFaultException.class);
    assertThat(snapshotStore.latest()).isNull();
  }

  @Test
  void givenCorruptBlockWithAMatchingDigest_whenReceived_thenRejectedWithoutALocalFault()
      throws IOException {
    Path received = transfer("corrupt");
    follower.findCorruptFiles();

    assertThatThrownBy(() -> snapshotStore.verifyReceived(follower))
        .hasMessageContaining("corrupt block")
        .matches(e -> ReplicaFaultException.find(e) == null);
    assertThat(received).doesNotExist();
  }

  private Checkpoint take(int index) throws IOException {
    leader.apply(new LogPosition(1, index), ByteString.copyFromUtf8("entry " + index));
    return requireNonNull(snapshotStore.take(leader, () -> {}));
  }

  @Test
  @Tag("slow")
  void givenCrashWhileRatisReplacedTheSnapshots_whenOpened_thenThoseOfBeforeAreBack()
      throws IOException {
    snapshotStore.take(leader, () -> {});
    Files.move(group.resolve("sm"), group.resolve("sm.tmp20261224-120000.000"));

    snapshotStore.open();

    assertThat(snapshotStore.latest()).isNotNull();
    assertThat(group.resolve("sm")).exists();
  }

  private void installOnce() {
    if (snapshotStore.latest() == null) {
      try {
        snapshotStore.verifyReceived(follower);
        Files.move(group.resolve("tmp/snapshot-whole"), group.resolve("sm"));
        snapshotStore.find();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot install", e);
      }
    }
  }

  /** What Ratis has written when all files of a snapshot have arrived. */
  private Path transfer(String name) throws IOException {
    Path sender = directory.resolve("sender-" + name);
    new SnapshotStore(CLUSTER, sender).take(leader, () -> {});
    Path received = group.resolve("tmp/snapshot-" + name);
    Files.createDirectories(received.getParent());
    Files.move(sender.resolve("sm"), received);
    for (String file : new String[] {"manifest", "state/entries"}) {
      Files.writeString(onlyChild(received).resolve(file + ".md5"), "0 *" + file);
    }
    return received;
  }

  private static Path onlyChild(Path parent) throws IOException {
    try (Stream<Path> children = Files.list(parent)) {
      return children.findFirst().orElseThrow();
    }
  }

  private static void age(Path tree) throws IOException {
    try (Stream<Path> files = Files.walk(tree)) {
      for (Path each : (Iterable<Path>) files::iterator) {
        Files.setLastModifiedTime(each, FileTime.fromMillis(1_000_000));
      }
    }
  }
}
