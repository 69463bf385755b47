// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.upstream;

import static io.quorumkeep.raft.ratis.upstream.Entries.configuration;
import static io.quorumkeep.raft.ratis.upstream.Entries.data;
import static io.quorumkeep.raft.ratis.upstream.Entries.joint;
import static io.quorumkeep.raft.ratis.upstream.ScriptedServer.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a server promises, and what its disk holds. */
class DurabilityDefectsTest {
  private static final TermIndex NEWER = TermIndex.valueOf(1, 9);

  private final Path directory;
  private final ScriptedServer n1;

  DurabilityDefectsTest(@TempDir Path directory) {
    this.directory = directory;
    this.n1 = new ScriptedServer(directory, "n1");
  }

  @AfterEach
  void close() throws IOException {
    n1.close();
  }

  /** The vote is renamed into place, so a power cut can undo it until the directory is forced. */
  @Test
  @Tag("slow")
  void givenVoter_whenItGrantsAVote_thenItForcesTheFileButNotItsDirectory() throws IOException {
    startAsVoter();
    Path events = directory.resolve("events.jfr");

    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
      recording.start();
      assertThat(n1.vote("n3", 2, NEWER).getServerReply().getSuccess()).isTrue();
      recording.stop();
      recording.dump(events);
    }

    assertThat(RecordingFile.readAllEvents(events))
        .filteredOn(event -> event.hasField("path"))
        .extracting(event -> event.getString("path"))
        .contains(n1.files().resolve("raft-meta.tmp").toString())
        .doesNotContain(n1.files().toString());
  }

  /** Replies are made under the monitor of the division, so the term should change under it too. */
  @Test
  void givenLockOfTheRepliesIsHeld_whenAnElectionStarts_thenTheTermChangesNevertheless()
      throws IOException {
    try (Gate preVotes = new Gate()) {
      n1.peers.beforeVote = preVotes::pass;
      n1.electionTimeout(Duration.ofMillis(200));
      startAsVoter();
      DivisionInfo info = n1.info();
      await().until(preVotes::isReached);

      synchronized (n1.division()) {
        assertThat(info.getCurrentTerm()).isEqualTo(1);
        preVotes.open();

        await().until(() -> info.getCurrentTerm() > 1);
      }
    }
  }

  /** No reply should carry a term that a restart takes back. */
  @Test
  void givenTermThatCouldNotBeWritten_whenAVoteIsRequested_thenTheReplyCarriesIt()
      throws IOException {
    startAsVoter();
    Path obstacle = obstruct(n1.files().resolve("raft-meta.tmp"));
    assertThatThrownBy(() -> n1.campaign("n2")).hasCauseInstanceOf(IOException.class);

    assertThat(n1.preVote("n3", 1, NEWER).getTerm()).isEqualTo(2);

    FileUtils.deleteFully(obstacle);
    n1.restart();
    assertThat(n1.info().getCurrentTerm()).isEqualTo(1);
  }

  /** The request vouches for entry 0 only, so entry 1 should stay uncommitted. */
  @Test
  void givenEntryOfADeposedLeader_whenAnAppendNamesNoPreviousEntry_thenItIsCommitted()
      throws IOException {
    LogEntryProto shared = configuration(1, 0, "n1 n2 n3");
    n1.start();
    n1.append("n2", 1, -1, shared, data(1, 1));

    n1.server().appendEntries(n1.appendRequest("n3", 2, 9).addEntries(shared).build());

    assertThat(n1.log().getLastCommittedIndex()).isEqualTo(1);
  }

  @Test
  void givenAppendInFlight_whenALongerOneBeginsAtTheSameIndex_thenItIsAcknowledgedButNotWritten()
      throws IOException {
    startAsVoter();
    CompletableFuture<AppendEntriesReplyProto> longer;
    AutoCloseableLock writerWaits = ((RaftLogBase) n1.log()).readLock();
    try (writerWaits) {
      var unused = n1.server().appendEntriesAsync(afterFirstEntry(data(1, 1)));
      longer = n1.server().appendEntriesAsync(afterFirstEntry(data(1, 1), data(1, 2)));
    }

    assertThat(longer.join().getMatchIndex()).isEqualTo(2);
    assertThat(n1.log().getLastEntryTermIndex().getIndex()).isEqualTo(1);
  }

  @Test
  void givenAppendInFlight_whenACandidateLacksIt_thenBothGetASuccess() throws IOException {
    startAsVoter();
    CompletableFuture<AppendEntriesReplyProto> append;
    AutoCloseableLock writerWaits = ((RaftLogBase) n1.log()).readLock();
    try (writerWaits) {
      append = n1.server().appendEntriesAsync(afterFirstEntry(data(1, 1)));

      assertThat(n1.vote("n3", 2, TermIndex.valueOf(1, 0)).getServerReply().getSuccess()).isTrue();
    }

    assertThat(append.join().getServerReply().getSuccess()).isTrue();
  }

  @Test
  void givenEntryOfADeposedLeader_whenAConfigurationOverwritesIt_thenTheOldOneStaysInForce()
      throws IOException {
    startAsVoter();
    n1.server().appendEntries(afterFirstEntry(data(1, 1)));
    LogEntryProto next = configuration(2, 1, "n1 n2");

    n1.server().appendEntries(afterFirstEntry(next).toBuilder().setLeaderTerm(2).build());

    assertThat(n1.log().get(1)).isEqualTo(next);
    assertThat(n1.division().getRaftConf().getAllPeers()).hasSize(3);
  }

  @Test
  void givenAppendForAnotherServer_whenItArrives_thenItIsAcknowledged() throws IOException {
    startAsVoter();
    AppendEntriesRequestProto.Builder append = afterFirstEntry(data(1, 1)).toBuilder();
    append.getServerRequestBuilder().setReplyId(RaftPeerId.valueOf("n3").toByteString());

    assertThat(n1.server().appendEntries(append.build()).getMatchIndex()).isEqualTo(1);
  }

  private AppendEntriesRequestProto afterFirstEntry(LogEntryProto... entries) {
    return n1.appendRequest("n2", 1, -1)
        .setPreviousLog(TermIndex.valueOf(1, 0).toProto())
        .addAllEntries(List.of(entries))
        .build();
  }

  /** It should refuse to start, because its vote can now elect a leader without these entries. */
  @Test
  void givenAcknowledgedEntryWithADamagedLength_whenTheServerRestarts_thenItDropsTheRestAndVotes()
      throws IOException {
    startAsVoter();
    n1.append("n2", 1, 3, data(1, 1), data(1, 2), data(1, 3));
    Path segment = n1.files().resolve("log_inprogress_0");
    String second = n1.log().get(1).toByteString().toString(ISO_8859_1);
    n1.close();
    int length = Files.readString(segment, ISO_8859_1).indexOf(second) - 1;
    try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
      // This length reaches beyond the end of the file.
      file.seek(length);
      file.write(new byte[] {(byte) 0xff, 0x3f});
    }

    n1.start();

    assertThat(n1.log().getLastEntryTermIndex()).isEqualTo(TermIndex.valueOf(1, 0));
    assertThat(Files.size(segment)).isEqualTo(length);
    assertThat(n1.vote("n3", 2, TermIndex.valueOf(1, 0)).getServerReply().getSuccess()).isTrue();
  }

  /** A checksum should reveal the damage. */
  @Test
  void givenFlippedBitInTheVoteFile_whenTheServerRestarts_thenItVotesTwiceInATerm()
      throws IOException {
    startAsVoter();
    assertThat(n1.vote("n2", 2, NEWER).getServerReply().getSuccess()).isTrue();
    Path vote = n1.files().resolve("raft-meta");
    n1.close();
    replace(vote, "term=2", "term=0");

    n1.start();

    assertThat(n1.vote("n3", 2, NEWER).getServerReply().getSuccess()).isTrue();
  }

  /** A checksum should reveal the damage. After a purge, the members are known from this alone. */
  @Test
  @Tag("slow")
  void givenFlippedBitInTheMemberFile_whenItIsRead_thenAnotherNodeIsAMember() throws IOException {
    startAsVoter();
    await().until(() -> n1.info().getLastAppliedIndex() == 0);

    replace(n1.files().resolve("raft-meta.conf"), "n3", "n7");

    assertThat(membersOnDisk()).containsExactlyInAnyOrder("n1", "n2", "n7");
  }

  /** It should fail, because a snapshot may now purge the only record of the change. */
  @Test
  void givenMemberFileThatCannotBeWritten_whenAChangeIsCommitted_thenItCountsAsApplied()
      throws IOException {
    startAsVoter();
    await().until(() -> n1.info().getLastAppliedIndex() == 0);
    obstruct(n1.files().resolve("raft-meta.conf.tmp"));

    n1.append("n2", 1, 2, joint(1, 1, "n1 n2 n3", "n1 n2"), configuration(1, 2, "n1 n2"));

    await().until(() -> n1.info().getLastAppliedIndex() == 2);
    assertThat(n1.info().isAlive()).isTrue();
    assertThat(membersOnDisk()).containsExactlyInAnyOrder("n1", "n2", "n3");
  }

  /** It should move the old snapshot back, because the log before it may be gone. */
  @Test
  void givenSnapshotInstallThatStoppedHalfway_whenTheServerRestarts_thenItHasNoSnapshot()
      throws IOException {
    SnapshotKeeper stateMachine = new SnapshotKeeper();
    n1.start(stateMachine);
    n1.append("n2", 1, 0, configuration(1, 0, "n1 n2 n3"));
    stateMachine.writeSnapshot(1, 0);
    assertThat(stateMachine.getLatestSnapshot()).isNotNull();
    // Without the new snapshot, the second of two renames fails where a crash could come.
    stateMachine.deleteOnPause =
        n1.division().getRaftStorage().getStorageDir().getTmpDir().toPath();
    InstallSnapshotRequestProto.Builder install =
        InstallSnapshotRequestProto.newBuilder().setServerRequest(n1.from("n2")).setLeaderTerm(1);
    install.getSnapshotChunkBuilder().setTermIndex(NEWER.toProto()).setRequestId("a").setDone(true);
    assertThatThrownBy(() -> n1.server().installSnapshot(install.build()))
        .hasMessageContaining("Failed to rename");

    n1.close();
    n1.start(new SnapshotKeeper());

    assertThat(n1.division().getStateMachine().getLatestSnapshot()).isNull();
  }

  private void startAsVoter() throws IOException {
    n1.start();
    n1.append("n2", 1, 0, configuration(1, 0, "n1 n2 n3"));
  }

  private List<String> membersOnDisk() throws IOException {
    RaftStorageImpl storage = (RaftStorageImpl) n1.division().getRaftStorage();
    return storage.readRaftConfiguration().getCurrentPeers().stream()
        .map(peer -> peer.getId().toString())
        .toList();
  }

  /** Not even root can write a file if a directory with content has its name. */
  private static Path obstruct(Path file) throws IOException {
    Files.createDirectories(file.resolve("content"));
    return file;
  }

  private static void replace(Path file, String before, String after) throws IOException {
    String content = Files.readString(file, ISO_8859_1);
    assertThat(content).contains(before);
    Files.writeString(file, content.replace(before, after), ISO_8859_1);
  }

  /** Keeps its snapshots in the storage that comes with Ratis. */
  private static final class SnapshotKeeper extends BaseStateMachine {
    private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();
    private @Nullable Path deleteOnPause;

    void writeSnapshot(long term, long index) throws IOException {
      Files.writeString(snapshots.getSnapshotFile(term, index).toPath(), "state");
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
        throws IOException {
      super.initialize(server, group, storage);
      snapshots.init(storage);
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
      return snapshots;
    }

    @Override
    public void pause() {
      try {
        FileUtils.deleteFully(Objects.requireNonNull(deleteOnPause));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
