// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * The classes that this build has compiled from its schemas. They are most of the code of a node,
 * and few change between releases, so an {@link OlderBuild} copies those whose generated source is
 * the same byte for byte.
 */
final class GeneratedClasses {
  static final String SOURCES = "/target/generated-sources/protobuf/";

  private static final List<String> MODULES = List.of("../proto/api", "../proto/internal");

  private GeneratedClasses() {}

  /** Copies the classes of a source file, and returns false if it has to be compiled instead. */
  static boolean copy(Path source, Path classes) throws IOException {
    int at = source.toString().indexOf(SOURCES);
    if (at < 0) {
      return false;
    }
    String name = source.toString().substring(at + SOURCES.length());
    String folder = name.substring(0, name.lastIndexOf('/'));
    String type = name.substring(folder.length() + 1, name.lastIndexOf('.'));
    for (String module : MODULES) {
      Path own = Path.of(module + SOURCES + name);
      if (Files.exists(own) && Files.mismatch(own, source) < 0) {
        Path from = Path.of(module, "target/classes", folder);
        Path to = Files.createDirectories(classes.resolve(folder));
        for (String file : Objects.requireNonNull(from.toFile().list())) {
          if (file.startsWith(type) && ".$".indexOf(file.charAt(type.length())) >= 0) {
            Files.copy(from.resolve(file), to.resolve(file));
          }
        }
        return true;
      }
    }
    return false;
  }
}
