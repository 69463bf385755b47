// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup.s3;

import io.quorumkeep.backup.bucket.Upload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * A small object is written in one request, and a large one as a multipart upload. Each request has
 * an MD5 checksum: buckets with Object Lock want one, and all servers know it.
 */
final class S3Upload extends Upload {
  static final int PART_BYTES = 32 << 20;

  /** What S3 allows. */
  private static final int MAX_PARTS = 10_000;

  /** Tells our object from any other with this name. */
  private static final String MARK = "quorumkeep-upload";

  private final S3Object object;
  private final S3Client client;
  private final String mark = UUID.randomUUID().toString();

  private final List<CompletedPart> written = new ArrayList<>();

  private @Nullable String upload;

  S3Upload(S3Object object) {
    super(PART_BYTES);
    this.object = object;
    this.client = object.client();
  }

  @Override
  protected void complete() throws IOException {
    if (upload == null) {
      S3Object.call(
          object.toString(),
          () ->
              client.putObject(
                  put ->
                      put.bucket(object.bucket())
                          .key(object.key())
                          .contentType(TYPE)
                          .contentMD5(md5()),
                  body()));
      return;
    }
    sendPart();
    try {
      S3Object.call(
          object.toString(),
          () ->
              client.completeMultipartUpload(complete ->
                  complete
                      .bucket(object.bucket())
                      .key(object.key())
                      .uploadId(upload)
                      .multipartUpload(parts -> parts.parts(written))));
    } catch (IOException e) {
      // If the response was lost, the library asks again. Some servers know nothing of it by then.
      if (!isThere(e)) {
        throw e;
      }
    }
  }

  private boolean isThere(IOException cause) {
    try {
      HeadObjectResponse found = object.head();
      return mark.equals(found.metadata().get(MARK));
    } catch (IOException e) {
      cause.addSuppressed(e);
      return false;
    }
  }

  @Override
  protected void abort() throws IOException {
    if (upload != null) {
      abort(object, upload);
    }
  }

  static void abort(S3Object object, String upload) throws IOException {
    S3Object.call(
        object.toString(),
        () ->
            object
                .client()
                .abortMultipartUpload(
                    abort -> abort.bucket(object.bucket()).key(object.key()).uploadId(upload)));
  }

  @Override
  protected void sendPart() throws IOException {
    int number = written.size() + 1;
    if (number > MAX_PARTS) {
      throw new IOException(object + " exceeds the S3 upload limit of 312 GiB; use a directory");
    }
    String id = begun();
    String tag =
        S3Object.call(
            object.toString(),
            () ->
                client
                    .uploadPart(
                        send ->
                            send.bucket(object.bucket())
                                .key(object.key())
                                .uploadId(id)
                                .partNumber(number)
                                .contentMD5(md5()),
                        body())
                    .eTag());
    written.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
  }

  private String begun() throws IOException {
    if (upload == null) {
      upload =
          S3Object.call(
              object.toString(),
              () ->
                  client
                      .createMultipartUpload(create ->
                          create
                              .bucket(object.bucket())
                              .key(object.key())
                              .contentType(TYPE)
                              .metadata(Map.of(MARK, mark)))
                      .uploadId());
    }
    return Objects.requireNonNull(upload);
  }

  private String md5() {
    return Base64.getEncoder().encodeToString(partMd5());
  }

  private RequestBody body() {
    return RequestBody.fromContentProvider(this::part, partLength(), TYPE);
  }
}
