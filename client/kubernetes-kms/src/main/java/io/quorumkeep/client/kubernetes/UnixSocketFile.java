// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The file of a local socket that only its owner can use.
 *
 * <p>The server listens in a private directory first, and the file is moved to its place from
 * there. So nobody can connect before the rights are set, or before the server is ready.
 */
final class UnixSocketFile implements AutoCloseable {
  /** Linux has 107, and Java takes one less. */
  private static final int MAX_PATH_BYTES = 106;

  private static final int TYPE_BITS = 0xf000;
  private static final int TYPE_SOCKET = 0xc000;
  private static final FileAttribute<?> PRIVATE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private final Path place;
  private final Path hideout;

  /** What the file system knows our socket by, once it is at its place. */
  private @Nullable Object published;

  /** Makes the directories. Throws if the place is taken. */
  UnixSocketFile(Path file) throws IOException {
    place = file.toAbsolutePath();
    hideout = place.resolveSibling("." + UUID.randomUUID().toString().substring(0, 8));
    if (Math.max(bytes(place), bytes(hidden())) > MAX_PATH_BYTES) {
      throw new IOException(place + " is too long for a socket; choose a shorter path");
    }
    requireFree();
    Path directory = place.getParent();
    if (directory != null && !Files.isDirectory(directory)) {
      Files.createDirectories(directory, PRIVATE);
    }
    Files.createDirectory(hideout, PRIVATE);
  }

  private static int bytes(Path path) {
    return path.toString().getBytes(UTF_8).length;
  }

  /** Where the server must listen. */
  Path hidden() {
    return hideout.resolve("s");
  }

  /** Moves the socket to its place. One that a dead process left there is replaced. */
  void publish() throws IOException {
    Files.setPosixFilePermissions(hidden(), PosixFilePermissions.fromString("rw-------"));
    Object own = identity(hidden());
    requireFree();
    Files.move(hidden(), place, StandardCopyOption.ATOMIC_MOVE);
    published = own;
    Files.delete(hideout);
  }

  private void requireFree() throws IOException {
    if (!Files.exists(place, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    int mode = (Integer) Files.getAttribute(place, "unix:mode", LinkOption.NOFOLLOW_LINKS);
    if ((mode & TYPE_BITS) != TYPE_SOCKET) {
      throw new IOException(place + " exists and is not a socket; choose another path");
    }
    if (isServed()) {
      throw new IOException("another process is listening on " + place + "; stop it first");
    }
  }

  private boolean isServed() throws IOException {
    try (SocketChannel attempt = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      attempt.configureBlocking(false);
      attempt.connect(UnixDomainSocketAddress.of(place));
      return true;
    } catch (ConnectException refused) {
      return false;
    } catch (IOException e) {
      throw new IOException("cannot tell whether " + place + " is in use: " + e.getMessage(), e);
    }
  }

  private static Object identity(Path file) throws IOException {
    return Files.getAttribute(file, "fileKey", LinkOption.NOFOLLOW_LINKS);
  }

  /** Removes the socket, unless that of another process has taken its place. */
  @Override
  public void close() throws IOException {
    Files.deleteIfExists(hidden());
    Files.deleteIfExists(hideout);
    if (Files.exists(place, LinkOption.NOFOLLOW_LINKS) && identity(place).equals(published)) {
      Files.delete(place);
    }
  }
}
