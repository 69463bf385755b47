// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.runtime.config.HomePathExpander;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** How the commands of a node take the names of files. */
final class FileOption implements ITypeConverter<Path> {
  private static final String STANDARD = "-";

  @Override
  public Path convert(String text) {
    try {
      return HomePathExpander.of(text, System.getenv());
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }

  /** Whether standard input or output is meant. */
  static boolean isStandard(Path file) {
    return file.toString().equals(STANDARD);
  }

  /** Reads at most {@code most} bytes of a file, or of standard input. */
  static byte[] read(Path file, int most) throws IOException {
    if (isStandard(file)) {
      return System.in.readNBytes(most);
    }
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(most);
    }
  }

  /** Why a file could not be used. Java only names the file. */
  static String reason(IOException e) {
    if (e instanceof FileAlreadyExistsException exists) {
      return exists.getFile() + " already exists and will not be overwritten";
    }
    if (e instanceof NoSuchFileException missing) {
      return "cannot find " + missing.getFile() + " or its directory";
    }
    if (e instanceof AccessDeniedException denied) {
      return "permission denied for " + denied.getFile();
    }
    return String.valueOf(e.getMessage());
  }
}
