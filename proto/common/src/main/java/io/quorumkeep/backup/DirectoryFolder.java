// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import io.quorumkeep.common.Fsync;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A directory that only its owner can read. */
public record DirectoryFolder(Path path) implements ObjectStore {
  private static final int ZEROS = 1 << 16;

  /** Only root can read it, and no backup is in it. */
  private static final String OF_THE_FILE_SYSTEM = "lost+found";

  @Override
  public void create() throws IOException {
    Path parent = Objects.requireNonNull(path.toAbsolutePath().getParent());
    Files.createDirectories(parent);
    createPrivate(path);
    Fsync.force(parent);
  }

  private static void createPrivate(Path directory) throws IOException {
    Files.createDirectory(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  @Override
  public ObjectStore child(String name) {
    return new DirectoryFolder(path.resolve(name));
  }

  @Override
  public ObjectStore createChild(String name) throws IOException {
    try {
      createPrivate(path.resolve(name));
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(path.resolve(name))) {
        throw e;
      }
    }
    sync();
    return child(name);
  }

  /** Uses a hard link, which fails if its name is taken. A rename would replace the file. */
  @Override
  public boolean putIfAbsent(String file, byte[] content) throws IOException {
    return put(file, content, () -> {});
  }

  /**
   * The temporary file announces the write. Once {@link #remove} has deleted it, it can be neither
   * opened nor linked, so a directory needs no fence.
   */
  @Override
  public void putSecret(String file, byte[] content, Precondition precondition) throws IOException {
    put(file, content, precondition);
  }

  @Override
  public boolean fence() {
    return false;
  }

  private boolean put(String file, byte[] content, Precondition precondition) throws IOException {
    Path part = Files.createTempFile(path, file + ".", BackupFiles.PART);
    boolean created = true;
    try {
      precondition.check();
      Files.write(part, content, StandardOpenOption.WRITE);
      Fsync.force(part);
      Files.createLink(path.resolve(file), part);
    } catch (FileAlreadyExistsException e) {
      created = false;
    } finally {
      Files.deleteIfExists(part);
    }
    sync();
    return created;
  }

  @Override
  public void sync() throws IOException {
    Fsync.force(path);
  }

  /** Under another name until it is whole, because a power cut may leave an empty file. */
  @Override
  public void write(String file, Content content) throws IOException {
    Path part = Files.createFile(path.resolve(file + BackupFiles.PART));
    try (FileOutputStream out = new FileOutputStream(part.toFile())) {
      content.writeTo(out);
      out.getChannel().force(true);
    } catch (IOException | RuntimeException e) {
      Files.delete(part);
      throw e;
    }
    Files.move(part, path.resolve(file), StandardCopyOption.ATOMIC_MOVE);
    Fsync.force(path);
  }

  @Override
  public InputStream read(String file) throws IOException {
    return Files.newInputStream(path.resolve(file));
  }

  @Override
  public long size(String file) throws IOException {
    return Files.size(path.resolve(file));
  }

  @Override
  public Set<String> files() throws IOException {
    return entries(Files::isRegularFile).stream()
        .map(child -> child.getFileName().toString())
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public List<Folder> folders() throws IOException {
    return children().stream().<Folder>map(this::child).toList();
  }

  @Override
  public List<String> children() throws IOException {
    return entries(child -> Files.isDirectory(child) && !child.endsWith(OF_THE_FILE_SYSTEM))
        .stream()
        .map(child -> child.getFileName().toString())
        .toList();
  }

  private List<Path> entries(Predicate<Path> wanted) throws IOException {
    try (Stream<Path> children = Files.list(path)) {
      return children.filter(wanted).sorted().toList();
    }
  }

  /** Overwrites the file first. */
  @Override
  public void destroy(String file) throws IOException {
    Path target = path.resolve(file);
    try (FileChannel channel = FileChannel.open(target, StandardOpenOption.WRITE)) {
      for (long left = channel.size(); left > 0; ) {
        left -= channel.write(ByteBuffer.allocate((int) Math.min(left, ZEROS)));
      }
      channel.force(true);
    }
    Files.delete(target);
  }

  @Override
  public void remove() throws IOException {
    if (Files.exists(path)) {
      for (String file : files()) {
        Files.delete(path.resolve(file));
      }
      Files.delete(path);
    }
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
