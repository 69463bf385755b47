// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.node.api.operations.OperationRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * A Java agent that makes a node announce a lower feature level than its build supports. A new
 * cluster starts at the highest level that all members share, so there would be none to raise
 * without this, or without building an older commit.
 */
public final class FeatureLevelAgent {
  /** In the node's working directory: by how many levels. Without it, the agent does nothing. */
  static final String FILE = "levels-behind";

  private FeatureLevelAgent() {}

  /** Runs in the node's process, before its main method. */
  public static void premain(String unused) throws IOException, ReflectiveOperationException {
    if (Files.exists(Path.of(FILE))) {
      OperationRegistry operations = OperationRegistry.all();
      int behind = Integer.parseInt(Files.readString(Path.of(FILE)));
      Field level = OperationRegistry.class.getDeclaredField("highestLevel");
      level.setAccessible(true);
      level.setInt(operations, operations.highestLevel() - behind);
    }
  }

  /** Writes the agent's jar into a directory, and returns the JVM flag that loads it. */
  static String install(Path directory) throws IOException {
    String name = FeatureLevelAgent.class.getName();
    String entry = name.replace('.', '/') + ".class";
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", name);
    Path file = directory.toAbsolutePath().resolve("agent.jar");
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest);
        InputStream code = FeatureLevelAgent.class.getResourceAsStream("/" + entry)) {
      jar.putNextEntry(new JarEntry(entry));
      Objects.requireNonNull(code).transferTo(jar);
    }
    return "-javaagent:" + file;
  }
}
