// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.common.Fsync;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Where a command writes its output: a new file, a device or pipe that is there already, or
 * standard output by the name {@code -}.
 *
 * <p>A new file gets its name when it is whole and on the disk. Until then it has another one
 * beside it, which no other command uses. So there is never half a file, a full disk leaves
 * nothing, and of two commands for one name the second is refused.
 */
public final class OutputTarget {
  public static final String NO_BYTES =
      "refusing to write binary data to a terminal; use --out FILE or a pipe";

  private static final Set<String> STANDARD =
      Set.of(InputFiles.STANDARD, "/dev/stdout", "/dev/fd/1", "/proc/self/fd/1");
  private static final int MOST_LINKS = 40;
  private static final int MOST_OF_NAME = 40;

  private final Terminal terminal;
  private final String name;
  private final String permissions;

  private OutputTarget(Terminal terminal, String name, String permissions) {
    this.terminal = terminal;
    this.name = name;
    this.permissions = permissions;
  }

  /** For what anybody may read, if the user's settings for new files say so. */
  public static OutputTarget at(Terminal terminal, String name) {
    return new OutputTarget(terminal, name, "rw-rw-rw-");
  }

  /** For what only its owner may read, from the moment it exists. */
  public static OutputTarget ofSecret(Terminal terminal, String name) {
    return new OutputTarget(terminal, name, "rw-------");
  }

  public boolean isStandard() {
    return STANDARD.contains(name);
  }

  /** Whether the name is that of a file which is yet to be made. */
  public static boolean isNew(String name) {
    return !STANDARD.contains(name) && !Files.exists(place(name));
  }

  /** Refuses to show a person bytes, or a secret. */
  public OutputTarget butNoTerminal(String refusal) {
    if (isStandard() && terminal.outIsTerminal()) {
      throw new UsageException(refusal);
    }
    return this;
  }

  /** Writes what something holds, and says what it was, or nothing. */
  @FunctionalInterface
  public interface Content {
    String writeTo(OutputStream out) throws IOException;
  }

  /**
   * Has the content written. If that fails, nothing is left. It begins only when there is a place,
   * because a release that cannot be kept would be audited for nothing.
   */
  public ExitCode take(Content content) throws IOException {
    String what;
    try {
      if (isStandard()) {
        try (OutputStream out = new StandardOutput()) {
          content.writeTo(out);
        }
        return ExitCode.OK;
      }
      Path place = place(name);
      what = Files.exists(place) ? writeInto(place, content) : make(place, content);
    } catch (ReaderGoneException e) {
      // As with "| head": who reads has enough.
      return ExitCode.INTERRUPTED;
    }
    terminal
        .err()
        .println(TextTable.printable("wrote " + (what.isEmpty() ? "" : what + " to ") + name));
    terminal.err().flush();
    return ExitCode.OK;
  }

  /**
   * Writes a text.
   *
   * @param what it is, for the message; may be empty
   */
  public ExitCode take(String what, String text) throws IOException {
    return take(out -> {
      out.write(text.getBytes(StandardCharsets.UTF_8));
      return what;
    });
  }

  /** Where a new file would be: a link may lead elsewhere. */
  public static Path place(String name) {
    Path place = Path.of(name);
    if (Files.isRegularFile(place) || Files.isDirectory(place)) {
      throw exists(name);
    }
    try {
      for (int links = 0; isLinkToNothing(place) && links < MOST_LINKS; links++) {
        place = place.resolveSibling(Files.readSymbolicLink(place));
      }
      return place;
    } catch (IOException e) {
      throw unwritable(name, e);
    }
  }

  /** Linux may refuse to say where the link of another user leads. That is not nothing. */
  private static boolean isLinkToNothing(Path place) {
    return Files.isSymbolicLink(place) && Files.notExists(place);
  }

  /** A device or a pipe. */
  private String writeInto(Path place, Content content) throws IOException {
    try (OutputStream out = new NamedOutputStream(new FileOutputStream(place.toFile()))) {
      return content.writeTo(out);
    }
  }

  private String make(Path place, Content content) throws IOException {
    Path part = newPart(place);
    part.toFile().deleteOnExit();
    try {
      String what;
      try (FileOutputStream file = new FileOutputStream(part.toFile());
          NamedOutputStream out = new NamedOutputStream(file)) {
        what = content.writeTo(out);
        out.flush();
        force(file);
      }
      publish(part, place);
      return what;
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private Path newPart(Path place) {
    String file = String.valueOf(place.getFileName());
    try {
      return Files.createTempFile(
          place.toAbsolutePath().getParent(),
          file.substring(0, Math.min(MOST_OF_NAME, file.length())) + ".",
          ".part",
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
    } catch (IOException e) {
      throw unwritable(name, e);
    }
  }

  private void force(FileOutputStream file) {
    try {
      file.getFD().sync();
    } catch (IOException e) {
      throw unwritable(name, e);
    }
  }

  /** Gives a whole file its name, unless another has it by now. */
  public static void publish(Path part, Path place) throws IOException {
    try {
      Files.createLink(place, part);
      Files.delete(part);
    } catch (FileAlreadyExistsException e) {
      throw exists(place.toString());
    } catch (FileSystemException | UnsupportedOperationException e) {
      // Not every file system has links.
      Files.move(part, place(place.toString()), StandardCopyOption.ATOMIC_MOVE);
    }
    Fsync.force(place.resolveSibling("."));
  }

  private static UsageException exists(String name) {
    return new UsageException("the file " + name + " already exists");
  }

  public static UsageException unwritable(String name, IOException e) {
    return new UsageException("the file " + name + " cannot be written: " + reason(e), e);
  }

  /** What the system says, without the name of the file. */
  public static String reason(IOException e) {
    if (e instanceof NoSuchFileException) {
      return "No such file or directory";
    }
    if (e instanceof AccessDeniedException) {
      return "Permission denied";
    }
    if (e instanceof FileSystemException system && system.getReason() != null) {
      return system.getReason();
    }
    String text = String.valueOf(e.getMessage());
    int bracket = text.lastIndexOf(" (");
    return bracket > 0 && text.endsWith(")")
        ? text.substring(bracket + 2, text.length() - 1)
        : text;
  }

  /** Whether somebody else reads standard output, and may stop. */
  public static boolean isPipe() {
    try {
      return !Files.readSymbolicLink(Path.of("/proc/self/fd/1")).isAbsolute();
    } catch (IOException | UnsupportedOperationException e) {
      return true;
    }
  }

  @Override
  public String toString() {
    return name;
  }

  /** The other end of a pipe was closed. */
  private static final class ReaderGoneException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Says of a failure which file it is about. */
  private final class NamedOutputStream extends FilterOutputStream {
    NamedOutputStream(OutputStream out) {
      super(out);
    }

    @Override
    public void write(int one) {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      try {
        out.write(bytes, from, length);
      } catch (IOException e) {
        if (String.valueOf(e.getMessage()).contains("Broken pipe")) {
          throw new ReaderGoneException();
        }
        throw unwritable(name, e);
      }
    }
  }

  /** Standard output keeps its failures to itself unless it is asked. */
  private final class StandardOutput extends OutputStream {
    @Override
    public void write(int one) {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      terminal.out().write(bytes, from, length);
      flush();
    }

    @Override
    public void flush() {
      if (terminal.out().checkError()) {
        if (isPipe()) {
          throw new ReaderGoneException();
        }
        throw new UsageException("standard output cannot be written; is the disk full?");
      }
    }
  }
}
