// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * Copies of Bouncy Castle's jars without their signatures, for the front of a class path. Java
 * hashes the classes of a signed jar at every start, and archives none of them.
 */
final class UnsignedJars {
  private UnsignedJars() {}

  /** OpenJDK does not ask who signed a provider of ciphers, but Oracle's JDK does. */
  static boolean suitThisJava() {
    return System.getProperty("java.runtime.name", "").startsWith("OpenJDK");
  }

  /**
   * Brings the copies in a folder up to date, and returns them. A copy appears whole and has the
   * time of its original, so several processes may do this at once.
   */
  static List<Path> copy(Path originals, Path folder) throws IOException {
    Files.createDirectories(folder);
    List<Path> copies = new ArrayList<>();
    for (Path jar : list(originals, "bc{pkix,prov,util}-*.jar")) {
      Path copy = folder.resolve(jar.getFileName());
      if (copy.toFile().lastModified() != jar.toFile().lastModified()) {
        Path draft = Files.createTempFile(folder, "draft", ".zip");
        try (OutputStream bytes = Files.newOutputStream(draft)) {
          Files.copy(jar, bytes);
        }
        removeSignature(draft);
        Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(jar));
        Files.setLastModifiedTime(draft, Files.getLastModifiedTime(jar));
        Files.move(draft, copy, StandardCopyOption.ATOMIC_MOVE);
      }
      copies.add(copy);
    }
    for (Path copy : list(folder, "*.jar")) {
      if (!copies.contains(copy)) {
        Files.deleteIfExists(copy);
      }
    }
    return copies;
  }

  private static void removeSignature(Path jar) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(jar)) {
      for (Path signature : list(zip.getPath("META-INF"), "*.{SF,RSA,DSA,EC}")) {
        Files.delete(signature);
      }
      Path file = zip.getPath(JarFile.MANIFEST_NAME);
      FileTime time = Files.getLastModifiedTime(file);
      Manifest manifest;
      try (InputStream text = Files.newInputStream(file)) {
        manifest = new Manifest(text);
      }
      // These are the digests of thousands of classes, which Java would still parse.
      manifest.getEntries().clear();
      try (OutputStream text = Files.newOutputStream(file)) {
        manifest.write(text);
      }
      Files.getFileAttributeView(file, BasicFileAttributeView.class).setTimes(time, time, time);
    }
  }

  private static List<Path> list(Path folder, String glob) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
      files.forEach(found::add);
    }
    return found.stream().sorted().toList();
  }
}
