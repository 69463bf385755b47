// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.node.audit.export.SinkException.Kind;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An append-only file that only this process writes.
 *
 * <p>What is written goes to the end that the file has at that moment. So a file that somebody
 * empties meanwhile has no hole of zeros at its beginning.
 *
 * @param content to read, to cut, and to hold the lock. To close any channel of a file gives up all
 *     locks that the process has on it, so this one is open as long as the other
 * @param end to write
 * @param identity tells this file from another that has its name later
 */
record AppendOnlyFile(Path path, FileChannel content, FileChannel end, Object identity)
    implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AppendOnlyFile.class);

  /**
   * Opens the file, which is created, readable by its owner only, if there is none.
   *
   * @throws SinkException if another writer has it
   */
  static AppendOnlyFile open(Path path) throws IOException {
    createIfMissing(path);
    Object identity = identityOf(path);
    FileChannel content = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    FileChannel end = null;
    try {
      end = FileChannel.open(path, StandardOpenOption.APPEND);
      lock(path, content);
      if (identity == null || !identity.equals(identityOf(path))) {
        throw new IOException("it was moved while being opened");
      }
      return new AppendOnlyFile(path, content, end, identity);
    } catch (IOException | SinkException e) {
      content.close();
      if (end != null) {
        end.close();
      }
      throw e;
    }
  }

  /** Whether the name still means this file, and not another or none. */
  boolean hasItsName() throws IOException {
    return identity.equals(identityOf(path));
  }

  /** Forces to disk that a file was made, renamed or removed in the directory of {@code path}. */
  static void forceDirectory(Path path) throws IOException {
    Fsync.force(path.resolveSibling("."));
  }

  @Override
  public void close() throws IOException {
    try (content) {
      end.close();
    }
  }

  private static void createIfMissing(Path path) throws IOException {
    try {
      Files.createFile(
          path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      forceDirectory(path);
    } catch (FileAlreadyExistsException e) {
      LOG.debug("{} already exists; appending", path, e);
    }
  }

  private static @Nullable Object identityOf(Path path) throws IOException {
    try {
      return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  private static void lock(Path path, FileChannel content) throws IOException {
    try {
      if (content.tryLock() != null) {
        return;
      }
    } catch (OverlappingFileLockException e) {
      throw new SinkException(Kind.FENCED, path + " is being written to by this process", e);
    }
    throw new SinkException(Kind.FENCED, path + " is being written to by another process", null);
  }
}
