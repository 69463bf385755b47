// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorumkeep.backup.s3.S3FaultProxy.Fate;
import io.quorumkeep.client.audit.SignedTrail;
import io.quorumkeep.client.cli.s3.S3CheckpointStore;
import io.quorumkeep.client.witness.CosignedCheckpoint;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;

@ExtendWith(CommonS3Server.class)
@Timeout(120)
@Tag("slow")
class S3CheckpointStoreTest {
  private static final String BUCKET = "locked";
  private static final Duration LOCK = Duration.ofDays(30);

  private static S3Server s3;
  private static S3Client client;

  private final SignedTrail cluster = SignedTrail.honest();
  private final List<String> log = new ArrayList<>();
  private S3Folder folder;
  private S3CheckpointStore memory;

  @BeforeAll
  static void startS3(S3Server server) {
    s3 = server;
    client = S3Folder.at("s3://" + BUCKET, Map.of()).client();
    client.createBucket(create -> create.bucket(BUCKET).objectLockEnabledForBucket(true));
    // AWS does these two by itself.
    client.putBucketVersioning(put ->
        put.bucket(BUCKET).versioningConfiguration(v -> v.status(BucketVersioningStatus.ENABLED)));
    client.putObjectLockConfiguration(put ->
        put.bucket(BUCKET)
            .objectLockConfiguration(c -> c.objectLockEnabled(ObjectLockEnabled.ENABLED)));
  }

  @BeforeEach
  void start() throws IOException {
    s3.gate().obey(request -> Fate.PASSES);
    folder = new S3Folder(client, BUCKET, UUID.randomUUID() + "/");
    memory = new S3CheckpointStore(folder, LOCK, log::add);
    assertThat(memory.recall()).isEmpty();
    memory.keep(witnessed(cluster, 9));
    memory.keep(witnessed(cluster, 10));
  }

  @Test
  void givenTwoClusters_whenRecalled_thenEachHasItsLargest() throws IOException {
    SignedTrail other = new SignedTrail("quorumkeep/other", 1, cluster.records());
    memory.keep(witnessed(other, 4));

    assertThat(memory.recall())
        .map(found -> found.note().toString())
        .containsExactlyInAnyOrder(cluster.note(10).toString(), other.note(4).toString());
    assertThat(log).isEmpty();
  }

  @Test
  void givenCheckpoint_whenKept_thenTheRequestLocksIt() throws IOException {
    List<String> seen = new ArrayList<>();
    s3.gate()
        .obey(request -> {
          seen.add(request.getRequestHeaders().getFirst("x-amz-object-lock-mode"));
          seen.add(request.getRequestHeaders().getFirst("x-amz-object-lock-retain-until-date"));
          return request.getRequestHeaders().containsKey("Content-MD5")
              ? Fate.PASSES
              : Fate.INVALID;
        });
    Instant before = Instant.now().minusSeconds(1);

    memory.keep(witnessed(cluster, 11));

    assertThat(seen.get(0)).isEqualTo("COMPLIANCE");
    assertThat(Instant.parse(seen.get(1))).isBetween(before.plus(LOCK), Instant.now().plus(LOCK));
  }

  @Test
  void givenHiddenNewestObject_whenRecalled_thenItCountsAndItSaysSo() throws IOException {
    client.deleteObject(delete -> delete.bucket(BUCKET).key(key(10)));

    assertThat(memory.recall())
        .map(CosignedCheckpoint::checkpoint)
        .containsExactly(cluster.checkpoint(10));
    assertThat(log).singleElement().asString().contains("hidden or overwritten");
  }

  @Test
  void givenNewestObjectOverwrittenByAnOlder_whenRecalled_thenItIsNotRolledBack()
      throws IOException {
    put(key(10), cluster.note(9).toString());

    assertThat(memory.recall())
        .map(CosignedCheckpoint::checkpoint)
        .containsExactly(cluster.checkpoint(10));
    assertThat(log).singleElement().asString().contains("hidden or overwritten");
  }

  @Test
  void givenNewestObjectThatExpiredAfterItsLock_whenRecalled_thenItIsRefused() {
    String version = put(key(11), cluster.note(11).toString());
    client.deleteObject(delete -> delete.bucket(BUCKET).key(key(11)));
    client.deleteObject(delete -> delete.bucket(BUCKET).key(key(11)).versionId(version));

    assertThatIOException().isThrownBy(memory::recall).withMessageContaining("was deleted");
  }

  @Test
  void givenOlderCheckpointUnderANewerName_whenRecalled_thenItIsRefused() {
    put(key(11), cluster.note(9).toString());

    assertThatIOException()
        .isThrownBy(memory::recall)
        .withMessageContaining("that does not match its name");
  }

  @Test
  void givenBucketThatRefusesOrHasNoLock_whenUsed_thenItFails() {
    S3Folder plain = new S3Folder(client, S3Server.BUCKET, "");
    assertThatIOException()
        .isThrownBy(() -> new S3CheckpointStore(plain, LOCK, log::add))
        .withMessageContaining("with Object Lock");

    s3.gate().obey(request -> Fate.FORBIDDEN);
    assertThatIOException().isThrownBy(() -> memory.keep(witnessed(cluster, 11)));
    assertThatIOException().isThrownBy(memory::recall);
  }

  private String key(int size) {
    String cluster = folder.prefix() + witnessed(this.cluster, size).originHash();
    return cluster + "/9999999999999999" + (99 - size) + "-size-" + size + ".checkpoint";
  }

  private static String put(String key, String text) {
    return client
        .putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromString(text))
        .versionId();
  }

  private static CosignedCheckpoint witnessed(SignedTrail trail, int size) {
    return new CosignedCheckpoint(trail.checkpoint(size), trail.note(size));
  }
}
