// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.snapshot;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.snapshot.SnapshotManifest.FileDigest;
import io.quorumkeep.raft.storage.DurableDirectories;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One snapshot on disk: {@code state/…}, {@code configuration} and {@code manifest}.
 *
 * @param path the directory; its name says nothing
 */
public record SnapshotDirectory(Path path) {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotDirectory.class);
  private static final String MANIFEST = "manifest";
  private static final String STATE = "state";
  private static final String CONFIGURATION = "configuration";

  /** What a receiver of snapshots leaves beside each file that it received. */
  private static final String SIDE_FILE_SUFFIX = ".md5";

  private static final int MAX_MANIFEST_BYTES = 64 << 20;
  private static final int READ_BYTES = 1 << 20;

  /** Where the checkpoint is, or is to be written. */
  public Path state() {
    return path.resolve(STATE);
  }

  /**
   * Writes the manifest of what is on disk in {@link #state()}, and forces it.
   *
   * <p>Most files are those of the snapshot before, by hard links, and are not read again. Their
   * digests are taken from its manifest. So damage that came since is not sealed as if it were
   * sound: whoever verifies this snapshot finds it.
   *
   * @param before an older snapshot, if there is one
   * @param pace is run after each piece that is read; what it throws ends the work
   */
  public SnapshotManifest seal(
      UUID clusterId, LogPosition position, @Nullable SnapshotDirectory before, Runnable pace) {
    try {
      Map<String, FileDigest> known = before == null ? Map.of() : before.digests();
      List<Path> files = files();
      files.sort(Comparator.comparing(this::nameOf));
      List<FileDigest> digests = new ArrayList<>(files.size());
      for (Path file : files) {
        FileDigest digest = known.get(nameOf(file));
        boolean isKnown =
            before != null && digest != null && isSame(file, before.path.resolve(digest.name()));
        digests.add(isKnown ? digest : digest(file, pace));
      }
      SnapshotManifest manifest = new SnapshotManifest(clusterId, position, position, digests);
      Path written = path.resolve(MANIFEST);
      Files.write(written, manifest.toBytes(), StandardOpenOption.CREATE_NEW);
      force(written);
      DurableDirectories.forceAll(path);
      return manifest;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot seal the snapshot " + path, e);
    }
  }

  /**
   * Adds the cluster's members to a sealed snapshot that is not in use yet. Returns the new
   * manifest.
   */
  public SnapshotManifest addConfiguration(byte[] configuration) throws IOException {
    SnapshotManifest before = manifest();
    Path file = path.resolve(CONFIGURATION);
    Fsync.replace(file, configuration);
    List<FileDigest> files = new ArrayList<>(before.files());
    files.add(digest(file, () -> {}));
    files.sort(Comparator.comparing(FileDigest::name));
    SnapshotManifest after =
        new SnapshotManifest(before.clusterId(), before.position(), before.applied(), files);
    Fsync.replace(path.resolve(MANIFEST), after.toBytes());
    return after;
  }

  /**
   * What {@link #addConfiguration} has added; null if it was not called, or the file is damaged.
   */
  public byte @Nullable [] configuration() throws IOException {
    FileDigest file =
        manifest().files().stream()
            .filter(each -> each.name().equals(CONFIGURATION))
            .findAny()
            .orElse(null);
    return file != null && isSound(file, () -> {})
        ? Files.readAllBytes(path.resolve(CONFIGURATION))
        : null;
  }

  /** What the manifest says of each file; nothing if it cannot be read. */
  private Map<String, FileDigest> digests() {
    try {
      return manifest().files().stream().collect(Collectors.toMap(FileDigest::name, file -> file));
    } catch (SnapshotDamagedException e) {
      LOG.warn("reading all files of the next snapshot, because one cannot be compared", e);
      return Map.of();
    }
  }

  /** Whether both names are of one file. The older name may be removed at any time. */
  private static boolean isSame(Path file, Path older) throws IOException {
    try {
      return Files.isSameFile(file, older);
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /**
   * Reads the manifest, which proves nothing of the other files.
   *
   * @throws SnapshotDamagedException if it is missing or damaged
   */
  public SnapshotManifest manifest() {
    Path file = path.resolve(MANIFEST);
    try {
      if (Files.size(file) > MAX_MANIFEST_BYTES) {
        throw new SnapshotDamagedException(file, "is too large");
      }
      return SnapshotManifest.parse(Files.readAllBytes(file), file);
    } catch (NoSuchFileException e) {
      throw new SnapshotDamagedException(file, "is missing");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  /**
   * Reads every file and compares it with the manifest. Removes the side files of a transfer first.
   *
   * @throws SnapshotDamagedException naming the first file that is missing, different or not in the
   *     manifest
   */
  public SnapshotManifest verify() {
    return verify(Set.of(), () -> {});
  }

  /**
   * The same, without reading again what was just read.
   *
   * @param read what was found in files of this snapshot, by this process and a moment ago
   * @param pace is run after each piece that is read; what it throws ends the work
   */
  public SnapshotManifest verify(Set<FileDigest> read, Runnable pace) {
    SnapshotManifest manifest = manifest();
    Set<String> expected =
        manifest.files().stream().map(FileDigest::name).collect(Collectors.toSet());
    try {
      Set<String> found = new HashSet<>();
      for (Path file : files()) {
        String name = nameOf(file);
        if (expected.contains(name)) {
          found.add(name);
        } else if (name.endsWith(SIDE_FILE_SUFFIX)) {
          Files.delete(file);
        } else if (!name.equals(MANIFEST)) {
          throw new SnapshotDamagedException(file, "is not in the manifest");
        }
      }
      for (FileDigest file : manifest.files()) {
        Path onDisk = path.resolve(file.name());
        if (!found.contains(file.name())) {
          throw new SnapshotDamagedException(onDisk, "is missing");
        }
        if (!read.contains(file) && !digest(onDisk, pace).equals(file)) {
          throw new SnapshotDamagedException(onDisk, "does not match its SHA-256");
        }
      }
      return manifest;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot verify the snapshot " + path, e);
    }
  }

  /**
   * Whether a file holds what the manifest says. A missing one does not.
   *
   * @param pace is run after each piece that is read; what it throws ends the work
   */
  public boolean isSound(FileDigest file, Runnable pace) {
    Path onDisk = path.resolve(file.name());
    try {
      return digest(onDisk, pace).equals(file);
    } catch (UncheckedIOException e) {
      if (e.getCause() instanceof NoSuchFileException) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Reads the files of a transfer that are whole, and forces them to disk.
   *
   * @param read by name, what was found in files before; grows
   * @param pace is run after each piece that is read; what it throws ends the work
   */
  public void readArrived(Map<String, FileDigest> read, Runnable pace) throws IOException {
    for (Path side : files()) {
      String name = nameOf(side);
      if (name.endsWith(SIDE_FILE_SUFFIX)) {
        String whole = name.substring(0, name.length() - SIDE_FILE_SUFFIX.length());
        if (!read.containsKey(whole)) {
          force(path.resolve(whole));
          read.put(whole, digest(path.resolve(whole), pace));
        }
      }
    }
  }

  /** When something in it was last written, by the clock of the file system; 0 if it is gone. */
  public long lastChange() throws IOException {
    if (!Files.exists(path)) {
      return 0;
    }
    long last = 0;
    try (Stream<Path> tree = Files.walk(path)) {
      for (Path each : (Iterable<Path>) tree::iterator) {
        last = Math.max(last, Files.getLastModifiedTime(each).to(TimeUnit.NANOSECONDS));
      }
    }
    return last;
  }

  /** All files, the manifest among them. */
  public List<Path> files() throws IOException {
    try (Stream<Path> tree = Files.walk(path)) {
      return tree.filter(Files::isRegularFile).collect(Collectors.toList());
    }
  }

  /** Forces every file and directory to disk. */
  public void force() throws IOException {
    List<Path> tree;
    try (Stream<Path> walk = Files.walk(path)) {
      tree = walk.toList();
    }
    for (Path each : tree) {
      if (Files.isDirectory(each)) {
        DurableDirectories.force(each);
      } else {
        force(each);
      }
    }
  }

  private static void force(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /** Removes it with all its files; does nothing if it is not there. */
  public void delete() throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    List<Path> tree;
    try (Stream<Path> walk = Files.walk(path)) {
      tree = walk.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path each : tree) {
      Files.deleteIfExists(each);
    }
  }

  private String nameOf(Path file) {
    return path.relativize(file).toString();
  }

  private FileDigest digest(Path file, Runnable pace) {
    MessageDigest sha256 = Hashing.newSha256();
    byte[] buffer = new byte[READ_BYTES];
    long size = 0;
    try (InputStream in = Files.newInputStream(file)) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        sha256.update(buffer, 0, read);
        size += read;
        pace.run();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
    return new FileDigest(nameOf(file), size, HexFormat.of().formatHex(sha256.digest()));
  }
}
