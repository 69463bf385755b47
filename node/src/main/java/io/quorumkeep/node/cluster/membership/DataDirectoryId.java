// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.raft.StartRefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a data directory is known by, so that the cluster notices when a node comes back with
 * another one, or with that of a member that has left. Drawn when the directory is new. If the file
 * is lost, empty or garbled, a new name is drawn, which does no harm.
 */
public final class DataDirectoryId {
  private static final String FILE = "disk-name";
  private static final String LEFT = "left the cluster";
  private static final int RANDOM_BYTES = 16;
  private static final Pattern NAME = Pattern.compile("[0-9a-f]{32}");

  private final Path directory;
  private final Path file;
  private final String text;

  private DataDirectoryId(Path directory, Path file, String text) {
    this.directory = directory;
    this.file = file;
    this.text = text;
  }

  /**
   * Reads the name of a data directory, or draws it.
   *
   * @throws StartRefusedException if it is that of a member that has left
   */
  public static DataDirectoryId of(Path directory, EntropySource entropy) {
    Path file = directory.resolve(FILE);
    try {
      String text = storedIn(directory);
      if (hasLeft(text)) {
        throw left(directory);
      }
      if (!NAME.matcher(text).matches()) {
        text = HexFormat.of().formatHex(entropy.bytes(RANDOM_BYTES));
        Fsync.replace(file, text.getBytes(ISO_8859_1));
      }
      return new DataDirectoryId(directory, file, text);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read or write " + file, e);
    }
  }

  /** Why no node can ever start on this directory; empty if one can. */
  public static Optional<String> whyRetired(Path directory) {
    Path file = directory.resolve(FILE);
    try {
      return Files.isReadable(file) && hasLeft(storedIn(directory))
          ? Optional.of(String.valueOf(left(directory).getMessage()))
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  /** The name as it is stored in a directory; empty if there is none. Nothing is written. */
  public static String storedIn(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    return Files.notExists(file) ? "" : Files.readString(file, ISO_8859_1).strip();
  }

  /** Either end is enough, so that a flipped bit does not bring a removed member back. */
  private static boolean hasLeft(String text) {
    return text.startsWith("left") || text.endsWith("cluster");
  }

  /**
   * Remembers that the node has left the cluster, so that it does not start again.
   *
   * @return why it must stop, also if that cannot be remembered
   */
  public StartRefusedException retire() {
    try {
      Fsync.replace(file, LEFT.getBytes(ISO_8859_1));
      return left(directory);
    } catch (IOException e) {
      return new StartRefusedException(
          "cannot write " + file + " (" + e + "), but " + left(directory).getMessage(), e);
    }
  }

  private static StartRefusedException left(Path directory) {
    return new StartRefusedException(
        "this node has left the cluster, and its data must not be reused. To add it as a new"
            + " node, empty "
            + directory
            + " and run: quorumkeep cluster member add NAME");
  }

  @Override
  public String toString() {
    return text;
  }
}
