// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import io.quorumkeep.common.Hashing;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * The folder of a backup: {@code keys} is sealed to the recovery recipients, {@code state} has the
 * encrypted parts, each after its length, and {@code manifest} describes the backup and has the
 * digest of both. The manifest is written last, so a backup without one is not complete.
 *
 * @param folder where the three files are
 */
public record BackupFiles(Folder folder) {
  /** The epoch secrets and the key of the parts, encrypted. Without it, the rest is useless. */
  public static final String KEYS = "keys";

  /** The parts. */
  public static final String STATE = "state";

  /** What is written last. */
  public static final String MANIFEST = "manifest";

  /** All of them, as they are written: the manifest comes last. */
  public static final List<String> IN_ORDER = List.of(KEYS, STATE, MANIFEST);

  /** The end of the name that a file has in a directory until it is whole. */
  static final String PART = ".part";

  private static final int MAX_SMALL_FILE_BYTES = 1 << 20;
  private static final int READ_BYTES = 1 << 16;
  private static final HexFormat HEX = HexFormat.of();

  /** Two digests, that of the manifest, and the nothing after the last line feed. */
  private static final int LINES_AFTER_DESCRIPTION = 4;

  /** Whether a folder with these files is what an interrupted backup leaves. */
  public static boolean areUnfinished(Set<String> files) {
    return !files.isEmpty()
        && !files.contains(MANIFEST)
        && files.stream().allMatch(file -> IN_ORDER.contains(file.replace(PART, "")));
  }

  /** The text of a manifest. A person can compare its digests with {@code sha256sum}. */
  public static String manifestOf(BackupDescription description, byte[] keys, byte[] state) {
    String text = description.text() + line(keys, KEYS) + line(state, STATE);
    return text + digestLine(text);
  }

  private static String digestLine(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return HEX.formatHex(Hashing.sha256(bytes)) + "\n";
  }

  /**
   * What the backup is of. This proves nothing of the other files.
   *
   * @throws BackupException if there is no manifest, or it was changed
   */
  public BackupDescription description() {
    String text = new String(small(MANIFEST), StandardCharsets.UTF_8);
    String[] lines = text.split("(?<=\n)", -1);
    int described = lines.length - LINES_AFTER_DESCRIPTION;
    if (described > 0) {
      String last = lines[lines.length - 2];
      String sealed = text.substring(0, text.length() - last.length());
      if (lines[lines.length - 1].isEmpty() && last.equals(digestLine(sealed))) {
        return BackupDescription.parse(String.join("", Arrays.copyOf(lines, described)));
      }
    }
    throw new BackupException("the manifest " + name(MANIFEST) + " was changed, or is incomplete");
  }

  /**
   * Compares all files with the manifest. This shows damage. Only the recovery key shows that
   * nobody made the files again.
   *
   * @param progress is told how many bytes were read
   * @throws BackupException naming the first file that is missing or was changed
   */
  public BackupDescription verify(LongConsumer progress) {
    BackupDescription description = description();
    String manifest = new String(small(MANIFEST), StandardCharsets.UTF_8);
    requireNamed(manifest, KEYS, digest(KEYS, read -> {}));
    requireNamed(manifest, STATE, digest(STATE, progress));
    return description;
  }

  /** Throws unless the manifest has this digest for the state. */
  void requireState(byte[] digest) {
    requireNamed(new String(small(MANIFEST), StandardCharsets.UTF_8), STATE, digest);
  }

  private void requireNamed(String manifest, String file, byte[] digest) {
    if (!manifest.contains("\n" + line(digest, file))) {
      throw new BackupException(
          "the file " + name(file) + " was changed, or belongs to another backup");
    }
  }

  private static String line(byte[] digest, String file) {
    return HEX.formatHex(digest) + "  " + file + "\n";
  }

  /** The sealed keys. */
  public byte[] sealedKeys() {
    return small(KEYS);
  }

  /** The state in plaintext. The caller closes it. */
  public InputStream open(BackupParts.Cipher cipher) {
    try {
      return new BackupParts(new BufferedInputStream(folder.read(STATE), READ_BYTES), cipher);
    } catch (IOException e) {
      throw unreadable(STATE, e);
    }
  }

  private byte[] small(String file) {
    try (InputStream in = folder.read(file)) {
      byte[] content = in.readNBytes(MAX_SMALL_FILE_BYTES + 1);
      if (content.length > MAX_SMALL_FILE_BYTES) {
        throw new BackupException("the file " + name(file) + " is too long");
      }
      return content;
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  private byte[] digest(String file, LongConsumer progress) {
    MessageDigest sha256 = Hashing.newSha256();
    byte[] buffer = new byte[READ_BYTES];
    long total = 0;
    try (InputStream in = new DigestInputStream(folder.read(file), sha256)) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        total += read;
        progress.accept(total);
      }
      return sha256.digest();
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  /** What people call a file. */
  private String name(String file) {
    return folder + "/" + file;
  }

  private BackupException unreadable(String file, IOException cause) {
    // The message of a file system error may be no more than a path.
    String reason = cause instanceof FileSystemException ? cause.toString() : cause.getMessage();
    return new BackupException(
        cause instanceof NoSuchFileException
            ? "the file " + name(file) + " is missing" + adviceIfParent(cause)
            : "the file " + name(file) + " cannot be read: " + reason,
        cause);
  }

  /** Some commands take the folder that holds all backups, so users pass it to the others too. */
  private String adviceIfParent(IOException missing) {
    try {
      if (Collections.disjoint(folder.files(), IN_ORDER)) {
        Folder last =
            folder.folders().stream().max(Comparator.comparing(Folder::toString)).orElse(null);
        if (last != null && last.files().contains(MANIFEST)) {
          return ". " + folder + " is not a backup itself; name one in it, such as " + last;
        }
        return ". " + folder + " holds neither a backup nor the log of an archive";
      }
    } catch (NoSuchFileException e) {
      return ". " + folder + " does not exist";
    } catch (IOException e) {
      missing.addSuppressed(e);
    }
    return "";
  }
}
