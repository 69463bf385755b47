// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup.bucket;

import io.quorumkeep.backup.Folder;
import io.quorumkeep.backup.ObjectStore;
import io.quorumkeep.backup.bucket.Bucket.Kind;
import io.quorumkeep.backup.bucket.Bucket.Listing;
import io.quorumkeep.backup.bucket.Bucket.Version;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The objects of a bucket that share a key prefix. A slash in a key separates folders. */
public class BucketFolder implements ObjectStore {
  /** The end of a URL. Its one group is the path, without the slashes around it, or null. */
  public static final String PATH = "(?:/([^/].*?))?/*";

  private final Bucket objects;
  private final String prefix;

  /** {@code prefix} is empty, or ends with a slash. */
  public BucketFolder(Bucket objects, String prefix) {
    this.objects = objects;
    this.prefix = prefix;
  }

  /** The prefix of a path that {@link #PATH} has matched. */
  public static String prefixOf(@Nullable String path) {
    return path == null ? "" : path + "/";
  }

  public final String prefix() {
    return prefix;
  }

  final Bucket objects() {
    return objects;
  }

  /** What this folder calls an object. */
  public final String nameOf(String key) {
    return key.substring(prefix.length());
  }

  @Override
  public void create() throws IOException {
    Listing found = objects.list(prefix);
    if (!found.versions().isEmpty() || !found.folders().isEmpty()) {
      throw new FileAlreadyExistsException(toString());
    }
  }

  @Override
  public void write(String file, Content content) throws IOException {
    Upload upload = objects.upload(prefix + file);
    try {
      content.writeTo(upload);
      upload.complete();
    } catch (IOException | RuntimeException e) {
      try {
        upload.abort();
      } catch (IOException left) {
        e.addSuppressed(left);
      }
      throw e;
    }
  }

  @Override
  public boolean putIfAbsent(String file, byte[] content) throws IOException {
    return objects.putIfAbsent(prefix + file, content);
  }

  /** Reads by name, because reading a version takes another permission. */
  @Override
  public InputStream read(String file) throws IOException {
    Version found = objects.head(prefix + file);
    return new Download(
        objects, new Version(found.key(), null, found.size(), found.time(), true, found.kind()));
  }

  @Override
  public byte[] get(String file, int limit) throws IOException {
    return objects.get(prefix + file, limit);
  }

  @Override
  public byte[] slice(String file, long from, int length) throws IOException {
    return objects.read(
        new Version(prefix + file, null, from + length, Instant.EPOCH, true, Kind.CONTENT),
        from,
        from + length);
  }

  @Override
  public void deleteHidden() throws IOException {
    var unused = deleteVersions("", version -> true);
  }

  @Override
  public long size(String file) throws IOException {
    return objects.head(prefix + file).size();
  }

  @Override
  public Set<String> files() throws IOException {
    return objects.list(prefix).versions().stream()
        .map(found -> nameOf(found.key()))
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public ObjectStore child(String name) {
    return new BucketFolder(objects, prefix + name + "/");
  }

  @Override
  public ObjectStore createChild(String name) {
    return child(name);
  }

  @Override
  public List<String> children() throws IOException {
    return folderNames(objects.list(prefix));
  }

  @Override
  public List<String> retainedChildren() throws IOException {
    return folderNames(objects.listVersions(prefix));
  }

  private List<String> folderNames(Listing found) {
    return found.folders().stream()
        .map(folder -> folder.substring(prefix.length(), folder.length() - 1))
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public List<Folder> folders() throws IOException {
    return children().stream().<Folder>map(this::child).toList();
  }

  @Override
  public List<Folder> kept() throws IOException {
    List<Folder> kept = new ArrayList<>();
    for (String name : retainedChildren()) {
      BucketFolder child = new BucketFolder(objects, prefix + name + "/");
      kept.addAll(BackupVersions.of(child, objects.listVersions(child.prefix).versions()));
    }
    return kept;
  }

  @Override
  public void delete(String file) throws IOException {
    var unused = deleteVersions(file, version -> nameOf(version.key()).equals(file));
  }

  @Override
  public void destroy(String file) throws IOException {
    destroyVersions(file, version -> nameOf(version.key()).equals(file));
  }

  @Override
  public void destroyAll(String start) throws IOException {
    destroyVersions(start, version -> true);
  }

  /** The size of what is soft-deleted is not always known. */
  @Override
  public void destroyNonEmpty() throws IOException {
    destroyVersions("", version -> version.size() > 0 || version.kind() == Kind.SOFT_DELETED);
  }

  final void destroyVersions(String start, Predicate<Version> doomed) throws IOException {
    List<Version> softDeleted = deleteVersions(start, doomed);
    if (!softDeleted.isEmpty()) {
      objects.rememberSoftDeleted(prefix + start);
      throw softDeleted(softDeleted.get(0));
    }
  }

  final IOException softDeleted(Version version) {
    return new IOException(
        url(version) + " is soft-deleted, and can be restored until its retention period ends");
  }

  /** Lists again afterward, and returns what the bucket keeps as soft-deleted. */
  private List<Version> deleteVersions(String start, Predicate<Version> doomed) throws IOException {
    List<Version> found = versions(start, doomed);
    if (found.stream().allMatch(version -> version.kind() == Kind.SOFT_DELETED)) {
      return found;
    }
    // The content first: without its delete marker, it would be visible again.
    for (Kind kind : List.of(Kind.CONTENT, Kind.DELETE_MARKER)) {
      for (Version version : found) {
        if (version.kind() == kind) {
          objects.delete(version);
        }
      }
    }
    List<Version> left = versions(start, doomed);
    for (Version version : left) {
      // A server that lists versions without their IDs accepts the delete, and only hides them.
      if (version.kind() == Kind.CONTENT) {
        throw new IOException(
            "the bucket still has a version of "
                + url(version)
                + " after deleting it; delete all of its versions with your provider's tools");
      }
    }
    return left.stream().filter(version -> version.kind() == Kind.SOFT_DELETED).toList();
  }

  private List<Version> versions(String start, Predicate<Version> wanted) throws IOException {
    return objects.listVersions(prefix + start).versions().stream().filter(wanted).toList();
  }

  @Override
  public List<Folder> begun(String file) throws IOException {
    Pattern inAnyFolder = Pattern.compile("[^/]+/" + Pattern.quote(file));
    return objects.uploads(prefix).values().stream()
        .filter(key -> inAnyFolder.matcher(nameOf(key)).matches())
        .map(key -> key.substring(0, key.length() - file.length()))
        .distinct()
        .<Folder>map(found -> new BucketFolder(objects, found))
        .toList();
  }

  /** Some servers list an upload only if they are asked for just this one. */
  @Override
  public void abandon(String file) throws IOException {
    for (Map.Entry<String, String> upload : objects.uploads(prefix + file).entrySet()) {
      if (upload.getValue().equals(prefix + file)) {
        objects.abort(prefix + file, upload.getKey());
      }
    }
  }

  /**
   * Takes the newest version away, and not what the bucket keeps of earlier backups. It deletes in
   * alphabetical order, so that a {@link #BEGUN} marker does not outlive its {@link #ENDED}.
   */
  @Override
  public void remove() throws IOException {
    for (String file : new TreeSet<>(files())) {
      Version newest = objects.head(prefix + file);
      try {
        objects.delete(newest);
      } catch (IOException e) {
        if (newest.id() == null) {
          throw e;
        }
        // A lock or a missing permission may forbid that, but not to hide the object.
        objects.hide(newest.key());
      }
    }
  }

  private String url(Version version) {
    return objects + "/" + version.key();
  }

  @Override
  public final boolean equals(@Nullable Object other) {
    return other instanceof BucketFolder folder
        && objects.equals(folder.objects)
        && prefix.equals(folder.prefix);
  }

  @Override
  public final int hashCode() {
    return Objects.hash(objects, prefix);
  }

  @Override
  public final String toString() {
    return objects + "/" + prefix.replaceFirst("/$", "");
  }
}
