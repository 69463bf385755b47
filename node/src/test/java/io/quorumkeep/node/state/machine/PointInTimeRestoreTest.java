// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.state.machine.Requests.ADMIN;
import static io.quorumkeep.node.state.machine.Requests.CLUSTER;
import static io.quorumkeep.node.state.machine.Requests.KEY;
import static io.quorumkeep.node.state.machine.RestoreFixture.OTHER;
import static io.quorumkeep.node.state.machine.StateMachineFixture.START;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.backup.ArchiveCatalog;
import io.quorumkeep.backup.ArchivePosition;
import io.quorumkeep.backup.ArchiveSegment;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.DirectoryFolder;
import io.quorumkeep.backup.LogChunk;
import io.quorumkeep.backup.ObjectStore;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.cluster.backup.BackupArchiveReplay;
import io.quorumkeep.node.cluster.backup.BackupSessions;
import io.quorumkeep.node.cluster.backup.PointInTimeRestore;
import io.quorumkeep.node.cluster.backup.RestorePoint;
import io.quorumkeep.node.crypto.BackupKey;
import io.quorumkeep.node.crypto.BackupLogKey;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.RecoveryFixture;
import io.quorumkeep.node.crypto.bc.TestSealer;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.runtime.time.ThreadScheduler;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.raft.LogPosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each entry of the former cluster is one second later than the last, and gets its own segment. */
class PointInTimeRestoreTest {
  private static final RecoveryFixture RECOVERY = RecoveryFixture.ec("secp256r1");

  private final SystemEntropy entropy = new SystemEntropy();
  private final StateMachineFixture former = new StateMachineFixture();
  private final Requests requests = new Requests();
  private final EpochSecrets secrets = new EpochSecrets();
  private final List<ArchiveCatalog.Base> bases = new ArrayList<>();
  private final List<ArchiveCatalog.EpochKey> keys = new ArrayList<>();
  private final InMemoryKeyValueStore restored = new InMemoryKeyValueStore();

  @TempDir Path directory;
  private BackupArchive archive;
  private long startIndex;
  private ArchivePosition rotated;

  @BeforeEach
  void begin() throws IOException {
    archive = new BackupArchive(new DirectoryFolder(directory));
    secrets.add(1, SecretBytes.takeOwnership(entropy.bytes(32)));
    apply(
        requests.of(
            ADMIN, new CommandBody.Bootstrap(CLUSTER, ADMIN, secrets.fingerprint(1, CLUSTER), 1)),
        requests.of(ADMIN, new CommandBody.SupportFeatureLevel("n1", 11, List.of("n1"))),
        requests.create(KEY));
    takeBase();
    ship(requests.rotate(KEY, 2));
    rotated = position();
  }

  @AfterEach
  void end() {
    secrets.close();
  }

  @Test
  void givenClosedArchive_whenRestoredToItsEnd_thenTheStateIsTheFormerOne() throws IOException {
    ship(requests.create(OTHER), requests.suspend(KEY, 0));
    archive.close("example.org/next");

    assertThat(restore(RestorePoint.END).keys()).isEmpty();
    assertThat(StateDigest.ofReplica(restored)).isEqualTo(StateDigest.ofReplica(former.store));
  }

  @Test
  void givenRecordInsideAnEntry_whenRestoredToIt_thenThatEntryAndTheRestAreLost()
      throws IOException {
    ship(requests.create(OTHER), requests.rotate(KEY, 3));
    takeBase();
    ship(requests.suspend(KEY, 0));

    LostAuditRecords lost = restore(record(rotated.auditSequence() + 1));

    assertThat(new StateReader(restored).cluster().appliedIndex()).isEqualTo(rotated.index());
    assertThat(lost.keys()).containsExactly(OTHER);
    assertThat(lost.highestVersions()).containsEntry(KEY, 3);
    assertSuspensionWasRead(lost);
  }

  @Test
  void givenGapAfterATime_whenRestoredToIt_thenTheNextBaseShowsWhatFollowed() throws IOException {
    apply(requests.suspend(KEY, 0));
    apply(requests.create(OTHER));
    startIndex = position().index();
    takeBase();

    assertRefused(record(rotated.auditSequence() + 1), "the log has a gap");
    assertSuspensionWasRead(restore(RestorePoint.parse(rotated.time().toString())));
    assertThat(new StateReader(restored).cluster().appliedIndex()).isEqualTo(rotated.index());
  }

  @Test
  void givenGapWithoutALaterBase_whenRestored_thenTheLossIsKnown() throws IOException {
    apply(requests.suspend(KEY, 0));
    startIndex = position().index();
    append(null);

    assertThat(restore(RestorePoint.END).hasUnread()).isTrue();
  }

  @Test
  void givenPointOutsideTheArchive_whenRestored_thenRefused() {
    assertRefused(record(1), "the earliest point");
    assertRefused(record(rotated.auditSequence() + 1), "the archive ends before");
    assertThatIllegalArgumentException().isThrownBy(() -> RestorePoint.parse("2026-03-01T12:00"));
  }

  @Test
  void givenTruncatedOrMissingSegment_whenRestored_thenOnlyAnEarlierPointWorks()
      throws IOException {
    ship(requests.suspend(KEY, 0));
    ship(requests.create(OTHER));
    Path segment = directory.resolve("log/0000000000000000/0000000000000003");

    Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 100));
    assertRefused(RestorePoint.END, "is corrupt");
    Files.delete(segment);
    assertRefused(RestorePoint.END, "--until record:" + rotated.auditSequence());
    assertRefused(record(position().auditSequence()), "is missing");

    assertThat(restore(record(rotated.auditSequence())).hasUnread()).isTrue();
  }

  @Test
  void givenDamage_whenTheFilesAreChecked_thenItIsFoundWithoutAReplay() throws IOException {
    ship(requests.suspend(KEY, 0));
    ship(requests.create(OTHER));
    ArchiveCatalog.Base base = bases.get(0);
    replay().checkFiles(base, RestorePoint.END);

    Files.delete(directory.resolve("log/0000000000000000/0000000000000003"));
    assertThatThrownBy(() -> replay().checkFiles(base, RestorePoint.END))
        .hasMessageContaining("--until record:" + rotated.auditSequence());
    replay().checkFiles(base, record(rotated.auditSequence()));

    Files.write(directory.resolve("bases").resolve(base.name()).resolve("state"), new byte[1]);
    assertThatThrownBy(() -> replay().checkFiles(base, record(rotated.auditSequence())))
        .hasMessageContaining("state was changed");
  }

  @Test
  void givenChunkUnderAnotherSecret_whenRestored_thenRefused() throws IOException {
    replaceSecret(1);
    ship(requests.create(OTHER));

    assertRefused(RestorePoint.END, "was changed or forged");
  }

  @Test
  void givenKeyObjectOfAStranger_whenRestored_thenRefused() throws IOException {
    replaceSecret(1);
    archiveSecondEpoch();
    ship(requests.create(OTHER));

    assertRefused(RestorePoint.END, "is not from this cluster");
  }

  @Test
  void givenChunkUnderTheNextEpoch_whenRestored_thenItsKeyObjectOpensIt() throws IOException {
    archiveSecondEpoch();
    ship(requests.create(OTHER));

    restore(RestorePoint.END);

    assertThat(new StateReader(restored).key(OTHER)).isNotNull();
  }

  @Test
  void givenChunkThatLeadsToAnotherChainHead_whenRestored_thenRefused() throws IOException {
    apply(requests.suspend(KEY, 0));
    ship(requests.create(OTHER));

    assertRefused(RestorePoint.END, "the replayed audit chain differs");
  }

  private static RestorePoint record(long sequence) {
    return RestorePoint.parse("record:" + sequence);
  }

  private static void assertSuspensionWasRead(LostAuditRecords lost) {
    assertThat(lost.changes())
        .extracting(change -> change.record().operation())
        .containsExactly("SUSPEND_KEY");
    assertThat(lost.hasUnread()).isFalse();
  }

  private void assertRefused(RestorePoint point, String message) {
    assertThatThrownBy(() -> restore(point, new InMemoryKeyValueStore()))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining(message);
  }

  private LostAuditRecords restore(RestorePoint point) throws IOException {
    return restore(point, restored);
  }

  private LostAuditRecords restore(RestorePoint point, KeyValueStore store) throws IOException {
    BackupArchiveReplay replay = replay();
    try (EpochSecrets opened = new EpochSecrets();
        PointInTimeRestore restore =
            new PointInTimeRestore(replay, InMemoryKeyValueStore::new, line -> {})) {
      ArchivePosition reached = restore.restore(replay.baseFor(point, null), point, store, opened);
      LostAuditRecords lost = new LostAuditRecords(store, ReplicaSettings.rulesOfThisBuild());
      restore.addLostRecords(reached, lost);
      assertThat(opened.epochs()).containsExactly(1);
      assertThat(restore.isIncomplete()).isEqualTo(lost.hasUnread());
      return lost;
    }
  }

  private BackupArchiveReplay replay() throws IOException {
    return new BackupArchiveReplay(
        archive,
        archive.requireHead(),
        bytes -> SecretBytes.takeOwnership(RECOVERY.open(bytes).orElseThrow()),
        ReplicaSettings.rulesOfThisBuild(),
        line -> {});
  }

  private void replaceSecret(int epoch) {
    secrets.remove(epoch);
    secrets.add(epoch, SecretBytes.takeOwnership(entropy.bytes(32)));
  }

  private void archiveSecondEpoch() throws IOException {
    replaceSecret(2);
    try (SecretBytes object = BackupKey.ofEpoch(2, secrets)) {
      keys.add(archive.putKey(2, new TestSealer(RECOVERY).seal(object)));
    }
  }

  private ArchivePosition position() {
    return BackupArchiveReplay.positionOf(former.machine().facts());
  }

  private LogChunk.Entry apply(Command... commands) {
    long index = position().index() + 1;
    ByteString entry =
        LogCodec.encodeEntry(
            START.plusSeconds(index),
            List.of(LogCodec.encodeBatch(new Batch("n1", 7, index + 1, List.of(commands)))));
    former.machine().apply(new LogPosition(1, index), entry);
    return new LogChunk.Entry(1, index, entry);
  }

  private void ship(Command... commands) throws IOException {
    byte[] entries = LogChunk.encodeEntries(List.of(apply(commands)));
    ArchiveCatalog before = archive.requireHead().catalog();
    LogChunk.Header header =
        new LogChunk.Header(CLUSTER, 1 + keys.size(), before.end().index(), position());
    try (BackupLogKey key = new BackupLogKey(secrets, header.epoch(), CLUSTER)) {
      append(
          new LogChunk(header, ByteString.copyFrom(key.seal(header.encode(), entries, entropy))));
    }
  }

  private void append(@Nullable LogChunk chunk) throws IOException {
    ArchiveCatalog catalog =
        new ArchiveCatalog(CLUSTER, startIndex, position(), 1, 1 + keys.size(), bases, keys);
    String previous = archive.head().map(ArchiveSegment::digest).orElse("");
    assertThat(archive.put(new ArchiveSegment(nextSegment(), previous, catalog, "", chunk)))
        .isTrue();
  }

  private long nextSegment() throws IOException {
    return archive.head().map(ArchiveSegment::number).orElse(0L) + 1;
  }

  private void takeBase() throws IOException {
    try (ThreadScheduler scheduler = new ThreadScheduler("backup-test")) {
      BackupSessions backups =
          new BackupSessions(
              new BackupSessions.Dependencies(
                  "n1",
                  "example.org/test",
                  former.store,
                  secrets,
                  new TestSealer(RECOVERY),
                  entropy,
                  scheduler,
                  (reason, cause) -> {}));
      BackupSessions.Started begun = backups.begin().join();
      ByteString part = Objects.requireNonNull(backups.read(begun.name(), 0).join()).content();
      backups.stop();
      byte[] state =
          ByteBuffer.allocate(Integer.BYTES + part.size())
              .putInt(part.size())
              .put(part.toByteArray())
              .array();
      byte[] keysDigest = Hashing.sha256(begun.sealedKeys());
      ArchiveCatalog.Base base =
          new ArchiveCatalog.Base(
              begun.description(), HexFormat.of().formatHex(keysDigest), nextSegment());
      ObjectStore folder = archive.createFolder(base);
      folder.putIfAbsent(BackupFiles.KEYS, begun.sealedKeys());
      folder.putIfAbsent(BackupFiles.STATE, state);
      folder.putIfAbsent(
          BackupFiles.MANIFEST,
          BackupFiles.manifestOf(begun.description(), keysDigest, Hashing.sha256(state))
              .getBytes(UTF_8));
      bases.add(base);
    }
    append(null);
  }
}
