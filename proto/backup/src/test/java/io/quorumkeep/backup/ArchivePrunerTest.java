// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorumkeep.common.Hashing;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchivePrunerTest {
  private static final String CLUSTER = "6f1f6a3e-9f5e-4f0e-8d6b-0a3c1c5a7e11";
  private static final String DIGEST = "0".repeat(64);
  private static final byte[] SECRET = new byte[7];
  private static final Duration GRACE =
      new Archiver.Settings("main", "id", Duration.ofDays(1), 1).writeGrace();

  private final Set<String> locked = new HashSet<>();
  private final Map<String, byte[]> arriving = new HashMap<>();
  private final List<String> log = new ArrayList<>();
  private final Path directory;
  private final BackupArchive archive;
  private final ArchivePruner pruner;
  private Instant now = Instant.EPOCH;

  ArchivePrunerTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    ObjectStore store = new LockingStore(new DirectoryFolder(directory), locked, arriving);
    store.createChild(BackupArchive.LOG);
    archive = new BackupArchive(store);
    pruner =
        new ArchivePruner(
            archive,
            new Archiver.Ports(
                store,
                new LogShipperTest.NewEpochInEachEntry(),
                () -> now,
                Runnable::run,
                () -> {},
                log::add),
            GRACE);
  }

  @Test
  void givenLockedBaseOfTheNewEpoch_whenPruned_thenTheOldEpochIsReportedGone() throws IOException {
    write(1, 1);
    ArchiveCatalog.Base surplus = lock(write(2, 2));
    write(3, 2);
    ArchiveCatalog.Base newest = write(4, 2);

    prune(newest);

    assertThat(pruner.oldestEpoch()).isEqualTo(2);
    assertThat(bases()).containsExactly(surplus.name(), newest.name());
    assertThat(log).isNotEmpty().allMatch(line -> line.contains("is locked"));
  }

  @Test
  void givenLockedBaseOfTheOldEpoch_whenPruned_thenOnlyTheOthersGo() throws IOException {
    ArchiveCatalog.Base old = lock(write(1, 1));
    write(2, 1);
    ArchiveCatalog.Base newest = write(3, 2);

    prune(newest);

    assertThat(pruner.oldestEpoch()).isZero();
    assertThat(bases()).containsExactly(old.name(), newest.name());
  }

  @Test
  void givenLockedBaseWithoutAManifest_whenPruned_thenNoEpochIsReportedGone() throws IOException {
    ArchiveCatalog.Base unfinished = write(1, 2);
    archive.folderOf(unfinished).destroy(BackupFiles.MANIFEST);
    lock(unfinished);

    prune(write(2, 2));

    assertThat(pruner.oldestEpoch()).isZero();
  }

  @Test
  void givenOldBaseThatArrivesAfterAPass_whenTheGraceEnds_thenItIsGoneBeforeTheEpochIsReported()
      throws IOException {
    prune(write(1, 1));
    ArchiveCatalog.Base newest = write(3, 2);
    pass(newest);
    now = now.plus(GRACE).minusMillis(1);
    pruner.runSoon();
    pass(newest);
    assertThat(bases()).containsExactly(newest.name());
    write(2, 1);
    assertThat(pruner.oldestEpoch()).isEqualTo(1);

    now = now.plusMillis(1);
    pass(newest);

    assertThat(pruner.oldestEpoch()).isEqualTo(2);
    assertThat(bases()).containsExactly(newest.name());
  }

  @ParameterizedTest
  @CsvSource({"bucket, bases", "bucket, epochs", "directory, bases", "directory, epochs"})
  void givenWriterPausedAfterItsCheck_whenTheEpochIsReportedGone_thenItsSecretIsNeverStored(
      String kind, String parent) throws IOException {
    ArchiveCatalog.Base newest = write(3, 2);
    ObjectStore store = kind.equals("bucket") ? archive.store() : new DirectoryFolder(directory);
    boolean isBase = parent.equals(BackupArchive.BASES);
    ObjectStore folder =
        store.createChild(parent).createChild(isBase ? base(2, 1).name() : BinaryFormat.padded(1));
    String file = isBase ? BackupFiles.KEYS : DIGEST;
    folder.putSecret(file + "-finished", SECRET, () -> {});

    Throwable refusal =
        catchThrowable(() ->
            folder.putSecret(
                file,
                SECRET,
                () -> {
                  if (pruner.oldestEpoch() == 2) {
                    throw new BackupArchive.SupersededException();
                  }
                  prune(newest);
                  // Another late writer may do this. In a bucket, nobody has to.
                  Files.createDirectories(Path.of(folder.toString()));
                }));

    assertThat(pruner.oldestEpoch()).isEqualTo(2);
    assertThat(secrets()).isEmpty();
    assertThat(refusal).isInstanceOf(IOException.class);
    pruner.runSoon();
    pass(newest);
    assertThat(Path.of(folder.toString())).doesNotExist();
  }

  @Test
  void givenWriterPausedBeforeTheResponse_whenItSendsTheSecretAgain_thenItIsNotStored()
      throws IOException {
    ObjectStore folder = writeWithoutEnd(base(1, 1));
    pass(write(2, 2));

    assertThat(folder.putIfAbsent(BackupFiles.KEYS, SECRET)).isFalse();

    assertThat(secrets()).isEmpty();
  }

  @Test
  void givenUnfinishedSecretThatIsRetained_whenPruned_thenItIsNeitherOverwrittenNorReportedGone()
      throws IOException {
    writeWithoutEnd(lock(base(1, 1)));

    prune(write(2, 2));

    assertThat(pruner.oldestEpoch()).isZero();
    assertThat(secrets()).hasSize(1);
  }

  @Test
  void givenSecretThatArrivesJustBeforeItsFence_whenFenced_thenItFails() throws IOException {
    ObjectStore folder = writeWithoutEnd(base(1, 1));
    arriving.put(BackupFiles.KEYS, SECRET);

    assertThatThrownBy(folder::fence).hasMessageContaining("has just written");
  }

  @Test
  void givenWriteThatEndsWhileItIsFenced_whenFenced_thenTheFolderMustBeDestroyedWhole()
      throws IOException {
    ObjectStore folder = writeWithoutEnd(base(1, 1));
    arriving.put(ObjectStore.ENDED + BackupFiles.KEYS, new byte[0]);

    assertThat(folder.fence()).isFalse();
  }

  @Test
  void givenSecretThatWasWritten_whenPruned_thenNoFenceIsLeft() throws IOException {
    archive.putKeys(base(1, 1), SECRET);
    archive.putKey(1, SECRET);
    // On Google, this stands for a soft-deleted marker.
    archive.folderOf(base(1, 1)).putIfAbsent("begun.keys.retained-until-1-1", new byte[0]);

    prune(write(2, 2));

    assertThat(bases()).hasSize(1);
    assertThat(archive.store().child(BackupArchive.EPOCHS).children()).isEmpty();
  }

  @Test
  void givenCatalogWithANewerBase_whenOldSecretsAreWritten_thenNoneIsStored() throws IOException {
    ArchiveCatalog.Base newest = write(3, 2);
    archive.put(
        new ArchiveSegment(1, "", ArchiveCatalog.startingAt(newest).withBase(newest), "", null));

    assertThatThrownBy(() -> archive.putKeys(base(2, 1), SECRET))
        .isInstanceOf(BackupArchive.SupersededException.class);
    assertThatThrownBy(() -> archive.putKey(2, SECRET))
        .isInstanceOf(BackupArchive.SupersededException.class);

    assertThat(secrets()).isEmpty();
  }

  @Test
  void givenOldBaseThatHasComeBack_whenASweepIsAskedFor_thenItIsReportedOnlyOnceTheBaseIsGone()
      throws IOException {
    ArchiveCatalog.Base newest = write(2, 2);
    ArchiveCatalog catalog = ArchiveCatalog.startingAt(newest).withBase(newest);
    prune(newest);
    lock(write(1, 1));

    pruner.sweep(7);
    pass(newest);
    assertThat(pruner.sweptFor(catalog)).isZero();
    locked.clear();
    now = now.plusSeconds(60);
    pass(newest);

    assertThat(bases()).containsExactly(newest.name());
    assertThat(pruner.sweptFor(catalog)).isEqualTo(7);
    assertThat(pruner.sweptFor(catalog.withOldestEpoch(3))).as("a false claim").isZero();
  }

  /** The secret has arrived, but its writer has not recorded the end. */
  private ObjectStore writeWithoutEnd(ArchiveCatalog.Base base) throws IOException {
    ObjectStore folder = archive.createFolder(base);
    folder.putIfAbsent(ObjectStore.BEGUN + BackupFiles.KEYS, new byte[0]);
    folder.putIfAbsent(BackupFiles.KEYS, SECRET);
    return folder;
  }

  private List<Path> secrets() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file -> Files.isRegularFile(file) && file.toFile().length() == SECRET.length)
          .toList();
    }
  }

  private void prune(ArchiveCatalog.Base retained) {
    pass(retained);
    now = now.plus(GRACE);
    pass(retained);
  }

  private void pass(ArchiveCatalog.Base retained) {
    pruner.step(List.of(retained));
    pruner.step(List.of(retained));
  }

  private List<String> bases() throws IOException {
    return archive.store().child(BackupArchive.BASES).children();
  }

  private ArchiveCatalog.Base lock(ArchiveCatalog.Base base) {
    locked.add(archive.folderOf(base).toString());
    return base;
  }

  private static ArchiveCatalog.Base base(long index, int epoch) {
    BackupDescription description =
        new BackupDescription(
            CLUSTER, "example.org/test", Instant.EPOCH, 1, index, 1, DIGEST, 11, List.of(epoch));
    return new ArchiveCatalog.Base(description, DIGEST, 1);
  }

  private ArchiveCatalog.Base write(long index, int epoch) throws IOException {
    ArchiveCatalog.Base base = base(index, epoch);
    byte[] digest = Hashing.sha256(new byte[1]);
    ObjectStore folder = archive.createFolder(base);
    folder.putIfAbsent(BackupFiles.KEYS, new byte[1]);
    folder.putIfAbsent(
        BackupFiles.MANIFEST,
        BackupFiles.manifestOf(base.description(), digest, digest).getBytes(UTF_8));
    return base;
  }

  /**
   * A directory that writes secrets as a bucket does, with Object Lock on some folders, and a
   * writer whose files arrive right after a deletion.
   */
  private record LockingStore(ObjectStore store, Set<String> locked, Map<String, byte[]> arriving)
      implements ObjectStore {
    @Override
    public void destroy(String file) throws IOException {
      if (locked.contains(toString())) {
        throw new IOException(file + " is locked");
      }
      store.destroy(file);
      for (Map.Entry<String, byte[]> late : arriving.entrySet()) {
        store.putIfAbsent(late.getKey(), late.getValue());
      }
    }

    /** A bucket deletes the current versions too. */
    @Override
    public void deleteHidden() throws IOException {
      store.remove();
    }

    @Override
    public ObjectStore child(String name) {
      return new LockingStore(store.child(name), locked, arriving);
    }

    @Override
    public ObjectStore createChild(String name) throws IOException {
      return new LockingStore(store.createChild(name), locked, arriving);
    }

    @Override
    public List<String> children() throws IOException {
      return store.children();
    }

    @Override
    public boolean putIfAbsent(String file, byte[] content) throws IOException {
      return store.putIfAbsent(file, content);
    }

    @Override
    public void create() throws IOException {
      store.create();
    }

    @Override
    public void write(String file, Content content) throws IOException {
      store.write(file, content);
    }

    @Override
    public InputStream read(String file) throws IOException {
      return store.read(file);
    }

    @Override
    public long size(String file) throws IOException {
      return store.size(file);
    }

    @Override
    public Set<String> files() throws IOException {
      return store.files();
    }

    @Override
    public List<Folder> folders() throws IOException {
      return store.folders();
    }

    @Override
    public void remove() throws IOException {
      store.remove();
    }

    @Override
    public String toString() {
      return store.toString();
    }
  }
}
