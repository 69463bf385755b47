// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.UsageException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * What a command reads: files, and standard input by the name {@code -}. The names that Linux has
 * for standard input mean the same, because they cannot be opened if it is a socket, as a child of
 * Node.js has it.
 */
public final class InputFiles {
  public static final String STANDARD = "-";

  /** More than any node takes in a request. */
  private static final int MOST_BYTES = 64 << 20;

  private static final Set<String> NAMES =
      Set.of(STANDARD, "/dev/stdin", "/dev/fd/0", "/proc/self/fd/0");

  private final Terminal terminal;
  private boolean taken;

  public InputFiles(Terminal terminal) {
    this.terminal = terminal;
  }

  public static boolean isStandard(String name) {
    return NAMES.contains(name);
  }

  /** Opens what a name stands for. The caller closes it. */
  public InputStream open(String name) {
    if (isStandard(name)) {
      if (taken) {
        throw new UsageException("standard input can be read only once; name a file instead");
      }
      taken = true;
      if (terminal.inIsTerminal()) {
        terminal.err().println("reading from the terminal; finish with Ctrl+D on an empty line");
        terminal.err().flush();
      }
      return terminal.in();
    }
    Path file = Path.of(name);
    if (Files.isDirectory(file)) {
      throw new UsageException(
          "the file " + name + " cannot be read: it is a directory; pack it with 'tar' first");
    }
    try {
      // The older kind of streams takes a third of the CPU time that those of Files take.
      return new FileInputStream(file.toFile());
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  /** How long it is, in bytes; 0 if nobody knows. */
  public static long size(String name) {
    return isStandard(name) ? 0 : Path.of(name).toFile().length();
  }

  /** All bytes, for a request. */
  public byte[] read(String name) {
    return read(name, MOST_BYTES, "a request; 'quorumkeep file' takes files of any size");
  }

  /**
   * All bytes, if they are not too many.
   *
   * @param what they are, for the message
   */
  public byte[] read(String name, int most, String what) {
    try (InputStream in = open(name)) {
      byte[] content = in.readNBytes(most + 1);
      if (content.length > most) {
        throw new UsageException("the file " + name + " is too long for " + what);
      }
      return content;
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  /**
   * Fills in a field of bytes, if a file is what the flag names, or what {@code @FILE} stands for.
   * What a machine made may have become text on its way.
   *
   * @return false if the flag is about something else
   */
  public boolean fill(Message.Builder request, Flag flag, List<String> given) {
    List<String> texts = flag.or(given);
    String path = flag.path();
    if (path == null || texts.isEmpty()) {
      return false;
    }
    FieldDescriptor field = request.getDescriptorForType().findFieldByName(path);
    if (field == null || field.getJavaType() != FieldDescriptor.JavaType.BYTE_STRING) {
      return false;
    }
    boolean isFile = flag.label().equals("FILE");
    if (!isFile && !texts.get(0).startsWith("@")) {
      return false;
    }
    byte[] content = read(isFile ? texts.get(0) : texts.get(0).substring(1));
    byte[] meant =
        switch (field.getName()) {
          case "signature" -> BinaryInputDecoder.ofSignature(content);
          case "ciphertext", "recipient_public_key" -> BinaryInputDecoder.of(content);
          default -> content;
        };
    request.setField(field, UnsafeByteOperations.unsafeWrap(meant));
    return true;
  }

  private static UsageException unreadable(String name, IOException e) {
    return new UsageException("the file " + name + " cannot be read: " + OutputTarget.reason(e), e);
  }
}
