// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup.bucket;

import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.Folder;
import io.quorumkeep.backup.bucket.Bucket.Kind;
import io.quorumkeep.backup.bucket.Bucket.Version;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The object versions of one backup in a versioned bucket, deleted or not. Several may have had the
 * same name, one after the other: each begins with its {@link BackupFiles#KEYS}.
 *
 * @param versions by file; the newest version of each comes last
 */
record BackupVersions(BucketFolder folder, Map<String, List<Version>> versions) implements Folder {
  /** All that have had the name of {@code folder}. */
  static List<Folder> of(BucketFolder folder, List<Version> listed) {
    List<Version> inOrder = new ArrayList<>(listed);
    // The times may have no more than seconds.
    inOrder.sort(
        Comparator.comparing(Version::time)
            .thenComparing(version -> !hasContent(version))
            .thenComparingInt(
                version -> BackupFiles.IN_ORDER.indexOf(folder.nameOf(version.key()))));
    List<Folder> copies = new ArrayList<>();
    Map<String, List<Version>> current = new HashMap<>();
    for (Version version : inOrder) {
      String file = folder.nameOf(version.key());
      if (copies.isEmpty() || (file.equals(BackupFiles.KEYS) && hasContent(version))) {
        current = new HashMap<>();
        copies.add(new BackupVersions(folder, current));
      }
      current.computeIfAbsent(file, name -> new ArrayList<>()).add(version);
    }
    return copies;
  }

  private static boolean hasContent(Version version) {
    return version.kind() != Kind.DELETE_MARKER;
  }

  @Override
  public boolean isPast() {
    return versions.values().stream()
        .map(all -> all.get(all.size() - 1))
        .anyMatch(newest -> newest.kind() != Kind.CONTENT || !newest.latest());
  }

  @Override
  public void create() throws IOException {
    throw new FileAlreadyExistsException(toString());
  }

  @Override
  public void write(String file, Content content) throws IOException {
    throw new FileAlreadyExistsException(toString());
  }

  @Override
  public List<Folder> folders() {
    return List.of();
  }

  @Override
  public Set<String> files() {
    return versions.keySet().stream()
        .filter(file -> versionsOf(file).stream().anyMatch(BackupVersions::hasContent))
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public InputStream read(String file) throws IOException {
    Version newest = newest(file);
    if (newest.kind() == Kind.SOFT_DELETED) {
      throw folder.softDeleted(newest);
    }
    return new Download(folder.objects(), newest);
  }

  @Override
  public long size(String file) throws IOException {
    return newest(file).size();
  }

  private Version newest(String file) throws NoSuchFileException {
    return versionsOf(file).stream()
        .filter(BackupVersions::hasContent)
        .reduce((earlier, later) -> later)
        .orElseThrow(() -> new NoSuchFileException(folder + "/" + file));
  }

  private List<Version> versionsOf(String file) {
    return versions.getOrDefault(file, List.of());
  }

  @Override
  public void destroy(String file) throws IOException {
    folder.destroyVersions(
        file, listed -> versionsOf(file).stream().anyMatch(own -> isSame(own, listed)));
  }

  /** Whatever has happened to it since it was listed. */
  private static boolean isSame(Version one, Version other) {
    return one.key().equals(other.key()) && Objects.equals(one.id(), other.id());
  }

  @Override
  public void remove() throws IOException {
    for (String file : versions.keySet()) {
      destroy(file);
    }
  }

  @Override
  public String toString() {
    return folder + (isPast() ? " (deleted, but kept by the bucket)" : "");
  }
}
