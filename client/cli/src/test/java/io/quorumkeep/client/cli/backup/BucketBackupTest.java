// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.grpc.Status;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.s3.CommonS3Server;
import io.quorumkeep.backup.s3.S3FaultProxy.Fate;
import io.quorumkeep.backup.s3.S3Folder;
import io.quorumkeep.backup.s3.S3Server;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;

/** Backups in buckets that lock, keep what was deleted, or are far away. */
@ExtendWith(CommonS3Server.class)
@Timeout(300)
@Tag("slow")
class BucketBackupTest {
  private static final int PART_BYTES = 1 << 20;

  /** More than one part of S3. */
  private static final int MANY = 34;

  private static S3Server s3;
  private static S3Client client;

  @TempDir Path directory;
  @TempDir Path home;
  private FakeCluster cluster;
  private CliRun cli;
  private FakeBackups backups;

  @BeforeAll
  static void startS3(S3Server server) {
    s3 = server;
    client = S3Folder.at("s3://" + S3Server.BUCKET, Map.of()).client();
  }

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    cli = CliRun.of(cluster, home);
    backups = new FakeBackups(cluster, cli, home);
    s3.gate().obey(request -> Fate.PASSES);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void givenServerThatIgnoresConditionalWrites_whenFollowedTo_thenRefused() {
    s3.gate().obey(request -> Fate.UNCONDITIONAL);
    backups.gives(1, Instant.EPOCH, 1, PART_BYTES);

    assertThat(cli.run("backup", "follow", "--to", in("unconditional"))).isEqualTo(7);
    assertThat(cli.err()).contains("ignores conditional writes");
  }

  @Test
  void givenClusterThatKeepsRefusing_whenFollowed_thenTheCommandEnds() {
    cluster.onAll(
        "CreateBackup",
        request -> {
          throw Status.PERMISSION_DENIED.asRuntimeException();
        });

    assertThat(cli.run("backup", "follow", "--to", home.resolve("archive").toString()))
        .as(cli.err())
        .isEqualTo(4);
  }

  @Test
  void givenNoPermissionToList_whenSingleBackupIsVerified_thenItWorks() {
    backups.gives(1, Instant.EPOCH, 1, PART_BYTES);
    assertThat(cli.run("backup", "create", "--to", in("unlisted"))).isZero();
    s3.gate()
        .obey(request ->
            request.getRequestURI().toString().contains("list-type")
                ? Fate.FORBIDDEN
                : Fate.PASSES);

    assertThat(cli.run("backup", "verify", in("unlisted"))).as(cli.err()).isZero();
  }

  @Test
  void givenBucketWithObjectLock_whenBackedUp_thenAllThatIsWrittenHasAChecksum() {
    backups.gives(1, Instant.EPOCH, MANY, PART_BYTES);
    s3.gate()
        .obey(request ->
            request.getRequestMethod().equals("PUT")
                    && !request.getRequestHeaders().containsKey("Content-MD5")
                ? Fate.INVALID
                : Fate.PASSES);

    assertThat(cli.run("backup", "create", "--to", in("locked/monday"))).as(cli.err()).isZero();
  }

  @Test
  void givenBucketThatTakesNothingForLong_whenBackedUp_thenTheNodeHearsThatItGoesOn() {
    backups.gives(1, Instant.EPOCH, MANY, PART_BYTES);
    s3.gate()
        .obey(request -> {
          if (request.getRequestURI().toString().contains("partNumber=1&")) {
            backups.awaitRepetition();
          }
          return Fate.PASSES;
        });

    assertThat(cli.run("backup", "create", "--to", in("slow/monday"))).as(cli.err()).isZero();
  }

  @Test
  void givenLessMemoryThanState_whenBackedUp_thenItFits() throws Exception {
    backups.gives(1, Instant.EPOCH, 2 * MANY, PART_BYTES);
    cli.with("AWS_ENDPOINT_URL", s3.gate().address())
        .with("AWS_ACCESS_KEY_ID", "backup")
        .with("AWS_SECRET_ACCESS_KEY", "of a test");

    assertThat(
            cli.runInShell(
                "_JAVA_OPTIONS='-Xmx64m -XX:+UseSerialGC' \"$@\"",
                "backup",
                "create",
                "--to",
                in("large/monday")))
        .contains("and checked it")
        .endsWith("\n0\n");
  }

  @Test
  void givenNetworkThatLosesTheLastAnswer_whenBackedUp_thenTheBackupIsWhole() {
    backups.gives(1, Instant.EPOCH, MANY, PART_BYTES);
    AtomicInteger completions = new AtomicInteger();
    s3.gate()
        .obey(request -> {
          if (!completes(request)) {
            return Fate.PASSES;
          }
          return completions.getAndIncrement() == 0 ? Fate.ANSWER_IS_LOST : Fate.UNKNOWN;
        });

    assertThat(cli.run("backup", "create", "--to", in("lost/monday"))).as(cli.err()).isZero();

    assertThat(completions).hasValue(2);
    assertThat(cli.run("backup", "verify", in("lost/monday"))).isZero();
  }

  private static boolean completes(HttpExchange request) {
    return request.getRequestMethod().equals("POST")
        && request.getRequestURI().getQuery().contains("uploadId=");
  }

  @Test
  void givenBucketWithVersions_whenExpired_thenKeysOfDeletedBackupsAreGoneToo() {
    String bucket = "versions";
    client.createBucket(create -> create.bucket(bucket));
    client.putBucketVersioning(put ->
        put.bucket(bucket)
            .versioningConfiguration(kept -> kept.status(BucketVersioningStatus.ENABLED)));
    String place = "s3://" + bucket + "/daily";
    backups.hasErased(2);
    backups.gives(2, Instant.EPOCH, 1, 1);
    cli.run("backup", "create", "--to", place + "/monday");
    for (String file : BackupFiles.IN_ORDER) {
      client.deleteObject(delete -> delete.bucket(bucket).key("daily/monday/" + file));
    }
    backups.gives(3, Instant.EPOCH, 1, 1);
    cli.run("backup", "create", "--to", place + "/tuesday");

    s3.gate()
        .obey(
            request -> request.getRequestMethod().equals("DELETE") ? Fate.FORBIDDEN : Fate.PASSES);
    assertThat(cli.run("backup", "expire", place, "--yes")).as(cli.err()).isEqualTo(7);
    assertThat(cli.err()).contains("left s3://versions/daily/monday (deleted");
    s3.gate()
        .obey(request -> request.getRequestMethod().equals("DELETE") ? Fate.IGNORED : Fate.PASSES);
    assertThat(cli.run("backup", "expire", place, "--yes")).as(cli.err()).isEqualTo(7);
    assertThat(cli.err()).contains("still has a version").doesNotContain("destroyed the keys");
    s3.gate().obey(request -> Fate.PASSES);
    assertThat(cli.run("backup", "expire", place, "--yes")).as(cli.err()).isZero();

    assertThat(client.listObjectVersions(list -> list.bucket(bucket)).versions())
        .filteredOn(version -> version.key().endsWith("/keys"))
        .hasSize(1)
        .allMatch(version -> version.key().equals("daily/tuesday/keys") && version.isLatest());
    assertThat(cli.run("backup", "verify", place + "/tuesday")).isZero();
    assertThat(cli.run("backup", "expire", place, "--yes")).isZero();
    assertThat(cli.err()).contains("holds anything that was erased");
  }

  @Test
  void givenClusterThatStopsAndBucketThatDeletesNothing_whenBackedUp_thenTheFirstIsNamed() {
    backups.gives(1, Instant.EPOCH, 2, 1);
    backups.answer(
        "ReadBackup",
        request -> {
          throw io.grpc.Status.NOT_FOUND.asRuntimeException();
        });
    s3.gate()
        .obey(
            request -> request.getRequestMethod().equals("DELETE") ? Fate.FORBIDDEN : Fate.PASSES);

    assertThat(cli.run("backup", "create", "--to", in("kept/monday"))).as(cli.err()).isEqualTo(3);
  }

  @Test
  void givenServerThatKnowsNoVersions_whenExpiredAndPruned_thenItWorksAllTheSame() {
    s3.gate()
        .obey(request ->
            request.getRequestURI().toString().contains("?versions")
                ? Fate.UNSUPPORTED
                : Fate.PASSES);
    backups.hasErased(2);
    for (int epoch = 2; epoch <= 3; epoch++) {
      backups.gives(epoch, Instant.ofEpochSecond(epoch), 1, 1);
      cli.run("backup", "create", "--to", in("simple/" + epoch));
    }

    assertThat(cli.run("backup", "expire", in("simple"), "--yes")).as(cli.err()).isZero();
    assertThat(cli.err()).contains("destroyed the keys of " + in("simple/2"));
    assertThat(cli.run("backup", "prune", in("simple"), "--keep", "1", "--yes"))
        .as(cli.err())
        .isZero();
    assertThat(cli.err()).contains("deleted " + in("simple/2"));
  }

  @Test
  void givenKilledBackup_whenPrunedWithTheUnfinished_thenItsPartsAreGone() {
    String key = "killed/monday/state";
    client.createMultipartUpload(create -> create.bucket(S3Server.BUCKET).key(key));

    assertThat(cli.run("backup", "prune", in("killed"), "--keep", "1", "--yes")).isZero();
    assertThat(cli.err()).contains("nothing to delete");
    assertThat(cli.run("backup", "prune", in("killed"), "--keep", "1", "--unfinished", "--yes"))
        .as(cli.err())
        .isZero();

    assertThat(client.listMultipartUploads(list -> list.bucket(S3Server.BUCKET)).uploads())
        .isEmpty();
  }

  private static String in(String place) {
    return "s3://" + S3Server.BUCKET + "/" + place;
  }
}
