// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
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
 * Writes an object of unknown length with one part in memory. The object appears when it is
 * complete. Some servers want all parts to have the same size, so they do not grow.
 *
 * <p>Each request has an MD5 checksum: buckets with Object Lock want one, and all servers know it.
 */
final class S3Upload extends OutputStream {
  static final int PART_BYTES = 32 << 20;

  /** A part is in pieces, because the heap of a small pod has no room for it in one. */
  private static final int PIECE_BYTES = 1 << 18;

  /** What S3 allows. */
  private static final int MAX_PARTS = 10_000;

  private static final String TYPE = "application/octet-stream";

  /** Tells our object from any other with this name. */
  private static final String MARK = "quorumkeep-upload";

  private final S3Object object;
  private final S3Client client;
  private final String mark = UUID.randomUUID().toString();
  private final List<byte[]> pieces = new ArrayList<>();
  private final List<CompletedPart> written = new ArrayList<>();
  private int filled;
  private @Nullable String upload;

  S3Upload(S3Object object) {
    this.object = object;
    this.client = object.client();
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    int end = offset + length;
    for (int at = offset; at < end; ) {
      if (filled == PART_BYTES) {
        sendPart();
      }
      if (filled == pieces.size() * PIECE_BYTES) {
        pieces.add(new byte[PIECE_BYTES]);
      }
      int within = filled % PIECE_BYTES;
      int count = Math.min(end - at, PIECE_BYTES - within);
      System.arraycopy(bytes, at, pieces.get(filled / PIECE_BYTES), within, count);
      filled += count;
      at += count;
    }
  }

  /** Sends what is left, and makes the object appear. */
  void complete() throws IOException {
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
              client.completeMultipartUpload(
                  complete ->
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

  /** Has S3 forget the parts. If that fails too, {@code cause} says so. */
  void abort(Exception cause) {
    if (upload != null) {
      try {
        abort(object, upload);
      } catch (IOException e) {
        cause.addSuppressed(e);
      }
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

  private void sendPart() throws IOException {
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
    filled = 0;
  }

  private String begun() throws IOException {
    if (upload == null) {
      upload =
          S3Object.call(
              object.toString(),
              () ->
                  client
                      .createMultipartUpload(
                          create ->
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
    try {
      MessageDigest md5 = MessageDigest.getInstance("MD5");
      for (int at = 0; at < filled; at += PIECE_BYTES) {
        md5.update(pieces.get(at / PIECE_BYTES), 0, Math.min(PIECE_BYTES, filled - at));
      }
      return Base64.getEncoder().encodeToString(md5.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has MD5", e);
    }
  }

  /** Can be read again, if the request has to be repeated. */
  private RequestBody body() {
    return RequestBody.fromContentProvider(this::content, filled, TYPE);
  }

  private InputStream content() {
    List<InputStream> parts = new ArrayList<>();
    for (int at = 0; at < filled; at += PIECE_BYTES) {
      parts.add(
          new ByteArrayInputStream(
              pieces.get(at / PIECE_BYTES), 0, Math.min(PIECE_BYTES, filled - at)));
    }
    return new SequenceInputStream(Collections.enumeration(parts));
  }
}
