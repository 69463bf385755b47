// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.DirectoryFolder;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.RecoveryFixture;
import io.quorumkeep.node.crypto.bc.TestSealer;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.runtime.time.ThreadScheduler;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.RequestClock;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.digest.RowDigest;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.ReplicaFaultException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupSessionsTest {
  private static final String CLUSTER_ID = "6f1f6a3e-9f5e-4f0e-8d6b-0a3c1c5a7e11";
  private static final RecoveryFixture RECOVERY = RecoveryFixture.ec("secp256r1");

  private final InMemoryKeyValueStore store = new InMemoryKeyValueStore();
  private final EpochSecrets secrets = new EpochSecrets();
  private final ThreadScheduler scheduler = new ThreadScheduler("backup-test");
  private final BackupSessions backups = backupsOf("node-1");

  @TempDir Path directory;

  @BeforeEach
  void begin() {
    secrets.add(1, SecretBytes.takeOwnership(new SystemEntropy().bytes(32)));
    put(Table.CLUSTER, RowKeys.single(), StorageCodec.CLUSTER.encode(factsAt(7)));
    put(
        Table.ERASURE,
        RowKeys.single(),
        StorageCodec.ERASURE.encode(
            ErasureState.start().founded(secrets.fingerprint(1, CLUSTER_ID))));
  }

  @AfterEach
  void end() {
    backups.stop();
    scheduler.close();
    secrets.close();
  }

  @Test
  void givenStateOfManyParts_whenBackedUpWhileItChanges_thenAnotherStoreGetsWhatItWas() {
    byte[] large = new SystemEntropy().bytes(2_500_000);
    put(Table.AUDIT, RowKeys.sequence(1), large);
    for (int i = 0; i < 1_000; i++) {
      put(Table.GRANTS, RowKeys.grant("grant-" + i), new byte[i]);
    }
    put(Table.CLUSTER, RowKeys.dailyUses("grant-1"), new byte[4]);
    List<String> before = rows(store);
    BackupSessions.Started begun = backups.begin().join();
    put(Table.GRANTS, RowKeys.grant("later"), new byte[1]);
    put(Table.AUDIT, RowKeys.sequence(1), new byte[1]);
    List<byte[]> parts = parts(begun.name(), backups);

    InMemoryKeyValueStore restored = new InMemoryKeyValueStore();
    EpochSecrets opened = restore(files(begun, parts), begun, restored);

    assertThat(parts).hasSizeGreaterThan(2);
    assertThat(rows(restored)).isEqualTo(before);
    assertThat(opened.fingerprint(1, CLUSTER_ID)).isEqualTo(secrets.fingerprint(1, CLUSTER_ID));
  }

  @Test
  @Tag("slow")
  void givenBackup_whenAnyBitOfItsStateIsFlipped_thenRefusedByDigestAndByKey() throws IOException {
    BackupSessions.Started begun = backups.begin().join();
    BackupFiles files = files(begun, parts(begun.name(), backups));
    Path file = directory.resolve(BackupFiles.STATE);
    byte[] state = Files.readAllBytes(file);
    byte[] keys = RECOVERY.open(begun.sealedKeys()).orElseThrow();

    for (int bit = 0; bit < state.length * Byte.SIZE; bit++) {
      byte[] flipped = state.clone();
      flipped[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      Files.write(file, flipped);

      assertThatThrownBy(() -> files.verify(read -> {})).isInstanceOf(BackupException.class);
      assertThatThrownBy(() -> restore(files, keys.clone(), new InMemoryKeyValueStore()))
          .isInstanceOf(BackupException.class);
    }
  }

  @Test
  void givenBackup_whenAnyByteOfItsSmallFilesIsChanged_thenRefused() throws IOException {
    BackupSessions.Started begun = backups.begin().join();
    BackupFiles files = files(begun, parts(begun.name(), backups));

    for (String name : List.of(BackupFiles.KEYS, BackupFiles.MANIFEST)) {
      Path file = directory.resolve(name);
      byte[] content = Files.readAllBytes(file);
      for (int at = 0; at < content.length; at++) {
        byte[] changed = content.clone();
        changed[at] ^= (byte) (1 << at % Byte.SIZE);
        Files.write(file, changed);

        assertThatThrownBy(() -> files.verify(read -> {})).isInstanceOf(BackupException.class);
      }
      Files.write(file, content);
    }
    files.verify(read -> {});
  }

  @Test
  void givenParts_whenMissingExchangedOrOfAnotherBackup_thenRefused() {
    put(Table.AUDIT, RowKeys.sequence(1), new SystemEntropy().bytes(2_500_000));
    BackupSessions.Started begun = backups.begin().join();
    List<byte[]> parts = parts(begun.name(), backups);
    BackupSessions.Started other = backups.begin().join();
    List<byte[]> others = parts(other.name(), backups);

    List<byte[]> exchanged = new ArrayList<>(parts);
    exchanged.set(0, parts.get(1));
    exchanged.set(1, parts.get(0));
    List<byte[]> mixed = new ArrayList<>(parts);
    mixed.set(1, others.get(1));
    for (List<byte[]> wrong :
        List.of(
            parts.subList(0, parts.size() - 1),
            parts.subList(1, parts.size()),
            exchanged,
            mixed,
            others)) {
      assertThatThrownBy(() -> restore(files(begun, wrong), begun, new InMemoryKeyValueStore()))
          .isInstanceOf(BackupException.class);
    }
  }

  @Test
  void givenChangedRow_whenBackedUp_thenTheBackupIsNeverCompleted() {
    Features features = Features.START.at(Feature.STORED_ROW_DIGEST.level());
    put(Table.FEATURES, RowKeys.single(), StorageCodec.FEATURES.encode(features));
    RowDigest.rewrite(store);
    assertThat(parts(backups.begin().join().name(), backups)).isNotEmpty();

    put(Table.GRANTS, RowKeys.grant("revoked"), new byte[1]);
    String name = backups.begin().join().name();

    assertThatThrownBy(() -> parts(name, backups)).hasCauseInstanceOf(ReplicaFaultException.class);
  }

  @Test
  void givenBackupAtOneNode_whenReadAtAnother_thenItFetchesTheParts() {
    BackupSessions other = backupsOf("node-2");
    PeerChannel channel =
        (peer, method, request, timeout) ->
            peer.value().equals("node-1") && method.equals(BackupSessions.METHOD)
                ? backups.onRead(request)
                : CompletableFuture.failedFuture(new IllegalStateException("nobody is there"));
    other.start(channel);
    BackupSessions.Started begun = backups.begin().join();

    List<byte[]> parts = parts(begun.name(), other);

    restore(files(begun, parts), begun, new InMemoryKeyValueStore());
    assertThat(other.read(begun.name(), parts.size()).join()).isNull();
    assertThat(other.read("node-1/unknown", 0).join()).isNull();
    assertThat(other.read("nonsense", 0).join()).isNull();
    assertThatThrownBy(() -> other.read("node-3/unknown", 0).join())
        .hasCauseInstanceOf(RequestFailedException.class);
  }

  @Test
  void givenNodeWithoutTheSecret_whenBackupBegins_thenRefused() {
    secrets.remove(1);

    assertThatThrownBy(() -> backups.begin().join())
        .hasCauseInstanceOf(RequestFailedException.class);
  }

  private BackupSessions backupsOf(String node) {
    return new BackupSessions(
        new BackupSessions.Dependencies(
            node,
            "example.org/test",
            store,
            secrets,
            new TestSealer(RECOVERY),
            new SystemEntropy(),
            scheduler,
            (reason, cause) -> {}));
  }

  private static ClusterFacts factsAt(long index) {
    return new ClusterFacts(
        CLUSTER_ID, Instant.EPOCH, 1, index, ChainHead.start(), 0, RequestClock.START);
  }

  private void put(Table table, byte[] key, byte[] value) {
    try (KeyValueStore.Batch batch = store.begin()) {
      batch.put(table, key, value);
      batch.commit();
    }
  }

  private static List<String> rows(KeyValueStore of) {
    List<String> rows = new ArrayList<>();
    for (Table table : Table.values()) {
      of.scan(
          table,
          new byte[0],
          (key, value) ->
              rows.add(table + " " + Arrays.toString(key) + " " + Arrays.hashCode(value)));
    }
    return rows;
  }

  private static List<byte[]> parts(String name, BackupSessions from) {
    List<byte[]> parts = new ArrayList<>();
    boolean last = false;
    while (!last) {
      BackupSessions.Chunk piece = Objects.requireNonNull(from.read(name, parts.size()).join());
      // Whoever lost a response asks again.
      assertThat(from.read(name, parts.size()).join()).isEqualTo(piece);
      parts.add(piece.content().toByteArray());
      last = piece.last();
    }
    return parts;
  }

  private BackupFiles files(BackupSessions.Started begun, List<byte[]> parts) {
    BackupFiles files = new BackupFiles(new DirectoryFolder(directory));
    ByteArrayOutputStream state = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      state.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
      state.writeBytes(part);
    }
    try {
      Files.write(directory.resolve(BackupFiles.KEYS), begun.sealedKeys());
      Files.write(directory.resolve(BackupFiles.STATE), state.toByteArray());
      MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
      Files.writeString(
          directory.resolve(BackupFiles.MANIFEST),
          BackupFiles.manifestOf(
              BackupDescription.parse(begun.description().text()),
              sha256.digest(begun.sealedKeys()),
              sha256.digest(state.toByteArray())));
    } catch (IOException | NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
    return files;
  }

  private static EpochSecrets restore(
      BackupFiles files, BackupSessions.Started begun, KeyValueStore into) {
    return restore(files, RECOVERY.open(begun.sealedKeys()).orElseThrow(), into);
  }

  private static EpochSecrets restore(BackupFiles files, byte[] opened, KeyValueStore into) {
    EpochSecrets found = new EpochSecrets();
    try (SecretBytes keys = SecretBytes.takeOwnership(opened)) {
      new BackupReader(files).restore(keys, into, found);
    }
    return found;
  }
}
