// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.quorumkeep.backup.ArchiveCatalog;
import io.quorumkeep.backup.ArchivePosition;
import io.quorumkeep.backup.ArchiveSegment;
import io.quorumkeep.backup.ArchiveVerifier;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.DirectoryFolder;
import io.quorumkeep.backup.EndMarkers;
import io.quorumkeep.node.api.ApiException;
import io.quorumkeep.node.cluster.backup.BackupArchiveReplay;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.KeyMaterialWrapper;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.RecoveryFixture;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.offsite.OffsiteMark;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.offsite.RecoveryKeys;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.keys.material.KeyUseResult;
import io.quorumkeep.node.server.command.LocalBackupDrill;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.v1.ConfirmOffsiteRequest;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.DrillOutcome;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.ForgetBackupArchiveRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyTraits;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.ReadLogRequest;
import io.quorumkeep.v1.RecordDrillRequest;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResponse;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.SealRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A real archiver, node and directory. */
class ArchiverTest {
  private final SingleNode node = SingleNode.start();
  private final Path root;
  private final BackupArchive archive;
  private final ArchiverFixture archiver;
  private int keys;

  ArchiverTest(@TempDir Path directory) throws IOException {
    root = Files.createDirectory(directory.resolve("archive"));
    archive = new BackupArchive(new DirectoryFolder(root));
    archiver = newArchiver(2);
    archiver.catchUp();
    // That confirmation was only sent. Tests that wait for its withdrawal need it applied.
    await().until(() -> mark().confirmedAt() != null);
  }

  @AfterEach
  void stopNode() {
    node.close();
  }

  @Test
  void givenNoTimePasses_whenKeyIsCreatedAndClusterSealed_thenBothReachTheArchive()
      throws IOException {
    archiver.pace = Duration.ZERO;
    createKey();
    archiver.catchUp();
    archiver.call(SingleNode.ADMIN, SealRequest.newBuilder().setReason("test").build()).join();
    archiver.catchUp();

    assertRestoresEverything();
  }

  @Test
  void givenKeyWithAMacSecret_whenRestored_thenItHasTheSameSecret() throws IOException {
    KeyName name = new KeyName("pay", "key-0");
    createKey();
    byte[] served =
        node.gateway()
            .answer(
                new Origin(SingleNode.ADMIN, "test"),
                Duration.ofSeconds(10),
                RetrieveKeyRequest.newBuilder()
                    .setName(name + "/versions/1")
                    .setMacSecret(true)
                    .build(),
                (RetrieveKeyResponse response) -> response.getMaterial().toByteArray())
            .join();
    archiver.catchUp();

    assertRestoresEverything((state, secrets) -> {
      KeyMaterialService materials =
          new KeyMaterialService(
              new KeyMaterialWrapper(secrets, new SystemEntropy()),
              secrets,
              () -> SingleNode.CLUSTER_ID,
              state::erasure,
              algorithm -> true);
      KeyUseResult.Allowed use =
          new KeyUseResult.Allowed(
              0, requireNonNull(state.key(name)), requireNonNull(state.version(name, 1)));
      try (SecretBytes restored = requireNonNull(materials.openOrNull(use, true))) {
        boolean isSame = restored.lend(bytes -> Arrays.equals(bytes, served));
        assertThat(isSame).isTrue();
      }
    });
  }

  @Test
  @Tag("slow")
  void givenIdleCluster_whenFollowed_thenNoAuditRecordIsAdded() throws IOException {
    long records = node.auditSequence();
    writeSegments(archiver, 5);

    assertThat(node.auditSequence()).isEqualTo(records);
  }

  @Test
  void givenPurgedLog_whenArchiverDiesDuringTheNewBase_thenOnlyItsSuccessorConfirms()
      throws IOException {
    long before = node.auditSequence();
    createKey();
    node.purgeLog();
    ArchiverFixture dying = newArchiver(2);
    dying.baseGate = new CompletableFuture<>();
    writeSegments(dying, 3);
    assertThat(dying.confirmedSequence).hasValue(before);

    ArchiverFixture next = newArchiver(2);
    next.catchUp();
    next.runUntil(() -> archive.store().child("bases").children().size() == 2);

    assertThat(ArchiveVerifier.verify(archive).ranges()).hasSize(2);
    assertRestoresEverything();
  }

  @Test
  void givenDirectoryThatIsAway_whenItReturns_thenFollowingResumes() throws IOException {
    Path away = Files.move(root, root.resolveSibling("away"));
    createKey();
    archiver.runUntil(() -> archiver.log.toString().contains("cannot write to"));
    assertThat(root).doesNotExist();
    assertThat(archiver.confirmedSequence).hasValueLessThan(node.auditSequence());

    Files.move(away, root);
    archiver.catchUp();

    assertRestoresEverything();
  }

  @Test
  void givenTwoArchivers_whenTheyTakeTurns_thenThereIsOneChain() throws IOException {
    ArchiverFixture second = newArchiver(2);
    for (ArchiverFixture each : List.of(second, archiver, second, archiver)) {
      createKey();
      each.catchUp();
    }

    assertRestoresEverything();
  }

  @Test
  @Tag("slow")
  void givenPausedArchiverWhoseNextSegmentWasPruned_whenArchiveIsClosed_thenItIsFenced()
      throws IOException {
    Path next = segment(archive.requireHead().number() + 1);
    ArchiverFixture second = newArchiver(1);
    writeSegments(second, 2);
    node.advance(Duration.ofDays(2));
    second.runUntil(() -> Files.notExists(next));
    second.catchUp();
    assertRestoresEverything();
    archive.close("successor");
    createKey();

    assertThatThrownBy(archiver::catchUp).hasMessageContaining("closed by a restore (successor)");
    assertThatThrownBy(second::catchUp).hasMessageContaining("closed by a restore");
    assertThat(archiver.confirmedSequence).hasValueLessThan(node.auditSequence());
  }

  @Test
  void givenArchiveOfAnotherClusterOrHistory_whenFollowed_thenRefused() throws IOException {
    createKey();
    ArchivePosition end = archive.requireHead().catalog().end();
    appendCatalog(
        SingleNode.CLUSTER_ID,
        new ArchivePosition(end.index(), end.time(), end.auditSequence(), "0".repeat(64)));
    assertThatThrownBy(newArchiver(2)::catchUp).hasMessageContaining("rolled back");

    appendCatalog(new UUID(1, 1).toString(), end);
    assertThatThrownBy(newArchiver(2)::catchUp).hasMessageContaining("belongs to cluster");
  }

  @Test
  void givenDamagedSegment_whenVerified_thenItIsNamed() throws IOException {
    writeSegments(archiver, 2);
    ArchiveSegment second = archive.segment(2);
    byte[] bytes = Files.readAllBytes(segment(2));
    bytes[bytes.length / 2] ^= 1;
    Files.write(segment(2), bytes);
    assertThatThrownBy(() -> ArchiveVerifier.verify(archive)).hasMessageEndingWith("2 is corrupt");

    Files.delete(segment(2));
    assertThatThrownBy(() -> ArchiveVerifier.verify(archive)).hasMessageEndingWith("2 is missing");

    archive.put(new ArchiveSegment(2, "", second.catalog(), "", second.chunk()));
    assertThatThrownBy(() -> ArchiveVerifier.verify(archive)).hasMessageContaining("the chain");
  }

  @ParameterizedTest
  @CsvSource({
    "segment, deleted",
    "segment, truncated",
    "state, deleted",
    "state, truncated",
    "state, flipped",
    "state, unreadable",
    "manifest, deleted",
    "manifest, truncated",
    "keys, deleted",
    "keys, truncated"
  })
  @Tag("slow")
  void givenDamage_whenFollowing_thenTheMarkIsWithdrawnUntilANewBaseIsComplete(
      String file, String damage) throws IOException {
    writeSegments(archiver, 2);
    Path target = file.equals("segment") ? segment(2) : inNewestBase(file);
    archiver.baseGate = new CompletableFuture<>();

    if (damage.equals("deleted")) {
      Files.delete(target);
    } else if (damage.equals("flipped")) {
      byte[] content = Files.readAllBytes(target);
      content[content.length / 2] ^= 1;
      Files.write(target, content);
    } else if (damage.equals("unreadable")) {
      // A link to itself fails like an object in a cold tier: it is not missing.
      Files.delete(target);
      Files.createSymbolicLink(target, target);
    } else {
      Files.write(target, new byte[1]);
    }
    archiver.runUntil(() -> mark().confirmedAt() == null);
    createKey();
    writeSegments(archiver, 10);
    assertThat(mark().sequence()).isZero();
    assertThat(archiver.log).filteredOn(line -> line.contains("is damaged")).hasSize(1);

    archiver.baseGate.complete(null);
    archiver.catchUp(() -> mark().sequence());
    assertRestoresEverything(archive.requireHead(), (state, secrets) -> {});
  }

  @Test
  void givenDamageThatOnlyADrillFinds_whenItIsRecorded_thenOnlyANewBaseCounts() throws IOException {
    archiver.baseGate = new CompletableFuture<>();

    node.ask(SingleNode.ADMIN, failedDrill());
    createKey();
    writeSegments(archiver, 5);

    assertThat(mark().sequence()).isZero();
    assertThat(offsite().problemOf(mark()).orElseThrow()).contains("drill");
    archiver.baseGate.complete(null);
    archiver.catchUp(() -> mark().sequence());
    assertRestoresEverything(archive.requireHead(), (restored, secrets) -> {});
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void givenFailedDrill_whenAForgottenArchiveRegistersAgain_thenOnlyANewBaseCounts(
      boolean isForgottenFirst) throws IOException {
    Message forget = ForgetBackupArchiveRequest.newBuilder().setArchive("main").build();
    archiver.baseGate = new CompletableFuture<>();
    node.ask(SingleNode.ADMIN, isForgottenFirst ? forget : failedDrill());
    node.ask(SingleNode.ADMIN, isForgottenFirst ? failedDrill() : forget);

    createKey();
    writeSegments(archiver, 5);

    assertThat(mark().archiveId()).isEqualTo(archive.id());
    assertThat(mark().sequence()).isZero();
    archiver.baseGate.complete(null);
    archiver.catchUp(() -> mark().sequence());
    assertRestoresEverything(archive.requireHead(), (restored, secrets) -> {});
  }

  @Test
  void givenArchiveWithABase_whenItRegistersUnderAnotherName_thenThatBaseDoesNotCount()
      throws IOException {
    node.ask(SingleNode.ADMIN, failedDrill());
    ConfirmOffsiteRequest.Builder report = archiver.lastConfirmation.toBuilder().setArchive("new");

    node.ask(
        SingleNode.ADMIN,
        report.clone().clearBaseIndex().clearAuditSequence().clearChainHead().build());
    node.ask(SingleNode.ADMIN, report.build());

    assertThat(offsite().problemOf(offsite().mark("archives/new"))).isPresent();
    assertThat(offsite().confirmedSequence()).isZero();
  }

  @Test
  void givenArchiveThatTheLogDoesNotKnow_whenItRegistersWithABase_thenThatBaseDoesNotCount() {
    ConfirmOffsiteRequest.Builder report = archiver.lastConfirmation.toBuilder();

    node.ask(
        SingleNode.ADMIN,
        report.setArchive("old").setArchiveId(UUID.randomUUID().toString()).build());

    assertThat(offsite().mark("archives/old").archiveId()).isEqualTo(report.getArchiveId());
    assertThat(offsite().mark("archives/old").sequence()).isZero();
  }

  private RecordDrillRequest failedDrill() throws IOException {
    return RecordDrillRequest.newBuilder()
        .setExercise("backup drill")
        .setOutcome(DrillOutcome.DRILL_OUTCOME_FAILED)
        .setDamagedArchiveId(archive.id())
        .build();
  }

  @Test
  void givenAddedRecoveryKey_whenFollowing_thenANewBaseOpensWithItAndNothingIsErased()
      throws IOException {
    RecoveryFixture added = RecoveryFixture.ec("secp384r1");

    node.recipients(SingleNode.RECOVERY, added);
    RecoveryKeys.OfMember report =
        new RecoveryKeys.OfMember(SingleNode.NODE, node.sealer().names());
    node.commands()
        .submit(new CommandBody.ReportRecoveryKeys(report), Duration.ofSeconds(30))
        .join();
    archiver.runUntil(() -> mark().archive().recoveryKeys().size() == 2);

    assertThat(added.open(Files.readAllBytes(inNewestBase("keys")))).isPresent();
    assertThat(offsite().recoveryKeys().needsNewEpoch()).isFalse();
    assertThat(mark().archive().location()).endsWith(root.toString());
    assertThat(offsite().dependsOnLocalDisk()).isTrue();
  }

  @Test
  @Tag("slow")
  void givenMissingSegment_whenAnArchiverStarts_thenItConfirmsNothing() throws IOException {
    writeSegments(archiver, 2);
    Files.delete(segment(2));
    createKey();
    ArchiverFixture next = newArchiver(2);
    next.baseGate = new CompletableFuture<>();

    writeSegments(next, 3);

    assertThat(next.confirmedSequence).hasValue(0);
    next.runUntil(() -> mark().confirmedAt() == null);
  }

  @Test
  void givenEmptyMountPoint_whenFollowing_thenTheMarkIsWithdrawnAndNoBaseIsWrittenThere()
      throws IOException {
    Files.move(root, root.resolveSibling("volume"));
    Files.createDirectory(root);
    createKey();

    archiver.runUntil(
        () -> mark().confirmedAt() == null && archiver.log.toString().contains("has disappeared"));

    assertThat(root.resolve("bases")).doesNotExist();
  }

  @Test
  void givenPollingSession_whenGrantIsRevoked_thenTheNextReadIsDeniedAndAudited() {
    Principal reader = new Principal("spiffe://quorumkeep.test/reader");
    CreateGrantRequest.Builder grant =
        CreateGrantRequest.newBuilder()
            .setGrantId("reader")
            .setEffect(Effect.EFFECT_ALLOW)
            .setPrincipal(reader.uri())
            .setResource("*")
            .addPermissions(Permission.PERMISSION_READ_LOG);
    archiver.call(SingleNode.ADMIN, grant.build()).join();
    ReadLogRequest read =
        ReadLogRequest.newBuilder()
            .setClusterId(SingleNode.CLUSTER_ID)
            .setAuditHead("0".repeat(64))
            .setEpoch(1)
            .build();
    long before = node.auditSequence();
    archiver.call(reader, read).join();
    archiver.call(reader, read).join();
    assertThat(node.auditSequence()).isEqualTo(before + 1);

    archiver
        .call(SingleNode.ADMIN, RevokeGrantRequest.newBuilder().setName("grants/reader").build())
        .join();

    assertThatThrownBy(archiver.call(reader, read)::join).hasCauseInstanceOf(ApiException.class);
    assertThat(node.auditSequence()).isEqualTo(before + 3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void givenEmptyBase_whenAnArchiverStarts_thenItConfirmsNothing(boolean isOfRelease04)
      throws IOException {
    Files.write(inNewestBase("state"), new byte[0]);
    if (isOfRelease04) {
      Files.delete(inNewestBase("size"));
    }
    ArchiverFixture next = newArchiver(2);
    next.baseGate = new CompletableFuture<>();

    next.runUntil(() -> mark().confirmedAt() == null);

    assertThat(next.confirmedSequence).hasValue(0);
    assertThat(offsite().problemOf(mark()).orElseThrow()).contains("damaged");
    assertThat(ArchiveVerifier.isEndDamaged(archive)).isTrue();
  }

  @Test
  @Tag("slow")
  void givenLongArchive_whenALateSegmentIsCorrupt_thenALaterRoundFindsIt() throws IOException {
    for (int i = 0; i < 11; i++) {
      writeSegments(archiver, 10);
    }
    archiver.baseGate = new CompletableFuture<>();

    Files.write(segment(105), new byte[1]);

    archiver.runUntil(() -> mark().confirmedAt() == null);
    assertThat(archiver.log.toString()).contains("105 is corrupt");
  }

  /** A failure of the store withdraws no mark, so damage must never be taken for one. */
  @ParameterizedTest
  @ValueSource(strings = {"empty", "half", "first", "middle", "missing"})
  @Tag("slow")
  void givenAnyFileIsDamaged_whenDrilled_thenAllIsRestoredOrTheArchiveIsBlamed(
      String damage, @TempDir Path scratch) throws IOException {
    createKey();
    archiver.runUntil(() -> EndMarkers.lastRecord(archive) == node.auditSequence());
    long needed = EndMarkers.lastRecord(archive);
    List<Path> files;
    try (Stream<Path> all = Files.walk(root)) {
      files = all.filter(file -> file.toFile().isFile() && file.toFile().length() > 0).toList();
    }
    int failures = 0;

    for (Path file : files) {
      byte[] whole = Files.readAllBytes(file);
      byte[] changed = whole.clone();
      changed[damage.equals("first") ? 0 : whole.length / 2] ^= 0x7f;
      switch (damage) {
        case "missing" -> Files.delete(file);
        case "empty" -> Files.write(file, new byte[0]);
        case "half" -> Files.write(file, Arrays.copyOf(whole, whole.length / 2));
        default -> Files.write(file, changed);
      }
      try {
        assertThat(drill(scratch)).as("%s", file).isGreaterThanOrEqualTo(needed);
      } catch (BackupException e) {
        assertThat(e.isOfStore()).as("%s: %s", file, e.getMessage()).isFalse();
        failures++;
      }
      Files.write(file, whole);
    }

    assertThat(failures).isGreaterThan(3);
  }

  private long drill(Path scratch) throws IOException {
    return new LocalBackupDrill()
        .run(
            archive.store(),
            keys -> SingleNode.RECOVERY.open(keys).orElseThrow(),
            scratch,
            line -> {})
        .auditSequence();
  }

  @Test
  void givenDeletedLastSegments_whenVerified_thenTheMarkerShowsIt() throws IOException {
    long kept = archive.requireHead().number();
    createKey();
    archiver.runUntil(() -> EndMarkers.lastRecord(archive) == node.auditSequence());
    assertThat(ArchiveVerifier.isEndDamaged(archive)).isFalse();

    for (long last = archive.requireHead().number(); last > kept; last--) {
      Files.delete(segment(last));
    }

    assertThatThrownBy(() -> ArchiveVerifier.verify(archive))
        .hasMessageContaining("last segments are missing");
    assertThat(ArchiveVerifier.isEndDamaged(archive)).isTrue();
  }

  @Test
  void givenSegmentDamagedDuringABase_whenThatIsComplete_thenItIsNotAdded() throws IOException {
    archiver.baseGate = new CompletableFuture<>();
    node.advance(Duration.ofDays(2));
    archiver.runUntil(() -> archiver.baseGate.getNumberOfDependents() > 0);
    // The damage must not be in the first chunk after the base.
    createKey();
    archiver.catchUp();
    writeSegments(archiver, 3);
    long damaged = archive.requireHead().number() - 1;
    Files.write(segment(damaged), new byte[1]);

    archiver.baseGate.complete(null);
    archiver.runUntil(() -> archive.requireHead().catalog().bases().size() == 2);

    ArchiveSegment head = archive.requireHead();
    ArchiveCatalog.Base added = head.catalog().newestBase().orElseThrow();
    assertThat(added.firstSegment()).isGreaterThan(damaged);
    archiver.catchUp();
    assertRestoresEverything(archive.requireHead(), (state, secrets) -> {});
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 100})
  @Tag("slow")
  void givenSegmentOfAnotherChain_whenFollowing_thenTheMarkIsWithdrawn(int number)
      throws IOException {
    while (archive.requireHead().number() <= number) {
      writeSegments(archiver, 10);
    }
    ArchiveSegment lost = archive.segment(number);
    Files.delete(segment(number));
    archive.put(
        new ArchiveSegment(number, lost.previous(), archive.segment(1).catalog(), "", null));
    ArchiverFixture next = newArchiver(2);
    next.baseGate = new CompletableFuture<>();

    next.runUntil(() -> mark().confirmedAt() == null);

    assertThat(next.log.toString()).contains("segment " + (number + 1), "continue the chain");
  }

  @Test
  void givenAnotherArchiverAddedABaseOfALaterEpoch_whenAnOlderOneIsStarted_thenItIsNotWritten()
      throws IOException {
    ArchiveSegment head = archive.requireHead();
    ArchiveCatalog now = head.catalog();
    ArchiveCatalog.Base first = now.newestBase().orElseThrow();
    BackupDescription later =
        BackupDescription.parse(first.description().text().replace("epochs 1", "epochs 2"));
    List<ArchiveCatalog.Base> bases =
        List.of(first, new ArchiveCatalog.Base(later, "0".repeat(64), head.number()));
    ArchiveCatalog erasing =
        new ArchiveCatalog(now.clusterId(), now.startIndex(), now.end(), 1, 1, bases, List.of());
    archive.put(new ArchiveSegment(head.number() + 1, head.digest(), erasing, "", null));
    ArchiverFixture second = newArchiver(2);

    second.runUntil(
        () -> second.startedBases == 2 || archive.store().child("bases").children().size() > 1);

    assertThat(archive.store().child("bases").children()).containsExactly(first.name());
  }

  @Test
  void givenArchiverPausedInsideItsWrite_whenAnotherPrunesThatBase_thenNoSecretArrivesAndItGoesOn()
      throws IOException {
    PausingStore store = new PausingStore();
    ArchiverFixture paused = new ArchiverFixture(node, store.around(archive.store()), 1);
    ArchiverFixture other = newArchiver(1);
    store.duringPause =
        folder -> {
          createKey();
          other.runUntil(() -> Files.notExists(folder));
          // Another late writer may do this, so a missing folder must not be what stops the write.
          Files.createDirectory(folder);
        };
    node.advance(Duration.ofDays(2));
    createKey();

    paused.runUntil(() -> store.secretArrived != null);

    assertThat(store.resumed).as("%s", paused.log).isTrue();
    assertThat(store.secretArrived).isFalse();
    createKey();
    paused.catchUp();
    assertRestoresEverything();
  }

  /** The stale archiver's segments continue each other, so only the head contradicts them. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void givenStaleArchiverWroteAGapInPlaceOfLostSegments_whenRead_thenItIsDamageAndNotTheEnd(
      int lostSegments) throws IOException {
    ArchiveSegment last = archive.requireHead();
    createKey();
    writeSegments(archiver, lostSegments + 1);
    ArchiveCatalog stale = last.catalog();
    ArchiveCatalog skipped =
        new ArchiveCatalog(
            stale.clusterId(), Long.MAX_VALUE, stale.end(), 1, 1, stale.bases(), List.of());
    for (int i = 0; i < lostSegments; i++) {
      last = new ArchiveSegment(last.number() + 1, last.digest(), skipped, "", null);
      Files.delete(segment(last.number()));
      archive.put(last);
    }

    assertThatThrownBy(() -> ArchiveVerifier.verify(archive))
        .hasMessageContaining("continue the chain");
    assertThat(ArchiveVerifier.isEndDamaged(archive)).isTrue();
    assertThatThrownBy(() -> assertRestoresEverything(archive.requireHead(), (state, keys) -> {}))
        .hasMessageContaining("The log is intact up to");
  }

  @Test
  void givenPausedArchiverWhoseNextSegmentsWereLost_whenItConfirms_thenTheRealEndHasIt()
      throws IOException {
    long lost = archive.requireHead().number() + 1;
    ArchiverFixture second = newArchiver(2);
    writeSegments(second, 10);
    node.advance(Duration.ofDays(2));
    second.runUntil(() -> archive.requireHead().catalog().bases().size() == 2);
    for (int i = 0; i < 9; i++) {
      Files.delete(segment(lost + i));
    }
    createKey();
    long created = node.auditSequence();
    archiver.pace = Duration.ofSeconds(31);

    archiver.runUntil(() -> archiver.confirmedSequence.get() >= created);

    assertThat(archive.requireHead().catalog().end().auditSequence())
        .isGreaterThanOrEqualTo(created);
    assertThat(segment(lost)).as("a listing can still find the loss").doesNotExist();
  }

  @Test
  void givenBaseWithAnotherRecoveryKey_whenItIsAdded_thenTheClusterNoLongerCountsOnTheFormer()
      throws IOException {
    List<String> former = mark().archive().recoveryKeys();
    node.recipients(RecoveryFixture.ec("secp384r1"));
    node.advance(Duration.ofDays(2));

    archiver.runUntil(() -> archive.requireHead().catalog().bases().size() == 2);

    assertThat(mark().archive().recoveryKeys()).doesNotContainAnyElementsOf(former);
  }

  @Test
  void givenNoNewSegment_whenABaseWithAnotherRecoveryKeyIsComplete_thenItIsAdded() {
    node.recipients(RecoveryFixture.ec("secp384r1"));
    archiver.baseGate = new CompletableFuture<>();
    node.advance(Duration.ofDays(2));
    archiver.runUntil(() -> archiver.baseGate.getNumberOfDependents() > 0);
    archiver.pace = Duration.ZERO;
    createKey();
    archiver.catchUp(() -> mark().sequence());

    archiver.baseGate.complete(null);

    archiver.runUntil(() -> archive.requireHead().catalog().bases().size() == 2);
  }

  @Test
  void givenLateConfirmationOfASecondArchiver_whenABaseLacksItsRecoveryKey_thenItDoesNotCount()
      throws IOException {
    ArchiverFixture second = newArchiver(2);
    second.baseGate = new CompletableFuture<>();
    node.recipients(RecoveryFixture.ec("secp384r1"));
    archiver.baseGate = new CompletableFuture<>();
    node.advance(Duration.ofDays(2));
    archiver.runUntil(() -> archiver.baseGate.getNumberOfDependents() > 0);
    second.catchUp();
    archiver.baseGate.complete(null);
    archiver.runUntil(() -> archive.requireHead().catalog().bases().size() == 2);

    second.confirm(second.lastConfirmation).join();

    assertThat(second.lastConfirmation.getRecoveryKeysList()).hasSize(1);
    assertThat(mark().confirmedAt()).isNull();
    assertThat(offsite().problemOf(mark())).isPresent();
    archiver.catchUp(() -> mark().sequence());
    assertThat(mark().archive().recoveryKeys()).isEqualTo(node.sealer().names());
  }

  @Test
  void givenAnnouncedBase_whenItIsAdded_thenTheArchiveCountsWithoutAFurtherBase()
      throws IOException {
    node.recipients(RecoveryFixture.ec("secp384r1"));
    node.advance(Duration.ofDays(2));
    archiver.runUntil(() -> archive.requireHead().catalog().bases().size() == 2);
    long announced = archive.requireHead().catalog().newestBase().orElseThrow().index();

    archiver.runUntil(() -> mark().confirmedAt() != null);

    assertThat(mark().archive().baseIndex()).isEqualTo(announced);
  }

  @Test
  void givenBaseWithTheSameRecoveryKey_whenItIsAdded_thenTheMarkWasNeverWithdrawn()
      throws IOException {
    node.advance(Duration.ofDays(2));

    archiver.runUntil(() -> archive.requireHead().catalog().bases().size() == 2);

    assertThat(mark().archive().minBaseIndex()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20})
  @Tag("slow")
  void givenNewSegmentsOfASecondArchiverWereLost_whenOneIsWrittenAgain_thenTheNextRoundFindsIt(
      int lostSegments) throws IOException {
    archiver.baseGate = new CompletableFuture<>();
    // Rereading the whole archive must take many rounds.
    for (long left = 1_000; left > 0; left--) {
      appendCatalog(SingleNode.CLUSTER_ID, archive.requireHead().catalog().end());
    }
    archiver.pace = Duration.ofSeconds(61);
    writeSegments(archiver, 1);
    long lost = archive.requireHead().number() + 1;
    for (int i = 0; i <= lostSegments; i++) {
      appendCatalog(SingleNode.CLUSTER_ID, archive.requireHead().catalog().end());
    }
    for (int i = 0; i < lostSegments; i++) {
      Files.delete(segment(lost + i));
    }
    archiver.pace = Duration.ZERO;
    createKey();
    archiver.runUntil(() -> Files.exists(segment(lost)));

    // A round begins each minute, and the first may begin before the archiver has seen the head.
    for (int seconds = 0; seconds < 130 && !archiver.hasFoundDamage(); seconds += 10) {
      archiver.pass(Duration.ofSeconds(10));
      createKey();
      archiver.runUntil(() ->
          archiver.hasFoundDamage() || archiver.confirmedSequence.get() == node.auditSequence());
    }

    assertThat(archiver.hasFoundDamage()).isTrue();
    archiver.runUntil(() -> mark().confirmedAt() == null);
  }

  private OffsiteMark mark() {
    return offsite().mark("archives/main");
  }

  private OffsiteState offsite() {
    return new StateReader(node.store()).offsite();
  }

  private Path inNewestBase(String file) throws IOException {
    String base = archive.requireHead().catalog().newestBase().orElseThrow().name();
    return root.resolve("bases").resolve(base).resolve(file);
  }

  private ArchiverFixture newArchiver(int keepBases) {
    return new ArchiverFixture(node, archive.store(), keepBases);
  }

  private void createKey() {
    archiver
        .call(
            SingleNode.ADMIN,
            CreateKeyRequest.newBuilder()
                .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
                .setParent("namespaces/pay")
                .setKeyId("key-" + keys++)
                .setTraits(KeyTraits.newBuilder().setMacSecret(true))
                .build())
        .join();
  }

  private void writeSegments(ArchiverFixture writer, int count) throws IOException {
    long last = archive.requireHead().number() + count;
    writer.runUntil(() -> archive.requireHead().number() >= last);
  }

  private Path segment(long number) {
    return root.resolve(
        String.format(Locale.ROOT, "log/%016d/%016d", number / 1000 * 1000, number));
  }

  private void appendCatalog(String clusterId, ArchivePosition end) throws IOException {
    ArchiveSegment head = archive.requireHead();
    ArchiveCatalog catalog =
        new ArchiveCatalog(clusterId, 0, end, 1, 1, head.catalog().bases(), List.of());
    archive.put(new ArchiveSegment(head.number() + 1, head.digest(), catalog, "", null));
  }

  private void assertRestoresEverything() throws IOException {
    assertRestoresEverything((state, secrets) -> {});
  }

  private void assertRestoresEverything(BiConsumer<StateReader, EpochSecrets> check)
      throws IOException {
    assertRestoresEverything(ArchiveVerifier.verify(archive).head(), check);
  }

  private void assertRestoresEverything(
      ArchiveSegment head, BiConsumer<StateReader, EpochSecrets> check) throws IOException {
    BackupArchiveReplay replay =
        new BackupArchiveReplay(
            archive,
            head,
            keys -> SecretBytes.takeOwnership(SingleNode.RECOVERY.open(keys).orElseThrow()),
            ReplicaSettings.rulesOfThisBuild(),
            line -> {});
    try (InMemoryKeyValueStore store = new InMemoryKeyValueStore();
        EpochSecrets secrets = new EpochSecrets()) {
      replay.restore(store, secrets);
      assertThat(new StateReader(store).cluster().auditHead())
          .isEqualTo(new StateReader(node.store()).cluster().auditHead());
      check.accept(new StateReader(store), secrets);
    }
  }
}
