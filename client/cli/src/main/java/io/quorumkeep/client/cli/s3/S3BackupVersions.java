// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.s3;

import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.Folder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/**
 * The object versions of one backup in a versioned bucket, deleted or not. Several may have had the
 * same name, one after the other: each begins with its {@link BackupFiles#KEYS}.
 *
 * @param entries by file; the newest version of each comes last
 */
record S3BackupVersions(S3Folder folder, Map<String, List<Entry>> entries) implements Folder {
  /** A version, or the mark that hides earlier ones: deleting it needs the same request. */
  private record Entry(String file, S3Object object, Instant time, boolean latest, boolean mark) {}

  /** All that have had the name of {@code folder}. */
  static List<Folder> of(S3Folder folder, Iterable<ListObjectVersionsResponse> pages) {
    List<Entry> entries = new ArrayList<>();
    for (ListObjectVersionsResponse page : pages) {
      for (ObjectVersion one : page.versions()) {
        String file = folder.nameOf(one.key());
        S3Object object = folder.object(file, one.versionId());
        entries.add(new Entry(file, object, one.lastModified(), one.isLatest(), false));
      }
      for (DeleteMarkerEntry one : page.deleteMarkers()) {
        String file = folder.nameOf(one.key());
        S3Object object = folder.object(file, one.versionId());
        entries.add(new Entry(file, object, one.lastModified(), one.isLatest(), true));
      }
    }
    // S3 names the newest first. Its times may have no more than seconds.
    Collections.reverse(entries);
    entries.sort(
        Comparator.comparing(Entry::time)
            .thenComparing(Entry::mark)
            .thenComparing(entry -> BackupFiles.IN_ORDER.indexOf(entry.file())));
    List<Folder> copies = new ArrayList<>();
    Map<String, List<Entry>> current = new HashMap<>();
    for (Entry entry : entries) {
      if (copies.isEmpty() || (entry.file().equals(BackupFiles.KEYS) && !entry.mark())) {
        current = new HashMap<>();
        copies.add(new S3BackupVersions(folder, current));
      }
      current.computeIfAbsent(entry.file(), file -> new ArrayList<>()).add(entry);
    }
    return copies;
  }

  @Override
  public boolean isPast() {
    return entries.values().stream()
        .map(all -> all.get(all.size() - 1))
        .anyMatch(newest -> newest.mark() || !newest.latest());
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
  public void remove() throws IOException {
    for (String file : entries.keySet()) {
      destroy(file);
    }
  }

  @Override
  public String toString() {
    return folder + (isPast() ? " (deleted, but kept by the bucket)" : "");
  }

  @Override
  public Set<String> files() {
    return entries.values().stream()
        .flatMap(List::stream)
        .filter(entry -> !entry.mark())
        .map(Entry::file)
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public InputStream read(String file) throws IOException {
    return new S3Download(newest(file));
  }

  @Override
  public long size(String file) throws IOException {
    return newest(file).head().contentLength();
  }

  private S3Object newest(String file) throws NoSuchFileException {
    return entries.getOrDefault(file, List.of()).stream()
        .filter(entry -> !entry.mark())
        .reduce((earlier, later) -> later)
        .orElseThrow(() -> new NoSuchFileException(folder + "/" + file))
        .object();
  }

  /** The versions first: without the mark, they would be seen again. */
  @Override
  public void destroy(String file) throws IOException {
    List<Entry> deleted = entries.getOrDefault(file, List.of());
    for (Entry entry : deleted) {
      entry.object().delete();
    }
    if (!deleted.isEmpty()) {
      requireGone(file, deleted);
    }
  }

  /** A server that lists versions without their IDs accepts the delete, and only hides them. */
  private void requireGone(String file, List<Entry> deleted) throws IOException {
    for (ListObjectVersionsResponse page : folder.versions(folder.prefix() + file)) {
      for (ObjectVersion left : page.versions()) {
        S3Object object = folder.object(folder.nameOf(left.key()), left.versionId());
        if (deleted.stream().map(Entry::object).anyMatch(object::equals)) {
          throw new IOException(
              "the bucket still has a version of "
                  + object
                  + " after deleting it; delete all of its versions with your provider's tools");
        }
      }
    }
  }
}
