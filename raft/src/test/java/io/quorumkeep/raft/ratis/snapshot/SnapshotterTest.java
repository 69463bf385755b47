// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.ratis.snapshot.SnapshotStore.Checkpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotterTest {
  @TempDir Path directory;
  private final List<Throwable> halts = new ArrayList<>();
  private Tables store;
  private SnapshotStore snapshotStore;
  private Snapshotter work;

  @BeforeEach
  void takeASnapshot() throws IOException {
    store = new Tables(Files.createDirectories(directory.resolve("store")));
    store.write("1");
    store.write("2");
    snapshotStore = new SnapshotStore(new UUID(1, 2), directory.resolve("group"));
    work =
        new Snapshotter(
            store,
            snapshotStore,
            () -> {
              throw new IllegalStateException("there is no log to drop");
            },
            () -> -1,
            (reason, cause) -> halts.add(cause));
    work.take().join();
  }

  @AfterEach
  void stopWork() {
    work.close();
  }

  @Test
  void givenDamagedFileOfTheStore_whenAllAreReadAgain_thenTheNodeHaltsNamingIt()
      throws IOException {
    Files.writeString(store.files().resolve("2"), "damaged");
    store.write("3");

    work.scrub(bytes -> {});

    assertThat(halts).hasSize(1);
    assertThat(halts.get(0)).hasMessageContaining("state/2 was damaged on disk");
  }

  @Test
  void givenDamagedFileThatTheStoreDoesNotNeed_whenReadAgain_thenAnotherSnapshotIsTaken()
      throws IOException {
    Files.writeString(store.files().resolve("1"), "damaged");
    Files.delete(store.files().resolve("1"));
    store.write("3");

    work.scrub(bytes -> {});

    assertThat(halts).isEmpty();
    Checkpoint newest = Objects.requireNonNull(snapshotStore.latest());
    assertThat(newest.index()).isEqualTo(3);
    assertThat(newest.directory().verify().files()).hasSize(2);
  }

  @Test
  void givenDamagedManifestOnAnIdleNode_whenScrubbed_thenTheSnapshotIsReplaced()
      throws IOException {
    Checkpoint newest = Objects.requireNonNull(snapshotStore.latest());
    Files.writeString(newest.directory().path().resolve("manifest"), "damaged");

    work.scrub(bytes -> {});

    assertThat(halts).isEmpty();
    assertThat(newest.directory().verify().files()).hasSize(2);
  }

  @Test
  void givenUnconfirmedState_whenASnapshotIsRequested_thenNoneIsTakenAndTheNodeGoesOn()
      throws IOException {
    store.write("3");
    store.confirmed = false;

    assertThat(work.take()).failsWithin(Duration.ofSeconds(30));

    assertThat(snapshotStore.latestIndex()).isEqualTo(2);
    assertThat(halts).isEmpty();
  }

  /** A store of files that never change, as those of RocksDB. */
  private static final class Tables implements ReplicatedStateMachine {
    private final Path files;
    private LogPosition applied = LogPosition.NONE;
    private boolean confirmed = true;

    Tables(Path files) {
      this.files = files;
    }

    Path files() {
      return files;
    }

    void write(String number) throws IOException {
      Files.writeString(files.resolve(number), "table " + number);
      applied = new LogPosition(1, Long.parseLong(number));
    }

    @Override
    public CompletableFuture<Void> confirmCheckpoint(LogPosition position) {
      return confirmed
          ? CompletableFuture.completedFuture(null)
          : CompletableFuture.failedFuture(new IllegalStateException("timed out"));
    }

    @Override
    public LogPosition applied() {
      return applied;
    }

    @Override
    public void apply(LogPosition position, ByteString entry) {
      throw new UnsupportedOperationException("written by the test");
    }

    @Override
    public LogPosition checkpoint(Path target) {
      try {
        Files.createDirectory(target);
        for (Path file : SnapshotStore.list(files)) {
          Files.createLink(target.resolve(file.getFileName()), file);
        }
        return applied;
      } catch (IOException e) {
        throw new UncheckedIOException("cannot link the tables", e);
      }
    }

    @Override
    public void restore(Path source) {
      throw new UnsupportedOperationException("only written");
    }

    @Override
    public void role(Role role, long term) {}
  }
}
