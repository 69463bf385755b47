// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup.gcs;

import com.google.api.client.http.ByteArrayContent;
import com.google.api.client.http.HttpResponseException;
import com.google.api.services.storage.Storage;
import com.google.api.services.storage.model.Objects;
import com.google.api.services.storage.model.StorageObject;
import io.quorumkeep.backup.bucket.Bucket;
import io.quorumkeep.backup.bucket.Bucket.Kind;
import io.quorumkeep.backup.bucket.Bucket.Listing;
import io.quorumkeep.backup.bucket.Bucket.Version;
import io.quorumkeep.backup.bucket.Upload;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A bucket of Google Cloud Storage, through its JSON API. The ID of a version is its generation.
 */
record GcsBucket(Storage storage, String name) implements Bucket {
  private static final long PAGE_SIZE = 1_000;
  private static final String RETAINED = ".retained-until-";
  private static final Pattern MARKER =
      Pattern.compile("(.*)" + Pattern.quote(RETAINED) + "([0-9]{1,15})-([0-9]+)");

  @Override
  public Listing list(String prefix) throws IOException {
    return list(request(prefix), found -> version(found).kind() == Kind.CONTENT);
  }

  @Override
  public Listing listVersions(String prefix) throws IOException {
    // In this order, an object that is deleted in between is in at least one of the two.
    Listing kept = list(request(prefix).setVersions(true), found -> true);
    Listing deleted = list(request(prefix).setSoftDeleted(true), GcsBucket::isSoftDeleted);
    kept.versions()
        .removeIf(one ->
            one.kind() == Kind.SOFT_DELETED
                && deleted.versions().stream()
                    .anyMatch(other ->
                        one.key().equals(other.key())
                            && java.util.Objects.equals(one.id(), other.id())));
    kept.versions().addAll(deleted.versions());
    kept.folders().addAll(deleted.folders());
    return kept;
  }

  /**
   * If soft delete is turned off, Google keeps the earlier deletions but refuses to list them. So
   * an empty marker stands for each until its {@code hardDeleteTime}.
   */
  @Override
  public void rememberSoftDeleted(String prefix) throws IOException {
    List<String> markers = new ArrayList<>();
    var unused =
        list(
            request(prefix).setSoftDeleted(true),
            found ->
                isSoftDeleted(found)
                    && found.getHardDeleteTime() != null
                    && markers.add(
                        found.getName()
                            + RETAINED
                            + found.getHardDeleteTime().getValue()
                            + "-"
                            + found.getGeneration()));
    for (String marker : markers) {
      var unusedIsNew = putIfAbsent(marker, new byte[0]);
    }
  }

  private static boolean isSoftDeleted(StorageObject found) {
    return found.getSoftDeleteTime() != null && !MARKER.matcher(found.getName()).matches();
  }

  private Storage.Objects.List request(String prefix) throws IOException {
    return storage
        .objects()
        .list(name)
        .setPrefix(prefix)
        .setDelimiter("/")
        .setMaxResults(PAGE_SIZE);
  }

  private Listing list(Storage.Objects.List request, Predicate<StorageObject> wanted)
      throws IOException {
    List<Version> versions = new ArrayList<>();
    List<String> folders = new ArrayList<>();
    do {
      Objects page = call(request.getPrefix(), () -> page(request));
      if (page.getItems() != null) {
        page.getItems().stream().filter(wanted).map(GcsBucket::version).forEach(versions::add);
      }
      if (page.getPrefixes() != null) {
        folders.addAll(page.getPrefixes());
      }
      request.setPageToken(page.getNextPageToken());
    } while (request.getPageToken() != null);
    return new Listing(versions, folders);
  }

  private static Objects page(Storage.Objects.List request) throws IOException {
    try {
      return request.execute();
    } catch (HttpResponseException e) {
      // This is how a bucket says that it has no soft delete policy.
      if (request.getSoftDeleted() != null
          && request.getPageToken() == null
          && e.getStatusCode() == HttpURLConnection.HTTP_BAD_REQUEST) {
        return new Objects();
      }
      throw e;
    }
  }

  private static Version version(StorageObject found) {
    Matcher marker = MARKER.matcher(found.getName());
    if (marker.matches() && Long.parseLong(marker.group(2)) > System.currentTimeMillis()) {
      return new Version(
          marker.group(1),
          marker.group(3),
          0,
          Instant.ofEpochMilli(found.getTimeCreated().getValue()),
          false,
          Kind.SOFT_DELETED);
    }
    boolean softDeleted = found.getSoftDeleteTime() != null;
    return new Version(
        found.getName(),
        found.getGeneration().toString(),
        found.getSize().longValueExact(),
        Instant.ofEpochMilli(found.getTimeCreated().getValue()),
        !softDeleted && found.getTimeDeleted() == null,
        softDeleted ? Kind.SOFT_DELETED : Kind.CONTENT);
  }

  @Override
  public Version head(String key) throws IOException {
    return version(call(key, () -> storage.objects().get(name, key).execute()));
  }

  @Override
  public byte[] read(Version version, long from, long to) throws IOException {
    Storage.Objects.Get request =
        storage.objects().get(name, version.key()).setGeneration(generation(version));
    request.getRequestHeaders().setRange("bytes=" + from + "-" + (to - 1));
    return call(version.key(), () -> download(request, Math.toIntExact(to - from)));
  }

  @Override
  public byte[] get(String key, int limit) throws IOException {
    return call(key, () -> download(storage.objects().get(name, key), limit));
  }

  private static byte[] download(Storage.Objects.Get request, int limit) throws IOException {
    request.getRequestHeaders().setAcceptEncoding("identity");
    var response = request.set("alt", "media").executeUnparsed();
    try (InputStream in = response.getContent()) {
      byte[] content = in == null ? new byte[0] : in.readNBytes(limit);
      Long length = response.getHeaders().getContentLength();
      if (length != null && content.length < Math.min(limit, length)) {
        throw new EOFException("the connection was lost");
      }
      return content;
    }
  }

  @Override
  public boolean putIfAbsent(String key, byte[] content) throws IOException {
    StorageObject object =
        new StorageObject()
            .setName(key)
            .setMd5Hash(Base64.getEncoder().encodeToString(Upload.newMd5().digest(content)));
    return call(
        key,
        () -> {
          Storage.Objects.Insert request =
              storage
                  .objects()
                  .insert(name, object, new ByteArrayContent(Upload.TYPE, content))
                  .setIfGenerationMatch(0L);
          request.setDisableGZipContent(true);
          request.getMediaHttpUploader().setDirectUploadEnabled(true);
          return succeeds(request::execute, HttpURLConnection.HTTP_PRECON_FAILED);
        });
  }

  @Override
  public Upload upload(String key) {
    return new GcsUpload(this, key);
  }

  @Override
  public void delete(Version version) throws IOException {
    delete(storage.objects().delete(name, version.key()).setGeneration(generation(version)));
  }

  @Override
  public void hide(String key) throws IOException {
    delete(storage.objects().delete(name, key));
  }

  private void delete(Storage.Objects.Delete request) throws IOException {
    call(request.getObject(), () -> succeeds(request::execute, HttpURLConnection.HTTP_NOT_FOUND));
  }

  private static boolean succeeds(GcsConnection.Request<?> request, int expectedRefusal)
      throws IOException {
    try {
      request.send();
      return true;
    } catch (HttpResponseException e) {
      if (e.getStatusCode() == expectedRefusal) {
        return false;
      }
      throw e;
    }
  }

  private static @Nullable Long generation(Version version) {
    return version.id() == null ? null : Long.valueOf(version.id());
  }

  <T> T call(String key, GcsConnection.Request<T> request) throws IOException {
    return GcsConnection.call(this + "/" + key, request);
  }

  @Override
  public String toString() {
    return GcsStoreProvider.SCHEME + name;
  }
}
