// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.test;

import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Loads the node from the jars inside this library. It sees nothing of the application's class
 * path, so neither gets the other's gRPC, protobuf, Netty, RocksDB or logging.
 *
 * <p>It reads classes itself, because {@link URLClassLoader} takes about a second longer for the
 * thousands that a start needs. For each one it asks the parent and most jars in vain, and it
 * verifies the signatures of Bouncy Castle's jars.
 */
final class NodeClassLoader extends URLClassLoader {
  private static final String RESOURCES = "/META-INF/quorumkeep-node/";

  private static final int COPY_BUFFER_BYTES = 64 << 10;

  private static @Nullable NodeClassLoader instance;

  static {
    registerAsParallelCapable();
  }

  private final List<Jar> jars = new ArrayList<>();
  private final Map<String, Jar> lastJarOfPackage = new ConcurrentHashMap<>();

  private record Jar(JarFile file, CodeSource source) {}

  private NodeClassLoader() throws IOException {
    super("quorumkeep-node", new URL[0], ClassLoader.getPlatformClassLoader());
    Path directory = Files.createTempDirectory("quorumkeep-test-jars");
    directory.toFile().deleteOnExit();
    unpack("simplelogger.properties", directory);
    addURL(directory.toUri().toURL());
    try (InputStream list = open("classpath")) {
      for (String jar : new String(list.readAllBytes(), StandardCharsets.UTF_8).split(":", -1)) {
        addJar(unpack(Path.of(jar).getFileName().toString(), directory));
      }
    }
  }

  private void addJar(Path path) throws IOException {
    URL url = path.toUri().toURL();
    addURL(url);
    var file =
        new JarFile(path.toFile(), /* verify= */ false, ZipFile.OPEN_READ, Runtime.version());
    jars.add(new Jar(file, new CodeSource(url, (CodeSigner[]) null)));
  }

  /** One for the JVM, so that only the first node has to load classes and native libraries. */
  static synchronized NodeClassLoader instance() throws IOException {
    if (instance == null) {
      instance = new NodeClassLoader();
    }
    return instance;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith("java.")) {
      return getParent().loadClass(name);
    }
    if (name.startsWith("jdk.jfr.")) {
      // Netty would initialize the flight recorder, which is slow, and does well without it.
      throw new ClassNotFoundException(name);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : fromJarsOrParent(name);
    }
  }

  private Class<?> fromJarsOrParent(String name) throws ClassNotFoundException {
    String path = name.replace('.', '/') + ".class";
    String directory = path.substring(0, path.lastIndexOf('/') + 1);
    Jar likely = lastJarOfPackage.get(directory);
    ZipEntry entry = likely == null ? null : likely.file().getEntry(path);
    if (likely != null && entry != null) {
      return define(name, likely, entry);
    }
    for (Jar jar : jars) {
      entry = jar.file().getEntry(path);
      if (entry != null) {
        lastJarOfPackage.put(directory, jar);
        return define(name, jar, entry);
      }
    }
    return getParent().loadClass(name);
  }

  private Class<?> define(String name, Jar jar, ZipEntry entry) throws ClassNotFoundException {
    try (InputStream content = jar.file().getInputStream(entry)) {
      byte[] bytes = new byte[Math.toIntExact(entry.getSize())];
      int length = content.readNBytes(bytes, 0, bytes.length);
      return defineClass(name, bytes, 0, length, jar.source());
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  /** {@link Files#copy} has too small a buffer for 160 MB. */
  private static Path unpack(String name, Path directory) throws IOException {
    Path file = directory.resolve(name);
    file.toFile().deleteOnExit();
    try (InputStream content = open(name);
        OutputStream copy = new FileOutputStream(file.toFile())) {
      byte[] buffer = new byte[COPY_BUFFER_BYTES];
      for (int length = content.read(buffer); length >= 0; length = content.read(buffer)) {
        copy.write(buffer, 0, length);
      }
    }
    return file;
  }

  private static InputStream open(String name) throws IOException {
    InputStream content = NodeClassLoader.class.getResourceAsStream(RESOURCES + name);
    if (content == null) {
      throw new FileNotFoundException("the jar of quorumkeep-test lacks " + RESOURCES + name);
    }
    return content;
  }
}
