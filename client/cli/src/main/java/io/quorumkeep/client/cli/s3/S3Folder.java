// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.s3;

import io.quorumkeep.backup.Folder;
import io.quorumkeep.backup.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.FileAlreadyExistsException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * The objects of a bucket that share a key prefix. A slash in a key separates folders.
 *
 * @param prefix empty, or ends with a slash
 */
public record S3Folder(S3Client client, String bucket, String prefix) implements ObjectStore {
  public static final String SCHEME = "s3://";

  private static final String SEPARATOR = "/";
  private static final Pattern NAME = Pattern.compile("s3://([^/]+)(?:/([^/].*?))?/*");

  /** Reads a name such as {@code s3://bucket/daily/monday}. */
  public static S3Folder at(String name, Map<String, String> environment) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "\"" + name + "\" is not an S3 location; use s3://BUCKET/PREFIX");
    }
    String prefix = parts.group(2);
    return new S3Folder(
        S3Connection.open(environment), parts.group(1), prefix == null ? "" : prefix + SEPARATOR);
  }

  @Override
  public void create() throws IOException {
    ListObjectsV2Request any = request().maxKeys(1).build();
    if (S3Object.call(toString(), () -> client.listObjectsV2(any)).hasContents()) {
      throw new FileAlreadyExistsException(toString());
    }
  }

  @Override
  public void write(String file, Content content) throws IOException {
    object(file, null).write(content);
  }

  @Override
  public InputStream read(String file) throws IOException {
    return new S3Download(object(file, null));
  }

  @Override
  public long size(String file) throws IOException {
    return object(file, null).head().contentLength();
  }

  @Override
  public Set<String> files() throws IOException {
    ListObjectsV2Request request = request().delimiter(SEPARATOR).build();
    return S3Object.call(
        toString(),
        () ->
            client.listObjectsV2Paginator(request).contents().stream()
                .map(found -> nameOf(found.key()))
                .collect(Collectors.toUnmodifiableSet()));
  }

  @Override
  public ObjectStore child(String name) {
    return new S3Folder(client, bucket, prefix + name + SEPARATOR);
  }

  @Override
  public ObjectStore createChild(String name) {
    return child(name);
  }

  @Override
  public boolean putIfAbsent(String file, byte[] content) throws IOException {
    return object(file, null).putIfAbsent(content);
  }

  @Override
  public byte[] get(String file, int limit) throws IOException {
    return object(file, null).get(limit);
  }

  @Override
  public List<String> retainedChildren() throws IOException {
    return versions(prefix).stream()
        .flatMap(page -> page.commonPrefixes().stream())
        .map(this::childName)
        .sorted()
        .toList();
  }

  private String childName(CommonPrefix found) {
    return found.prefix().substring(prefix.length(), found.prefix().length() - 1);
  }

  @Override
  public void destroyAll(String start) throws IOException {
    for (Folder copy : S3BackupVersions.of(this, versions(prefix + start))) {
      copy.remove();
    }
  }

  @Override
  public List<Folder> folders() throws IOException {
    return children().stream().<Folder>map(this::child).toList();
  }

  @Override
  public List<String> children() throws IOException {
    ListObjectsV2Request request = request().delimiter(SEPARATOR).build();
    return S3Object.call(
        toString(),
        () ->
            client.listObjectsV2Paginator(request).commonPrefixes().stream()
                .map(this::childName)
                .sorted()
                .toList());
  }

  @Override
  public List<Folder> kept() throws IOException {
    List<Folder> kept = new ArrayList<>();
    for (ListObjectVersionsResponse page : versions(prefix)) {
      for (CommonPrefix found : page.commonPrefixes()) {
        S3Folder child = new S3Folder(client, bucket, found.prefix());
        kept.addAll(S3BackupVersions.of(child, child.versions(found.prefix())));
      }
    }
    return kept;
  }

  List<ListObjectVersionsResponse> versions(String start) throws IOException {
    return S3Object.call(
        toString(),
        () -> {
          try {
            return client
                .listObjectVersionsPaginator(
                    list -> list.bucket(bucket).prefix(start).delimiter(SEPARATOR))
                .stream()
                .toList();
          } catch (S3Exception e) {
            if (e.statusCode() == HttpURLConnection.HTTP_NOT_IMPLEMENTED) {
              return onlyVersions(start);
            }
            throw e;
          }
        });
  }

  /** For servers that know no versions. */
  private List<ListObjectVersionsResponse> onlyVersions(String start) {
    ListObjectsV2Request request = request().prefix(start).delimiter(SEPARATOR).build();
    return client.listObjectsV2Paginator(request).stream()
        .map(
            page ->
                ListObjectVersionsResponse.builder()
                    .commonPrefixes(page.commonPrefixes())
                    .versions(page.contents().stream().map(S3Folder::onlyVersion).toList())
                    .build())
        .toList();
  }

  private static ObjectVersion onlyVersion(
      software.amazon.awssdk.services.s3.model.S3Object found) {
    return ObjectVersion.builder()
        .key(found.key())
        .lastModified(found.lastModified())
        .isLatest(true)
        .build();
  }

  /** A bucket may keep what was deleted as an earlier version. Those are deleted too. */
  @Override
  public void destroy(String file) throws IOException {
    for (Folder copy : S3BackupVersions.of(this, versions(prefix + file))) {
      copy.destroy(file);
    }
  }

  @Override
  public List<Folder> begun(String file) throws IOException {
    Pattern inAnyFolder = Pattern.compile("[^/]+/" + Pattern.quote(file));
    return uploads(prefix).stream()
        .filter(upload -> inAnyFolder.matcher(nameOf(upload.key())).matches())
        .map(upload -> upload.key().substring(0, upload.key().length() - file.length()))
        .distinct()
        .<Folder>map(found -> new S3Folder(client, bucket, found))
        .toList();
  }

  /** Some servers tell of a file only if they are asked for just this one. */
  @Override
  public void abandon(String file) throws IOException {
    for (MultipartUpload upload : uploads(prefix + file)) {
      if (upload.key().equals(prefix + file)) {
        S3Upload.abort(object(file, null), upload.uploadId());
      }
    }
  }

  private List<MultipartUpload> uploads(String start) throws IOException {
    return S3Object.call(
        toString(),
        () ->
            client
                .listMultipartUploadsPaginator(list -> list.bucket(bucket).prefix(start))
                .uploads()
                .stream()
                .toList());
  }

  /** Takes the newest version away, and not what the bucket keeps of earlier backups. */
  @Override
  public void remove() throws IOException {
    for (String file : files()) {
      S3Object newest = object(file, null);
      String version = newest.head().versionId();
      try {
        object(file, version).delete();
      } catch (IOException e) {
        if (version == null) {
          throw e;
        }
        // A lock or a missing permission may forbid that, but not to hide the object.
        newest.delete();
      }
    }
  }

  private ListObjectsV2Request.Builder request() {
    return ListObjectsV2Request.builder().bucket(bucket).prefix(prefix);
  }

  /** What this folder calls an object. */
  String nameOf(String key) {
    return key.substring(prefix.length());
  }

  S3Object object(String file, @Nullable String version) {
    return new S3Object(client, bucket, prefix + file, version);
  }

  @Override
  public String toString() {
    return SCHEME + bucket + SEPARATOR + prefix.replaceFirst("/$", "");
  }
}
