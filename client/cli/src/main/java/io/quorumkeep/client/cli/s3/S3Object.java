// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.s3;

import io.quorumkeep.backup.Folder;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * One object. Failures of the library become those of files.
 *
 * @param version null for the newest
 */
record S3Object(S3Client client, String bucket, String key, @Nullable String version) {
  private static final int NOT_FOUND = 404;

  /** Runs a request about {@code subject}. */
  static <T> T call(String subject, Supplier<T> request) throws IOException {
    try {
      return request.get();
    } catch (S3Exception e) {
      if (e.statusCode() == NOT_FOUND) {
        NoSuchFileException missing = new NoSuchFileException(subject, null, e.getMessage());
        missing.initCause(e);
        throw missing;
      }
      throw new IOException("S3 refused a request for " + subject + ": " + reason(e), e);
    } catch (SdkException e) {
      throw new IOException("the S3 request for " + subject + " failed: " + reason(e), e);
    }
  }

  /** Without the numbers of the request, which the library puts in brackets at the end. */
  private static String reason(SdkException e) {
    return String.valueOf(e.getMessage()).replaceFirst("( \\([^()]*\\))+$", "");
  }

  /** A small object is written in one request, and a large one in parts of equal size. */
  void write(Folder.Content content) throws IOException {
    S3Upload upload = new S3Upload(this);
    try {
      content.writeTo(upload);
      upload.complete();
    } catch (IOException | RuntimeException e) {
      upload.abort(e);
      throw e;
    }
  }

  HeadObjectResponse head() throws IOException {
    return call(
        toString(),
        () -> client.headObject(head -> head.bucket(bucket).key(key).versionId(version)));
  }

  /** Part of the content, which is in memory when this returns. */
  byte[] read(long from, long to) throws IOException {
    return call(
        toString(),
        () ->
            client.getObject(
                get ->
                    get.bucket(bucket)
                        .key(key)
                        .versionId(version)
                        .range("bytes=" + from + "-" + (to - 1)),
                (response, content) -> {
                  byte[] piece = new byte[Math.toIntExact(to - from)];
                  try {
                    if (content.readNBytes(piece, 0, piece.length) == piece.length) {
                      return piece;
                    }
                  } catch (IOException e) {
                    throw RetryableException.create("the connection was lost", e);
                  }
                  throw RetryableException.create("the connection was lost");
                }));
  }

  /** Without a version, a bucket that keeps versions only hides the object. */
  void delete() throws IOException {
    call(
        toString(),
        () -> client.deleteObject(delete -> delete.bucket(bucket).key(key).versionId(version)));
  }

  @Override
  public String toString() {
    return S3Folder.SCHEME + bucket + "/" + key;
  }
}
