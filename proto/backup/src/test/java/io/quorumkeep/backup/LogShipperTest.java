// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.v1.ConfirmOffsiteRequest;
import io.quorumkeep.v1.ConfirmOffsiteResponse;
import io.quorumkeep.v1.CreateBackupResponse;
import io.quorumkeep.v1.ReadLogRequest;
import io.quorumkeep.v1.ReadLogResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogShipperTest {
  private static final String CLUSTER = "6f1f6a3e-9f5e-4f0e-8d6b-0a3c1c5a7e11";
  private static final String DIGEST = "0".repeat(64);

  @Test
  void givenSlowWriteIntoAHole_whenItEnds_thenTheRealHeadCounts(@TempDir Path directory)
      throws IOException {
    BackupArchive archive = new BackupArchive(new DirectoryFolder(directory));
    Path hole = directory.resolve("log/0000000000000000/0000000000000002");
    List<Long> overtaken = new ArrayList<>();
    // Writing that segment takes a minute.
    ArchiveWriter writer =
        new ArchiveWriter(
            archive,
            "id",
            () -> Instant.ofEpochSecond(Files.exists(hole) ? 60 : 0),
            overtaken::add);
    archive.createFolder(baseOf(1)).putIfAbsent(BackupFiles.KEYS, new byte[1]);
    ArchiveCatalog catalog = ArchiveCatalog.startingAt(baseOf(1)).withBase(baseOf(1));
    writer.append(catalog, null);
    archive.put(new ArchiveSegment(3, DIGEST, catalog, "", null));

    writer.append(catalog, null);

    assertThat(writer.segments()).isEqualTo(3);
    assertThat(overtaken).containsExactly(2L);
  }

  @Test
  void givenBaseThatOvertookTheLog_whenTheLogCatchesUp_thenOnlyLaterSecretsAreStored(
      @TempDir Path directory) throws IOException {
    ObjectStore store = new DirectoryFolder(directory);
    BackupArchive archive = new BackupArchive(store);
    ArchiveWriter writer = new ArchiveWriter(archive, "id", () -> Instant.EPOCH, segment -> {});
    archive.createFolder(baseOf(3)).putIfAbsent(BackupFiles.KEYS, new byte[1]);
    writer.append(ArchiveCatalog.startingAt(baseOf(1)).withBase(baseOf(3)), null);
    LogShipper shipper = shipper(archive, writer);

    for (int epoch = 2; epoch <= 4; epoch++) {
      ArchiveCatalog catalog = archive.requireHead().catalog();
      shipper.request(catalog);
      shipper.receive(catalog);
    }

    assertThat(archive.requireHead().catalog().keys())
        .extracting(ArchiveCatalog.EpochKey::epoch)
        .containsExactly(4);
    assertThat(store.child(BackupArchive.EPOCHS).children())
        .containsExactly(BinaryFormat.padded(4));
  }

  @Test
  void givenOutdatedCatalog_whenASecretArrivesThatWasErased_thenItIsNotStored(
      @TempDir Path directory) throws IOException {
    BackupArchive archive = new BackupArchive(new DirectoryFolder(directory));
    ArchiveWriter writer = new ArchiveWriter(archive, "id", () -> Instant.EPOCH, segment -> {});
    for (int epoch : List.of(1, 3)) {
      archive.putKeys(baseOf(epoch), new byte[1]);
    }
    ArchiveCatalog outdated = ArchiveCatalog.startingAt(baseOf(1)).withBase(baseOf(1));
    writer.append(outdated, null);
    ArchiveCatalog erased = outdated.withBase(baseOf(3)).retaining(1, 3);
    archive.put(new ArchiveSegment(2, archive.requireHead().digest(), erased, "", null));
    LogShipper shipper = shipper(archive, writer);

    shipper.request(outdated);
    shipper.receive(outdated);

    assertThat(directory.resolve("epochs/" + BinaryFormat.padded(2))).isEmptyDirectory();
    assertThat(writer.catalog()).isEqualTo(erased);
  }

  private static LogShipper shipper(BackupArchive archive, ArchiveWriter writer) {
    return new LogShipper(
        archive,
        writer,
        new Archiver.Ports(
            archive.store(),
            new NewEpochInEachEntry(),
            () -> Instant.EPOCH,
            Runnable::run,
            () -> {},
            line -> {}));
  }

  private static ArchiveCatalog.Base baseOf(int epoch) {
    BackupDescription description =
        new BackupDescription(
            CLUSTER, "example.org/test", Instant.EPOCH, 1, epoch, 1, DIGEST, 11, List.of(epoch));
    return new ArchiveCatalog.Base(description, DIGEST, 1);
  }

  static final class NewEpochInEachEntry implements ArchivedCluster {
    @Override
    public CompletableFuture<ReadLogResponse> readLog(ReadLogRequest request) {
      int epoch = request.getEpoch() + 1;
      ArchivePosition end = ArchivePosition.of(baseOf(epoch).description());
      LogChunk.Header header = new LogChunk.Header(CLUSTER, epoch, request.getAfterIndex(), end);
      return CompletableFuture.completedFuture(
          ReadLogResponse.newBuilder()
              .setClusterId(CLUSTER)
              .setChunk(new LogChunk(header, ByteString.copyFromUtf8("entry")).encode())
              .setSealedKeys(ByteString.copyFromUtf8("sealed"))
              .build());
    }

    @Override
    public Set<String> recipientsOf(byte[] sealedKeys) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<CreateBackupResponse> createBackup() {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<?> copyBackup(CreateBackupResponse backup, Folder target) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<ConfirmOffsiteResponse> confirm(ConfirmOffsiteRequest request) {
      throw new UnsupportedOperationException();
    }
  }
}
