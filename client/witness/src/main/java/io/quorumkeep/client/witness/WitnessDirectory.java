// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.SuccessorNotice;
import io.quorumkeep.common.Fsync;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The directory of a witness: up to three files for each cluster. One process at a time can open
 * it.
 */
final class WitnessDirectory implements CheckpointStore, Closeable {
  private static final String SUFFIX = ".checkpoint";
  private static final String NAME_SUFFIX = ".name";
  private static final String SUCCESSOR_SUFFIX = ".successor";
  private static final int HASH_DIGITS = 64;

  private final Path path;
  private final FileChannel lock;

  /** Makes the directory if there is none, and locks it. */
  WitnessDirectory(Path directory) throws IOException {
    this.path = directory.toAbsolutePath();
    create(path);
    this.lock = FileChannel.open(path.resolve("lock"), CREATE, WRITE);
    if (!isLockedNow()) {
      lock.close();
      throw new IOException(
          "another witness is using " + path + "; stop it, or choose another directory");
    }
  }

  private boolean isLockedNow() throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException byThisProcess) {
      return false;
    }
  }

  private static void create(Path directory) throws IOException {
    Path parent = directory.getParent();
    if (parent != null && !Files.isDirectory(directory)) {
      create(parent);
      Files.createDirectories(directory);
      Fsync.force(parent);
    }
  }

  @Override
  public List<CosignedCheckpoint> recall() throws IOException {
    List<CosignedCheckpoint> all = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path, "*" + SUFFIX)) {
      for (Path file : files) {
        try (InputStream in = Files.newInputStream(file)) {
          String text = new String(in.readNBytes(SignedNote.MAX_LENGTH), UTF_8);
          all.add(CosignedCheckpoint.read(file.toString(), text));
        }
      }
    }
    return all;
  }

  @Override
  public void keep(CosignedCheckpoint checkpoint) throws IOException {
    write(checkpoint.originHash() + SUFFIX, checkpoint.note().toString().getBytes(UTF_8));
  }

  /** The hash of the name of the cluster of a checkpoint; empty if it has told none. */
  String nameOf(CosignedCheckpoint checkpoint) throws IOException {
    Path file = path.resolve(checkpoint.originHash() + NAME_SUFFIX);
    if (Files.notExists(file)) {
      return "";
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(HASH_DIGITS), UTF_8);
    }
  }

  void keepName(CosignedCheckpoint checkpoint, String nameHash) throws IOException {
    write(checkpoint.originHash() + NAME_SUFFIX, nameHash.getBytes(UTF_8));
  }

  /** The successor notices, by the origin of the cluster that was replaced. */
  Map<String, SignedNote> successors() throws IOException {
    Map<String, SignedNote> all = new HashMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path, "*" + SUCCESSOR_SUFFIX)) {
      for (Path file : files) {
        try (InputStream in = Files.newInputStream(file)) {
          SignedNote note =
              SignedNote.parse(new String(in.readNBytes(SignedNote.MAX_LENGTH), UTF_8));
          all.put(SuccessorNotice.parse(note.text()).origin(), note);
        } catch (IllegalArgumentException e) {
          throw new IOException(file + " is damaged: " + e.getMessage(), e);
        }
      }
    }
    return all;
  }

  void keepSuccessor(String origin, SignedNote notice) throws IOException {
    write(CosignedCheckpoint.hashOf(origin) + SUCCESSOR_SUFFIX, notice.toString().getBytes(UTF_8));
  }

  /** After a crash the file is the old one or the new one. Only its owner may read it. */
  void write(String name, byte[] content) throws IOException {
    Path part = path.resolve(name + ".part");
    Files.deleteIfExists(part);
    try (FileChannel file =
        FileChannel.open(
            part,
            Set.of(CREATE_NEW, WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      Channels.newOutputStream(file).write(content);
      file.force(true);
    }
    Files.move(part, path.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    Fsync.force(path);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }

  @Override
  public String toString() {
    return "the directory " + path;
  }
}
