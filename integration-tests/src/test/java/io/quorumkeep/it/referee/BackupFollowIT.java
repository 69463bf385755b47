// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.backup.ArchiveCatalog;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.DirectoryFolder;
import io.quorumkeep.backup.ObjectStore;
import io.quorumkeep.backup.s3.S3Folder;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.it.chaos.SeaweedS3Server;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.ForgetBackupArchiveRequest;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.ListErasuresRequest;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/** Continuous backup to a versioned bucket of a real S3 server. */
@RealClients
class BackupFollowIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String FOLLOW = "exec quorumkeep backup follow --to s3://backups/keys";

  /** One test, because the server takes seconds to start. */
  @Test
  void givenBucket_whenFollowedThroughFailoverAndErasure_thenItRestoresAndHasNoOldSecret(
      SharedCluster cluster, ThirdPartyClients user) throws IOException {
    try (SeaweedS3Server s3 = new SeaweedS3Server(user)) {
      assertStoreContract(new DirectoryFolder(user.home()).createChild("contract"));
      assertStoreContract(s3.folder("contract"));
      assertFenceKeepsNoHiddenSecret(s3.folder("fence"));

      S3Folder folder = s3.folder("keys");
      BackupArchive archive = new BackupArchive(folder);
      try (ShellJob first = user.start(FOLLOW)) {
        createAndAwait(cluster, first, "before");
      }
      try (ShellJob second = user.start(FOLLOW)) {
        cluster.whileLeaderIsDead(() -> createAndAwait(cluster, second, "failover"));
        erase(cluster.admin(), second);
        assertOnlySecretIsIn(archive.requireHead().catalog().newestBase().orElseThrow(), folder);
        createAndAwait(cluster, second, "after");

        archive.close("successor");
        cluster.admin().createKey(CommonRequests.createKey("namespaces/follow/keys/fenced"));
        CommandRun fenced = second.awaitEnd(TIMEOUT);
        assertThat(fenced.output()).contains("closed by a restore");
        assertThat(fenced.exitCode()).isEqualTo(7);
      } finally {
        cluster
            .admin()
            .forgetBackupArchive(
                ForgetBackupArchiveRequest.newBuilder()
                    .setArchive("main")
                    .setReason("test")
                    .build());
      }
      assertThat(user.sh("quorumkeep backup verify s3://backups/keys -o json | jq .closed"))
          .isEqualTo("true");
      user.sh(
          "quorumkeep backup drill s3://backups/keys --recovery-key "
              + cluster.local().recoveryKey());
    }
  }

  private static void assertStoreContract(ObjectStore store) throws IOException {
    ObjectStore child = store.createChild("child");
    List<CompletableFuture<Boolean>> puts =
        IntStream.range(0, 8)
            .mapToObj(writer ->
                CompletableFuture.supplyAsync(
                    () -> put(child, writer), task -> new Thread(task).start()))
            .toList();
    List<Integer> winners =
        IntStream.range(0, puts.size()).filter(writer -> puts.get(writer).join()).boxed().toList();

    // A retry finds the writer's own object if the failed attempt took effect.
    assertThat(winners).isSubsetOf((int) child.get("file", 1)[0]);
    assertThat(child.get("file", 1)).hasSize(1);
    assertThat(child.files()).containsExactly("file");
    assertThat(store.children()).containsExactly("child");
    assertThat(store.retainedChildren()).containsExactly("child");

    child.destroyAll("fi");
    assertThatThrownBy(() -> child.get("file", 1)).isInstanceOf(NoSuchFileException.class);
    assertThat(put(child, 0)).isTrue();
  }

  /** The writer has missed the response, and a lifecycle rule has hidden its file. */
  private static void assertFenceKeepsNoHiddenSecret(S3Folder folder) throws IOException {
    folder.putIfAbsent(ObjectStore.BEGUN + "keys", new byte[0]);
    folder.putIfAbsent("keys", new byte[1]);
    folder
        .client()
        .deleteObject(hide -> hide.bucket(folder.bucket()).key(folder.prefix() + "keys"));

    assertThat(folder.fence()).isTrue();

    assertThat(versions(folder)).allMatch(version -> version.size() == 0);
    assertThat(folder.putIfAbsent("keys", new byte[1])).as("the retry").isFalse();
  }

  private static Iterable<ObjectVersion> versions(S3Folder folder) {
    return folder
        .client()
        .listObjectVersionsPaginator(list -> list.bucket(folder.bucket()).prefix(folder.prefix()))
        .versions();
  }

  /** Retries as an archiver does: servers answer conflicting puts with 409 or 500. */
  private static boolean put(ObjectStore store, int writer) {
    return await()
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> store.putIfAbsent("file", new byte[] {(byte) writer, 0}), Objects::nonNull);
  }

  private static void createAndAwait(SharedCluster cluster, ShellJob archiver, String key) {
    QuorumkeepAdmin admin = cluster.admin();
    admin.createKey(CommonRequests.createKey("namespaces/follow/keys/" + key));
    GetClusterStatusRequest status = GetClusterStatusRequest.getDefaultInstance();
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(admin.getClusterStatus(status).getOffsite())
                .as(archiver.output())
                .matches(offsite ->
                    offsite.getConfirmedSequence() > 0 && !offsite.getUnconfirmedChanges()));
  }

  private static void erase(QuorumkeepAdmin admin, ShellJob archiver) {
    ListErasuresRequest list = ListErasuresRequest.getDefaultInstance();
    int before = admin.listErasures(list).getCertificatesCount();
    admin.finalizeDestruction(FinalizeDestructionRequest.getDefaultInstance());
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(admin.listErasures(list).getCertificatesCount())
                .as(archiver.output())
                .isGreaterThan(before));
  }

  private static void assertOnlySecretIsIn(ArchiveCatalog.Base base, S3Folder folder) {
    assertThat(base.oldestEpoch()).isGreaterThan(1);
    assertThat(versions(folder))
        .extracting(ObjectVersion::key)
        .filteredOn(key -> key.endsWith("/keys") || key.contains("/epochs/"))
        .containsExactly(folder.prefix() + "bases/" + base.name() + "/keys");
  }
}
