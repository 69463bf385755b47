// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.SizeInBytes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RatisStorageDirectoryTest {
  @TempDir Path directory;
  private final List<String> halts = new ArrayList<>();

  /** What the file of the vote said each time when {@code current} was forced. */
  private final List<String> forced = new ArrayList<>();

  private boolean broken;
  private Path path;
  private RaftStorage storage;
  private RatisStorageDirectory current;

  @BeforeEach
  void open() throws IOException {
    Path group = directory.resolve("log/group");
    path = group.resolve("current");
    storage =
        RaftStorage.newBuilder()
            .setDirectory(group.toFile())
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setStorageFreeSpaceMin(SizeInBytes.ONE_MB)
            .build();
    storage.initialize();
    current = new RatisStorageDirectory(group, this::force, (reason, cause) -> halts.add(reason));
    current.open(storage);
    forced.clear();
  }

  @AfterEach
  void close() throws IOException {
    current.close();
    storage.close();
  }

  @Test
  void givenVote_whenRatisPersistsIt_thenTheRenameIsForcedBeforeRatisGoesOn() throws IOException {
    storage.getMetadataFile().persist(vote(3, "n2"));

    assertThat(forced).singleElement().asString().contains("term=3", "votedFor=n2");
    assertThat(storage.getMetadataFile().getMetadata()).isEqualTo(vote(3, "n2"));

    storage.getMetadataFile().persist(vote(3, "n2"));
    assertThat(forced).hasSize(1);
  }

  /** Ratis begins an election without its lock, so what it writes can be late. */
  @Test
  void givenVote_whenAnElectionWasOvertaken_thenTheVoteStays() throws IOException {
    current.persist(vote(5, "n2"));

    current.persist(vote(4, "n1"));
    assertThatThrownBy(() -> current.persist(vote(5, "n1")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("voted differently");

    assertThat(current.getMetadata()).isEqualTo(vote(5, "n2"));
    assertThat(Files.readString(path.resolve("raft-meta"))).contains("term=5", "votedFor=n2");
    assertThat(halts).isEmpty();
  }

  @Test
  void givenTermWithoutVote_whenTheVoteComes_thenItIsForcedToo() throws IOException {
    current.persist(vote(5, ""));
    current.persist(vote(5, "n1"));

    assertThat(forced).hasSize(2).last().asString().contains("votedFor=n1");
  }

  @Test
  void givenDiskThatFails_whenRatisPersistsAVote_thenTheNodeHaltsAndRatisDoesNotGoOn() {
    broken = true;

    assertThatThrownBy(() -> current.persist(vote(3, "n2"))).isInstanceOf(IOException.class);

    assertThat(halts).containsExactly("making a vote durable");
    assertThat(current.getMetadata().getTerm()).isZero();
  }

  @Test
  void givenTermThatIsNotDurable_whenAReplyTellsIt_thenTheReplyWaits() throws IOException {
    current.awaitTerm(0);
    CompletableFuture<Void> reply = CompletableFuture.runAsync(() -> current.awaitTerm(2));
    Awaitility.await().during(Duration.ofMillis(100)).until(() -> !reply.isDone());

    current.persist(vote(2, "n1"));

    Awaitility.await().until(reply::isDone);
  }

  @Test
  void givenLogFiles_whenEntriesAreToCount_thenNamesAreForcedOnlyIfOneChanged() throws IOException {
    Path first = Files.writeString(path.resolve("log_inprogress_0"), "entries");
    assertThat(forcedByTheLog()).isTrue();
    Files.writeString(first, "more entries");
    assertThat(forcedByTheLog()).isFalse();

    Files.move(first, path.resolve("log_0-9"));
    Path second = Files.writeString(path.resolve("log_inprogress_10"), "entries");
    assertThat(forcedByTheLog()).isTrue();
    assertThat(forcedByTheLog()).isFalse();

    // As when a new leader has other entries from there on.
    Files.delete(second);
    Files.writeString(second, "others");
    assertThat(forcedByTheLog()).isTrue();
    assertThat(forcedByTheLog()).isFalse();
  }

  private boolean forcedByTheLog() throws IOException {
    forced.clear();
    current.settleLog();
    return !forced.isEmpty();
  }

  private void force(Path each) {
    try {
      if (broken) {
        throw new IOException("the disk is broken");
      }
      if (each.equals(path)) {
        forced.add(Files.readString(path.resolve("raft-meta")));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static RaftStorageMetadata vote(long term, String votedFor) {
    return RaftStorageMetadata.valueOf(term, RaftPeerId.valueOf(votedFor));
  }
}
