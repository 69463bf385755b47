// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import javax.tools.ToolProvider;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The starter that an instance runs. That of 0.4 comes from the Git history, in another package.
 */
enum Build {
  CURRENT("io.quorumkeep.spring.jpa"),
  RELEASED("io.quorumkeep.released.jpa");

  private static final String COMMIT = "5655764f5d5e5e56e4c6354a53f2d51bb136774f";
  private static final Path CLASSES = Path.of("target", "starter-" + COMMIT);
  private static final Supplier<ClassLoader> RELEASED_LOADER = SingletonSupplier.of(Build::release);

  final String packageName;

  Build(String packageName) {
    this.packageName = packageName;
  }

  ClassLoader loader() {
    return this == CURRENT ? getClass().getClassLoader() : RELEASED_LOADER.get();
  }

  Class<?> type(String name) {
    return ClassUtils.resolveClassName(packageName + "." + name, loader());
  }

  /** Compiles static nested classes against this build, and returns them by name. */
  Map<String, Class<?>> compile(String classes) {
    ClassLoader parent = loader();
    try {
      Path folder = Files.createTempDirectory(Path.of("target"), "entities");
      Path source =
          Files.writeString(
              folder.resolve("Model.java"),
              "package model; import "
                  + packageName
                  + ".*; import jakarta.persistence.*; import java.util.*;"
                  + " public class Model {"
                  + classes
                  + "}");
      javac(folder, List.of(source));
      return Stream.of(
              ClassUtils.resolveClassName("model.Model", loaderOf(folder, parent))
                  .getDeclaredClasses())
          .collect(Collectors.toMap(Class::getSimpleName, type -> type));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Class<?> compileOne(String source) {
    return compile(source).values().iterator().next();
  }

  /** Like the release, it is compiled against Spring Boot 3, whose tests run first. */
  private static ClassLoader release() {
    Path services = CLASSES.resolve("META-INF/services");
    try {
      if (!Files.exists(services)) {
        Files.createDirectories(CLASSES);
        Process git =
            new ProcessBuilder(
                    "git",
                    "archive",
                    "--format=zip",
                    COMMIT,
                    "src/main/java/io/quorumkeep/spring/jpa")
                .start();
        List<Path> sources = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(git.getInputStream())) {
          for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            if (!entry.isDirectory()) {
              sources.add(
                  Files.writeString(
                      CLASSES.resolve(Path.of(entry.getName()).getFileName()),
                      new String(zip.readAllBytes(), UTF_8)
                          .replace(CURRENT.packageName, RELEASED.packageName)));
            }
          }
        }
        assertThat(sources).as("the sources of release 0.4 in the Git history").isNotEmpty();
        javac(CLASSES, sources);
        Files.createDirectories(services);
        for (Class<?> service : HibernateExtension.class.getInterfaces()) {
          Files.writeString(
              services.resolve(service.getName()), RELEASED.packageName + ".HibernateExtension");
        }
      }
      return loaderOf(CLASSES, CURRENT.loader());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ClassLoader loaderOf(Path folder, ClassLoader parent) throws IOException {
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, parent);
  }

  private static void javac(Path output, List<Path> sources) {
    String classPath = CLASSES + File.pathSeparator + System.getProperty("java.class.path");
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    String[] arguments =
        Stream.concat(
                Stream.of("-proc:none", "-nowarn", "-cp", classPath, "-d", output.toString()),
                sources.stream().map(Path::toString))
            .toArray(String[]::new);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments))
        .as(() -> errors.toString(UTF_8))
        .isZero();
  }
}
