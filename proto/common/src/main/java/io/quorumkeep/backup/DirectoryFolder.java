// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import io.quorumkeep.common.Fsync;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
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
public record DirectoryFolder(Path path) implements Folder {
  private static final int ZEROS = 1 << 16;

  /** Only root can read it, and no backup is in it. */
  private static final String OF_THE_FILE_SYSTEM = "lost+found";

  @Override
  public void create() throws IOException {
    Path parent = Objects.requireNonNull(path.toAbsolutePath().getParent());
    Files.createDirectories(parent);
    Files.createDirectory(
        path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Fsync.force(parent);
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
    return children(Files::isRegularFile).stream()
        .map(child -> child.getFileName().toString())
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public List<Folder> folders() throws IOException {
    return children(child -> Files.isDirectory(child) && !child.endsWith(OF_THE_FILE_SYSTEM))
        .stream()
        .<Folder>map(DirectoryFolder::new)
        .toList();
  }

  private List<Path> children(Predicate<Path> wanted) throws IOException {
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
