// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.backup.ArchiveCatalog;
import io.quorumkeep.backup.ArchivePosition;
import io.quorumkeep.backup.ArchiveSegment;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.DirectoryFolder;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(240)
class BackupCommandTest {
  private static final int PARTS = 3;

  @TempDir Path directory;
  @TempDir Path home;

  private FakeCluster cluster;
  private CliRun cli;
  private FakeBackups backups;
  private Instant takenAt = Instant.EPOCH;

  @BeforeEach
  void start() throws IOException {
    cluster = FakeCluster.start(directory, 1);
    cli = CliRun.of(cluster, home);
    backups = new FakeBackups(cluster, cli, home);
    givesBackupsOfEpoch(2);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void givenCluster_whenBackedUp_thenWholeAndOnlyEnoughSharesOpenIt() throws IOException {
    Path backup = home.resolve("backup");

    assertThat(cli.run("backup", "create", "--to", "" + backup)).as(cli.err()).isZero();

    assertThat(cli.out()).contains(FakeBackups.CLUSTER_ID);
    assertThat(cli.run("backup", "verify", "" + backup)).isZero();
    assertThat(
            cli.run(
                "backup",
                "verify",
                "" + backup,
                "--share",
                backups.share(1),
                "--share",
                backups.share(3)))
        .as(cli.err())
        .isZero();
    assertThat(cli.run("backup", "verify", "" + backup, "--share", backups.share(1))).isEqualTo(1);
    assertThat(cli.err()).contains("this key requires 2 different shares");
    assertThat(cli.run("backup", "create", "--to", "" + backup)).isEqualTo(1);
    assertThat(cli.err()).contains("already exists");
  }

  @Test
  void givenBackup_whenCopied_thenTheCopyIsWholeToo() {
    Path backup = home.resolve("backup");
    Path copy = home.resolve("copy");
    cli.run("backup", "create", "--to", "" + backup);

    assertThat(cli.run("backup", "copy", "" + backup, "" + copy)).as(cli.err()).isZero();

    assertThat(cli.run("backup", "verify", "" + copy)).isZero();
    assertThat(cli.run("backup", "copy", "" + backup, "" + copy)).isEqualTo(1);
    assertThat(cli.run("backup", "copy", "" + home.resolve("none"), "" + copy + "2")).isEqualTo(1);
    assertThat(home.resolve("copy2")).doesNotExist();
  }

  @Test
  void givenBackup_whenAFileIsChangedOrMissing_thenVerificationNamesIt() throws IOException {
    Path backup = home.resolve("backup");
    cli.run("backup", "create", "--to", "" + backup);
    Path state = backup.resolve("state");
    byte[] content = Files.readAllBytes(state);
    content[content.length / 2] ^= 1;
    Files.write(state, content);

    assertThat(cli.run("backup", "verify", "" + backup)).isEqualTo(7);
    assertThat(cli.err()).contains(state + " was changed");
    Files.delete(state);
    assertThat(cli.run("backup", "verify", "" + backup)).isEqualTo(7);
    assertThat(cli.err()).contains(state + " is missing");
  }

  @Test
  void givenClusterThatStopsHalfWay_whenBackedUp_thenNothingIsLeft() {
    backups.answer(
        "ReadBackup",
        request -> {
          throw io.grpc.Status.NOT_FOUND.asRuntimeException();
        });

    assertThat(cli.run("backup", "create", "--to", "" + home.resolve("backup"))).isNotZero();

    assertThat(home.resolve("backup")).doesNotExist();
  }

  @Test
  void givenBackupsFromBeforeAnErasure_whenExpired_thenTheirKeysAreGoneIfAnotherIsLeft()
      throws IOException {
    Path place = Files.createDirectory(home.resolve("backups"));
    backups.hasErased(2);
    cli.run("backup", "create", "--to", "" + place.resolve("old"));

    assertThat(cli.run("backup", "expire", "" + place, "--yes")).isEqualTo(1);
    assertThat(cli.err()).contains("would be left");
    givesBackupsOfEpoch(3);
    cli.run("backup", "create", "--to", "" + place.resolve("new"));
    assertThat(cli.run("backup", "expire", "" + place, "--yes")).as(cli.err()).isZero();

    assertThat(place.resolve("old/keys")).doesNotExist();
    assertThat(place.resolve("new/keys")).exists();
  }

  @Test
  void givenBackupsOfTheClusterBeforeARestore_whenExpired_thenNoneIsOverlooked()
      throws IOException {
    Path place = Files.createDirectory(home.resolve("backups"));
    cli.run("backup", "create", "--to", "" + place.resolve("former"));
    backups.hasErased(2);
    backups.isRestoredAt(5);
    givesBackupsOfEpoch(3);
    cli.run("backup", "create", "--to", "" + place.resolve("new"));

    assertThat(cli.run("backup", "expire", "" + place, "--yes")).isEqualTo(7);
    assertThat(cli.err())
        .contains("also keys that the restore lost")
        .doesNotContain("holds anything");
    assertThat(place.resolve("former/keys")).exists();

    backups.isRestoredAt(6);
    assertThat(cli.run("backup", "expire", "" + place, "--yes")).as(cli.err()).isZero();
    assertThat(place.resolve("former/keys")).doesNotExist();
    assertThat(place.resolve("new/keys")).exists();
  }

  @Test
  void givenClosedArchiveOrSingleBackup_whenExpired_thenItIsNotCalledClean() throws IOException {
    backups.hasErased(2);
    Path single = home.resolve("single");
    cli.run("backup", "create", "--to", "" + single);
    Path archive = Files.createDirectories(home.resolve("backups/live"));
    ArchivePosition end = new ArchivePosition(1, Instant.EPOCH, 1, "0".repeat(64));
    ArchiveCatalog catalog =
        new ArchiveCatalog(FakeBackups.CLUSTER_ID, 1, end, 1, 1, List.of(), List.of());
    new BackupArchive(new DirectoryFolder(archive))
        .put(new ArchiveSegment(1, "", catalog, "next", null));

    assertThat(cli.run("backup", "expire", "" + single, "--yes")).isEqualTo(1);
    assertThat(cli.err()).contains("is a single backup");
    assertThat(cli.run("backup", "expire", "" + archive, "--yes")).isEqualTo(1);
    assertThat(cli.err()).contains("is an archive");
    assertThat(cli.run("backup", "expire", "" + archive.getParent(), "--yes")).isEqualTo(7);
    assertThat(cli.err()).contains("closed archive").doesNotContain("holds anything");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "b2://backups/daily",
        "https://pay.blob.core.windows.net.invalid/backups",
        "https://blob.example/backups",
        "S3://backups/daily",
        "s3:/backups",
        "file:///backups"
      })
  void givenUrlOfAnotherScheme_whenBackedUpOrFollowedTo_thenRefused(String url) {
    for (String command : List.of("create", "follow")) {
      assertThat(cli.run("backup", command, "--to", url)).isEqualTo(1);
      assertThat(cli.err()).contains("other URLs are not supported");
    }
  }

  @Test
  void givenManyBackups_whenPruned_thenTheNewestOfTheClusterStay() throws IOException {
    Path place = Files.createDirectory(home.resolve("backups"));
    for (int day = 1; day <= 4; day++) {
      takenAt = Instant.EPOCH.plus(Duration.ofDays(day));
      givesBackupsOfEpoch(2);
      cli.run("backup", "create", "--to", "" + place.resolve("day-" + day));
    }
    Files.delete(place.resolve("day-4/keys"));
    Path interrupted = Files.createDirectory(place.resolve("interrupted"));
    Files.createFile(interrupted.resolve("keys"));
    Files.createFile(interrupted.resolve("state.part"));
    // As a file system keeps it, with whatever it found.
    Files.createFile(Files.createDirectory(place.resolve("lost+found")).resolve("manifest"));

    assertThat(cli.run("backup", "prune", "" + place, "--keep", "2", "--yes")).isZero();
    assertThat(place.resolve("day-1")).doesNotExist();
    assertThat(interrupted).exists();

    cli.run("backup", "prune", "" + place, "--keep", "1", "--unfinished", "--yes");
    assertThat(place)
        .isDirectoryContaining("glob:**/day-3")
        .isDirectoryContaining("glob:**/day-4")
        .isDirectoryContaining("glob:**/lost+found")
        .isDirectoryNotContaining("glob:**/{day-1,day-2,interrupted}");
    assertThat(cli.run("backup", "prune", "" + place, "--keep", "0", "--yes")).isEqualTo(1);
  }

  @Test
  void givenDamagedBackup_whenOthersArePrunedAndExpired_thenItIsNamedAndTheyAreDone()
      throws IOException {
    Path place = Files.createDirectory(home.resolve("backups"));
    for (int day = 1; day <= 3; day++) {
      takenAt = Instant.EPOCH.plus(Duration.ofDays(day));
      givesBackupsOfEpoch(day);
      cli.run("backup", "create", "--to", "" + place.resolve("day-" + day));
    }
    Path damaged = Files.createDirectory(place.resolve("a"));
    Files.writeString(damaged.resolve("manifest"), "cut o");
    backups.hasErased(2);

    assertThat(cli.run("backup", "prune", "" + place, "--keep", "2", "--yes")).isEqualTo(7);
    assertThat(cli.err()).contains("left " + damaged + " as it is: the manifest").contains("day-1");
    assertThat(place.resolve("day-1")).doesNotExist();
    assertThat(cli.run("backup", "prune", "" + place, "--keep", "2", "--skip-damaged", "--yes"))
        .isZero();
    assertThat(cli.run("backup", "expire", "" + place, "--yes")).isEqualTo(7);
    assertThat(place.resolve("day-2/keys")).doesNotExist();
    assertThat(damaged).exists();
  }

  private void givesBackupsOfEpoch(int epoch) {
    backups.gives(epoch, takenAt, PARTS, 1_000);
  }
}
