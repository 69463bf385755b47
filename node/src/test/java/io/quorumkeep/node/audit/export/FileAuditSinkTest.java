// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorumkeep.node.audit.export.SinkException.Kind;
import io.quorumkeep.node.domain.audit.ChainHead;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileAuditSinkTest extends AuditSinkContract {
  @TempDir Path directory;

  @Override
  protected AuditSink newSink() {
    return newSink(new FileAuditSink.Disk() {});
  }

  @Override
  protected List<String> contents() {
    try {
      return Files.readAllLines(file());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void givenNewFile_whenOpened_thenOnlyItsOwnerMayRead() throws IOException {
    try (AuditSink sink = newSink()) {
      sink.openAndFindTail();
    }

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
        .isEqualTo("rw-------");
  }

  @Test
  void givenEveryCutOfTheLastLine_whenOpened_thenTheLineIsGoneAndComesAgain() throws IOException {
    AuditTrail trail = trail(3);
    write(trail);
    byte[] whole = Files.readAllBytes(file());
    int lastLine = trail.exported(3).get(0).json().length + 1;

    for (int cut = 1; cut < lastLine; cut += 97) {
      Files.write(file(), Arrays.copyOf(whole, whole.length - cut));
      try (AuditSink sink = newSink()) {
        assertThat(sink.openAndFindTail().sequence()).isEqualTo(2);
        sink.append(trail.exported(3));
      }
      assertThat(Files.readAllBytes(file())).isEqualTo(whole);
    }
  }

  @Test
  void givenZerosOfACrashAtTheEnd_whenOpened_thenCutOff() throws IOException {
    AuditTrail trail = trail(3);
    write(trail);
    byte[] whole = Files.readAllBytes(file());
    Files.write(file(), new byte[9 << 20], StandardOpenOption.APPEND);

    try (AuditSink sink = newSink()) {
      assertThat(sink.openAndFindTail()).isEqualTo(trail.head());
    }

    assertThat(Files.readAllBytes(file())).isEqualTo(whole);
  }

  @Test
  void givenFileEmptiedAfterACopy_whenGoingOn_thenNothingIsInNeitherFile() throws IOException {
    AuditTrail trail = trail(100);
    try (AuditSink sink = newSink()) {
      sink.openAndFindTail();
      trail.exported(1).forEach(record -> sink.append(List.of(record)));
      List<String> copy = contents().subList(0, 95);
      empty();
      trail.append(5);

      assertThatThrownBy(() -> sink.append(trail.exported(101)))
          .isInstanceOfSatisfying(
              SinkException.class, e -> assertThat(e.kind()).isEqualTo(Kind.RETRYABLE))
          .hasMessageContaining("truncated or written to externally");
      goOn(sink, trail);

      assertThat(contents()).isEqualTo(trail.lines().subList(105 - contents().size(), 105));
      assertThat(contents()).hasSizeBetween(105 - copy.size(), 30);
    }
  }

  @Test
  void givenFileEmptiedInTheMiddleOfAnAppend_whenGoingOn_thenNothingIsInNeitherFile()
      throws IOException {
    AuditTrail trail = trail(100);
    AtomicBoolean empties = new AtomicBoolean();
    FileAuditSink.Disk disk =
        new FileAuditSink.Disk() {
          @Override
          public void write(FileChannel end, ByteBuffer lines) throws IOException {
            if (empties.getAndSet(false)) {
              empty();
            }
            FileAuditSink.Disk.super.write(end, lines);
          }
        };
    try (AuditSink sink = newSink(disk)) {
      sink.openAndFindTail();
      trail.exported(1).forEach(record -> sink.append(List.of(record)));
      trail.append(1);
      empties.set(true);

      assertThatThrownBy(() -> sink.append(trail.exported(101))).isInstanceOf(SinkException.class);
      goOn(sink, trail);

      assertThat(contents()).hasSizeBetween(10, 30);
      assertThat(contents()).isEqualTo(trail.lines().subList(101 - contents().size(), 101));
    }
  }

  @Test
  void givenFileMovedAwayWhileOpen_whenAppended_thenANewOneBeginsWithTheNextRecord()
      throws IOException {
    AuditTrail trail = trail(10);
    Path rotated = directory.resolve("audit.ndjson.1");
    try (AuditSink sink = newSink()) {
      sink.openAndFindTail();
      sink.append(trail.exported(1).subList(0, 6));
      Files.move(file(), rotated);

      sink.append(trail.exported(7));
      trail.append(1);
      sink.append(trail.exported(11));
    }

    assertThat(Files.readAllLines(rotated)).isEqualTo(trail.lines().subList(0, 6));
    assertThat(contents()).isEqualTo(trail.lines().subList(6, 11));
  }

  @Test
  void givenFileMovedAwayWhileClosed_whenOpened_thenTheWholeTrailDoesNotComeAgain()
      throws IOException {
    AuditTrail trail = trail(100);
    try (AuditSink sink = newSink()) {
      sink.openAndFindTail();
      trail.exported(1).forEach(record -> sink.append(List.of(record)));
    }
    Files.move(file(), directory.resolve("audit.ndjson.1"));
    trail.append(1);

    goOn(newSink(), trail);

    assertThat(contents()).hasSizeBetween(1, 30);
    assertThat(contents()).isEqualTo(trail.lines().subList(101 - contents().size(), 101));
  }

  @Test
  void givenResumePointDamaged_whenTheFileIsGone_thenTheWholeTrailComesAgain() throws IOException {
    AuditTrail trail = trail(100);
    try (AuditSink sink = newSink()) {
      sink.openAndFindTail();
      trail.exported(1).forEach(record -> sink.append(List.of(record)));
    }
    Files.delete(file());
    Path resume = directory.resolve("audit.position");
    Files.writeString(resume, Files.readString(resume).replace(" 8", " 9"));

    goOn(newSink(), trail);

    assertThat(contents()).isEqualTo(trail.lines());
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"not\":\"ours\"}", "\0\0\0\0", "", "null"})
  void givenForeignLine_whenOpened_thenTheFileIsMovedAsideAndANewOneGoesOn(String line)
      throws IOException {
    AuditTrail trail = trail(3);
    write(trail);
    Files.writeString(file(), line + "\n", StandardOpenOption.APPEND);
    byte[] damaged = Files.readAllBytes(file());
    trail.append(2);

    goOn(newSink(), trail);

    assertThat(directory.resolve("audit.ndjson.damaged-1")).hasBinaryContent(damaged);
    assertThat(contents()).isEqualTo(trail.lines().subList(3, 5));
  }

  @Test
  void givenMissingLine_whenOpened_thenANewFileHasItAndAllAfterIt() throws IOException {
    AuditTrail trail = trail(5);
    write(trail);
    List<String> lines = Files.readAllLines(file());
    lines.remove(2);
    Files.write(file(), lines);

    goOn(newSink(), trail);

    assertThat(directory.resolve("audit.ndjson.damaged-1")).exists();
    assertThat(contents()).isEqualTo(trail.lines().subList(2, 5));
  }

  @Test
  void givenZerosInFrontOfTheRecords_whenOpened_thenTheWholeTrailComesAgain() throws IOException {
    AuditTrail trail = trail(5);
    write(trail);
    byte[] records = Files.readAllBytes(file());
    Files.write(file(), new byte[100_000]);
    Files.write(file(), records, StandardOpenOption.APPEND);

    goOn(newSink(), trail);

    assertThat(contents()).isEqualTo(trail.lines());
  }

  @Test
  void givenFileOfAnotherChain_whenOpened_thenItIsMovedAside() throws IOException {
    AuditTrail trail = trail(1);
    write(trail);

    try (AuditSink sink =
        new FileAuditSink(
            file(),
            directory.resolve("audit.position"),
            new AuditChainId("other", 0),
            FileRotationLimits.NONE)) {
      assertThat(sink.openAndFindTail()).isEqualTo(ChainHead.start());
    }

    assertThat(Files.readAllLines(directory.resolve("audit.ndjson.damaged-1")))
        .isEqualTo(trail.lines());
    assertThat(contents()).isEmpty();
  }

  @Test
  void givenManyDamagedFiles_whenThereIsNoNameLeft_thenSaysWhatToDoAndTouchesNothing()
      throws IOException {
    for (int i = 1; i <= 99; i++) {
      Files.createFile(directory.resolve("audit.ndjson.damaged-" + i));
    }
    Files.writeString(file(), "x\n");

    assertThatThrownBy(() -> newSink().openAndFindTail())
        .isInstanceOfSatisfying(
            SinkException.class, e -> assertThat(e.kind()).isEqualTo(Kind.FATAL))
        .hasMessageContaining("line 1: not JSON")
        .hasMessageContaining("move it away");
    assertThat(file()).hasContent("x\n");
  }

  /** The kernel reports lost pages once, and shows them in the file until they are needed. */
  @Test
  void givenForceFailsOnce_whenGoingOn_thenTheRecordsAreWrittenAgain() throws IOException {
    AuditTrail trail = trail(8);
    FailingDisk disk = new FailingDisk();
    try (AuditSink sink = newSink(disk)) {
      sink.openAndFindTail();
      sink.append(trail.exported(1).subList(0, 5));
      disk.failForce = true;

      assertThatThrownBy(() -> sink.append(trail.exported(6)))
          .isInstanceOfSatisfying(
              SinkException.class, e -> assertThat(e.kind()).isEqualTo(Kind.RETRYABLE));

      assertThat(sink.openAndFindTail().sequence()).isEqualTo(5);
      sink.append(trail.exported(6));
    }
    assertThat(contents()).isEqualTo(trail.lines());
  }

  @Test
  void givenDiskFull_whenThereIsSpaceAgain_thenEveryRecordIsThereOnce() throws IOException {
    AuditTrail trail = trail(8);
    FailingDisk disk = new FailingDisk();
    try (AuditSink sink = newSink(disk)) {
      sink.openAndFindTail();
      sink.append(trail.exported(1).subList(0, 5));
      disk.full = true;

      assertThatThrownBy(() -> sink.append(trail.exported(6)))
          .hasMessageContaining("No space left on device");
      assertThat(sink.openAndFindTail().sequence()).isEqualTo(5);
      assertThatThrownBy(() -> sink.append(trail.exported(6))).isInstanceOf(SinkException.class);
      disk.full = false;
      goOn(sink, trail);
    }
    assertThat(contents()).isEqualTo(trail.lines());
  }

  @Test
  void givenForceFailsAtOpening_whenGoingOn_thenANewFileHasWhatMayBeLost() throws IOException {
    AuditTrail trail = trail(100);
    try (AuditSink sink = newSink()) {
      sink.openAndFindTail();
      trail.exported(1).forEach(record -> sink.append(List.of(record)));
    }
    FailingDisk disk = new FailingDisk();
    disk.failForce = true;

    goOn(newSink(disk), trail);

    assertThat(Files.readAllLines(directory.resolve("audit.ndjson.damaged-1")))
        .isEqualTo(trail.lines());
    assertThat(contents()).hasSizeBetween(10, 30);
    assertThat(contents()).isEqualTo(trail.lines().subList(100 - contents().size(), 100));
  }

  @Test
  void givenLargeFile_whenMoreIsAppended_thenItEndsAndTheOldestGoes() throws IOException {
    AuditTrail trail = trail(60);
    long tenLines = trail.lines().subList(0, 10).stream().mapToLong(String::length).sum();
    try (AuditSink sink = newSink(new FileRotationLimits(tenLines, 2))) {
      sink.openAndFindTail();
      for (int i = 0; i < 60; i += 10) {
        sink.append(trail.exported(1).subList(i, i + 10));
      }
    }

    assertThat(contents()).isEqualTo(trail.lines().subList(50, 60));
    assertThat(linesUntil(50)).isEqualTo(trail.lines().subList(40, 50));
    assertThat(linesUntil(40)).isEqualTo(trail.lines().subList(30, 40));
    assertThat(linesUntil(30)).isEmpty();
  }

  @Test
  void givenFileOfAnotherDay_whenMoreIsAppended_thenItEnds() throws IOException {
    AuditTrail trail = trail(10);
    write(trail);
    trail.append(5);
    Files.setLastModifiedTime(file(), FileTime.fromMillis(0));

    try (AuditSink sink = newSink(new FileRotationLimits(1 << 30, 0))) {
      sink.openAndFindTail();
      sink.append(trail.exported(11));
    }

    assertThat(contents()).isEqualTo(trail.lines().subList(10, 15));
    assertThat(linesUntil(10)).isEqualTo(trail.lines().subList(0, 10));
  }

  @Test
  void givenFileLongerThanTheWindow_whenOpened_thenTailIsTheLast() {
    AuditTrail trail = trail(6_000);
    write(trail);
    assertThat(file()).satisfies(path -> assertThat(Files.size(path)).isGreaterThan(8 << 20));

    try (AuditSink sink = newSink()) {
      assertThat(sink.openAndFindTail()).isEqualTo(trail.head());
    }
  }

  @Test
  void givenDirectoryMissing_whenOpened_thenMayBeTriedAgain() {
    FileAuditSink sink =
        new FileAuditSink(
            directory.resolve("no/audit.ndjson"),
            directory.resolve("audit.position"),
            AuditTrail.CHAIN,
            FileRotationLimits.NONE);

    assertThatThrownBy(sink::openAndFindTail)
        .isInstanceOfSatisfying(
            SinkException.class, e -> assertThat(e.kind()).isEqualTo(Kind.RETRYABLE));
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 0})
  void givenSmallVolume_whenItFills_thenOldFilesGoOrWritingWaits(int maxFiles) throws IOException {
    List<ExportedRecord> records = trail(200).exported(1);
    long total = 80L * records.get(0).json().length;
    FileRotationLimits limits = new FileRotationLimits(1 << 30, maxFiles);
    LongSupplier free = () -> total - bytesInDirectory();
    AuditVolume small = new AuditVolume(file(), limits, () -> total, free);
    FileAuditSink.Disk disk =
        new FileAuditSink.Disk() {
          @Override
          public AuditVolume volume(Path file, FileRotationLimits given) {
            return small;
          }
        };

    try (AuditSink sink =
        new FileAuditSink(
            file(), directory.resolve("audit.position"), AuditTrail.CHAIN, limits, disk)) {
      sink.openAndFindTail();
      Throwable refusal = catchThrowable(() -> records.forEach(each -> sink.append(List.of(each))));

      assertThat(refusal == null).isEqualTo(maxFiles > 0);
      assertThat(free.getAsLong()).isGreaterThan(total / 10);
      assertThat(small.warning(Instant.now()).orElse("").contains("deleted"))
          .isEqualTo(maxFiles > 0);
      assertThat(RotatedFiles.oldestFirst(file()).size() > 5).isEqualTo(maxFiles > 0);
    }
  }

  private AuditSink newSink(FileAuditSink.Disk disk) {
    return new FileAuditSink(
        file(),
        directory.resolve("audit.position"),
        AuditTrail.CHAIN,
        FileRotationLimits.NONE,
        disk);
  }

  private AuditSink newSink(FileRotationLimits limits) {
    return new FileAuditSink(file(), directory.resolve("audit.position"), AuditTrail.CHAIN, limits);
  }

  /** The lines of a file that ended, or nothing if it is not there. */
  private List<String> linesUntil(long sequence) throws IOException {
    Path ended = directory.resolve("audit.ndjson.until-" + sequence);
    return Files.exists(ended) ? Files.readAllLines(ended) : List.of();
  }

  private Path file() {
    return directory.resolve("audit.ndjson");
  }

  /** As {@code : > audit.ndjson} does. */
  private void empty() throws IOException {
    Files.newOutputStream(file(), StandardOpenOption.TRUNCATE_EXISTING).close();
  }

  private void write(AuditTrail trail) {
    goOn(newSink(), trail);
  }

  /** What the publisher does after a failure, or when it begins. */
  private static void goOn(AuditSink sink, AuditTrail trail) {
    try (sink) {
      sink.append(trail.exported(sink.openAndFindTail().sequence() + 1));
    }
  }

  private static final class FailingDisk implements FileAuditSink.Disk {
    private boolean failForce;
    private boolean full;

    @Override
    public void write(FileChannel end, ByteBuffer lines) throws IOException {
      if (full) {
        ByteBuffer part = lines.slice(0, lines.remaining() / 2);
        FileAuditSink.Disk.super.write(end, part);
        throw new IOException("No space left on device");
      }
      FileAuditSink.Disk.super.write(end, lines);
    }

    @Override
    public void force(FileChannel channel) throws IOException {
      if (failForce) {
        failForce = false;
        throw new IOException("Input/output error");
      }
      FileAuditSink.Disk.super.force(channel);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "30, 0, 90, true",
    "30, 10, 80, true",
    "0, 0, 90, true",
    "0, 20, 70, false",
    "30, 30, 60, false",
    "30, 0, 10, false"
  })
  void givenLargeFile_whenTheNodeStarts_thenItIsCompressedIfItFillsTheVolumeAndNoRecordIsLost(
      int maxFiles, long freePercent, long filePercent, boolean isCompressed) throws IOException {
    write(trail(1_500));
    long length = Files.size(file());
    long total = length * 100 / filePercent;
    Files.writeString(file(), "{\"unfinished", StandardOpenOption.APPEND);
    AuditVolume volume =
        new AuditVolume(
            file(),
            new FileRotationLimits(1 << 30, maxFiles),
            () -> total,
            () -> total * freePercent / 100);

    List<Long> lengthsWhenSpaceIsFreed = new ArrayList<>();

    volume.compressIfFull(() -> lengthsWhenSpaceIsFreed.add(file().toFile().length()));
    volume.makeRoom();

    assertThat(lengthsWhenSpaceIsFreed).hasSize(isCompressed ? 1 : 0).allMatch(at -> at > length);
    assertFilesHoldRecordsUpTo(1_500);
    List<Path> files = AuditFileReader.files(List.of(directory));
    assertThat(files.stream().mapToLong(each -> each.toFile().length()).sum() < length / 4)
        .isEqualTo(isCompressed);
    assertThat(files.contains(directory.resolve("audit.ndjson.until-1500.gz")))
        .isEqualTo(isCompressed);
    try (AuditSink sink = newSink()) {
      assertThat(sink.openAndFindTail().sequence()).isEqualTo(1_500);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void givenPieceThatCannotBeWritten_whenTheNodeGoesOn_thenNoRecordIsLostOrWrittenAgain(
      int failingPiece) throws IOException {
    write(trail(1_500));
    long total = Files.size(file());
    File blocker = directory.resolve(".audit-compressing").toFile();
    AtomicInteger pieces = new AtomicInteger();
    LongSupplier free =
        () -> {
          if (pieces.incrementAndGet() == failingPiece) {
            assertThat(blocker.mkdir()).isTrue();
          }
          return 0;
        };
    FileRotationLimits limits = new FileRotationLimits(1 << 30, 30);

    assertThatThrownBy(new InPlaceCompression(file(), free)::compressCurrent)
        .isInstanceOf(IOException.class);
    write(trail(1_502));
    new AuditVolume(file(), limits, () -> total, () -> 0).makeRoom();

    assertFilesHoldRecordsUpTo(1_502);
    assertThat(Files.readAllLines(file())).hasSize(3);

    // By the next start, the volume is no longer short of space.
    Files.delete(blocker.toPath());
    new AuditVolume(file(), limits, () -> total, () -> total / 2).compressIfFull(() -> {});

    assertFilesHoldRecordsUpTo(1_502);
    assertThat(bytesInDirectory()).isLessThan(total / 4);
  }

  @Test
  void givenCrashBeforeASavedPieceWasCutOff_whenCompressingAgain_thenItFinishes()
      throws IOException {
    write(trail(1_500));
    byte[] whole = Files.readAllBytes(file());
    InPlaceCompression compression = new InPlaceCompression(file(), () -> whole.length);
    compression.compressCurrent();
    Files.write(directory.resolve("audit.ndjson.until-compressed"), whole);

    compression.finish();

    assertFilesHoldRecordsUpTo(1_500);
    assertThat(compression.isUnfinished()).isFalse();
  }

  @Test
  void givenRotatedFilesThatMayNotBeDeleted_whenTheyFillTheVolume_thenEnoughAreCompressed()
      throws IOException {
    FileRotationLimits limits = new FileRotationLimits(1, 0);
    try (AuditSink sink = newSink(limits)) {
      sink.openAndFindTail();
      List<ExportedRecord> records = trail(500).exported(1);
      for (int from = 0; from < 500; from += 100) {
        sink.append(records.subList(from, from + 100));
      }
    }
    long total = bytesInDirectory();

    new AuditVolume(file(), limits, () -> total, () -> total - bytesInDirectory())
        .compressIfFull(() -> {});

    assertFilesHoldRecordsUpTo(500);
    assertThat(directory.resolve("audit.ndjson.until-100.gz")).exists();
    assertThat(RotatedFiles.oldestFirst(file())).hasSize(3);
  }

  private long bytesInDirectory() {
    return Stream.of(directory.toFile().listFiles()).mapToLong(File::length).sum();
  }

  private void assertFilesHoldRecordsUpTo(long last) throws IOException {
    List<Long> kept = new ArrayList<>();
    for (Path each : AuditFileReader.files(List.of(directory))) {
      var unused = AuditFileReader.read(each, found -> kept.add(found.record().sequence()));
    }
    assertThat(kept.stream().distinct().toList())
        .isEqualTo(LongStream.rangeClosed(1, last).boxed().toList());
  }
}
