// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.backup.s3.S3Folder;
import io.quorumkeep.backup.s3.S3Object;
import io.quorumkeep.client.witness.CheckpointStore;
import io.quorumkeep.client.witness.CosignedCheckpoint;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Keeps each checkpoint of a witness as an object that nobody can delete for a while. A lock does
 * not keep anybody from hiding an object, so this reads versions and not objects.
 *
 * <p>Names count down, so that the first page of a list has the newest checkpoint.
 */
public final class S3CheckpointStore implements CheckpointStore {
  private static final long LARGEST_SIZE = 999_999_999_999_999_999L;

  /** For one checkpoint, with all attempts. Other clusters wait meanwhile. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final S3Folder folder;
  private final Duration lock;
  private final Consumer<String> log;

  /**
   * Looks whether the bucket has Object Lock.
   *
   * @param lock for how long each checkpoint cannot be deleted
   * @param log takes lines for the operator
   */
  public S3CheckpointStore(S3Folder folder, Duration lock, Consumer<String> log)
      throws IOException {
    this.folder = folder;
    this.lock = lock;
    this.log = log;
    String problem = "a witness needs a bucket with Object Lock";
    ObjectLockConfiguration locking;
    try {
      locking =
          S3Object.call(
                  folder.toString(),
                  () ->
                      folder
                          .client()
                          .getObjectLockConfiguration(get -> get.bucket(folder.bucket())))
              .objectLockConfiguration();
    } catch (IOException e) {
      throw new IOException(problem + ", but " + e.getMessage(), e);
    }
    if (locking == null || locking.objectLockEnabled() != ObjectLockEnabled.ENABLED) {
      throw new IOException(problem + ", and " + folder.bucket() + " has none");
    }
  }

  @Override
  public List<CosignedCheckpoint> recall() throws IOException {
    List<CosignedCheckpoint> all = new ArrayList<>();
    for (String cluster : folder.retainedChildren()) {
      if (cluster.matches("[0-9a-f]{64}")) {
        all.add(newest(folder.prefix() + cluster + "/"));
      }
    }
    return all;
  }

  private CosignedCheckpoint newest(String prefix) throws IOException {
    ListObjectVersionsResponse page =
        S3Object.call(
            folder.toString(),
            () ->
                folder
                    .client()
                    .listObjectVersions(list -> list.bucket(folder.bucket()).prefix(prefix)));
    Optional<String> marked =
        page.deleteMarkers().stream().map(DeleteMarkerEntry::key).min(Comparator.naturalOrder());
    // Of several versions, the witness has written the first.
    ObjectVersion first =
        page.versions().stream()
            .min(
                Comparator.comparing(ObjectVersion::key).thenComparing(ObjectVersion::lastModified))
            .filter(version -> marked.isEmpty() || version.key().compareTo(marked.get()) <= 0)
            .orElseThrow(() ->
                new IOException(
                    "the newest checkpoint was deleted from "
                        + folder
                        + " ("
                        + marked.orElse(prefix)
                        + "); find out who did that, and give the witness a new prefix"));
    S3Object object =
        new S3Object(folder.client(), folder.bucket(), first.key(), first.versionId());
    if (!Boolean.TRUE.equals(first.isLatest())) {
      log.accept("warning: someone has hidden or overwritten " + object + "; it still applies");
    }
    byte[] content =
        first.size() == 0
            ? new byte[0]
            : object.read(0, Math.min(first.size(), SignedNote.MAX_LENGTH));
    CosignedCheckpoint found =
        CosignedCheckpoint.read(object.toString(), new String(content, UTF_8));
    if (!first.key().equals(keyOf(found))) {
      throw new IOException(
          object
              + " contains a checkpoint that does not match its name; find out who wrote it,"
              + " and give the witness a new prefix");
    }
    return found;
  }

  @Override
  public void keep(CosignedCheckpoint checkpoint) throws IOException {
    byte[] content = checkpoint.note().toString().getBytes(UTF_8);
    S3Object.call(
        folder.toString(),
        () ->
            folder
                .client()
                .putObject(
                    put ->
                        put.bucket(folder.bucket())
                            .key(keyOf(checkpoint))
                            .contentType("text/plain; charset=utf-8")
                            .contentMD5(Md5Utils.md5AsBase64(content))
                            .objectLockMode(ObjectLockMode.COMPLIANCE)
                            .objectLockRetainUntilDate(Instant.now().plus(lock))
                            .overrideConfiguration(call -> call.apiCallTimeout(TIMEOUT)),
                    RequestBody.fromBytes(content)));
  }

  private String keyOf(CosignedCheckpoint checkpoint) {
    long size = checkpoint.checkpoint().size();
    return String.format(
        Locale.ROOT,
        "%s%s/%018d-size-%d.checkpoint",
        folder.prefix(),
        checkpoint.originHash(),
        LARGEST_SIZE - size,
        size);
  }

  @Override
  public String toString() {
    return folder.toString();
  }
}
