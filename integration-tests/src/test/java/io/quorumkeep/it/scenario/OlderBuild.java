// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.compatibility.ReleasedState;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The node of a released commit, built from the history of this repository. Each commit is built
 * once and kept in the user's cache directory, where all clones and their tests share it.
 *
 * @param classPath its classes, and the libraries that it was made with
 */
public record OlderBuild(String commit, String classPath) {
  private static final Path BUILDS = cacheHome().resolve("quorumkeep/releases");
  private static final int MINUTES_TO_BUILD = 20;

  /** Builds the newest recorded release. */
  public static OlderBuild lastRelease() throws IOException, InterruptedException {
    return of(ReleasedState.newest().toString());
  }

  /** Builds a commit, unless that was done before. */
  public static synchronized OlderBuild of(String revision)
      throws IOException, InterruptedException {
    String commit = resolve(revision);
    Path directory = Files.createDirectories(BUILDS).resolve(commit);
    Path done = directory.resolve("built");
    try (FileChannel lock = FileChannel.open(BUILDS.resolve(commit + ".lock"), CREATE, WRITE)) {
      var unused = lock.lock(); // until the file is closed
      if (!Files.exists(done)) {
        build(commit, directory);
        Files.createFile(done);
      }
    }
    return new OlderBuild(
        commit, directory.resolve("classes") + File.pathSeparator + directory.resolve("lib/*"));
  }

  /** The node runs this build from its next start on. */
  public void installOn(NodeProcess node) {
    node.install(classPath);
  }

  /** The node runs the build under test again from its next start on. */
  public static void uninstallFrom(NodeProcess node) {
    node.install(System.getProperty("java.class.path"));
  }

  private static Path cacheHome() {
    String chosen = System.getenv("XDG_CACHE_HOME");
    return chosen == null || chosen.isEmpty()
        ? Path.of(System.getProperty("user.home"), ".cache")
        : Path.of(chosen);
  }

  private static String resolve(String revision) throws IOException, InterruptedException {
    try {
      return run(Path.of(""), List.of("git", "rev-parse", "--verify", revision + "^{commit}"));
    } catch (IllegalStateException e) {
      throw new IllegalStateException(
          "the history has no commit " + revision + "; in a shallow clone: git fetch --unshallow",
          e);
    }
  }

  private static void build(String commit, Path directory)
      throws IOException, InterruptedException {
    // An interrupted run may have left a part.
    LocalCluster.delete(directory);
    Path repository = Path.of(run(Path.of(""), List.of("git", "rev-parse", "--show-toplevel")));
    Path sources = Files.createDirectories(directory.resolve("sources"));
    Path archive = sources.resolve("sources.tar");
    run(
        repository,
        List.of("git", "archive", "--output", archive.toString(), commit, ".", ":!*/src/test/*"));
    run(sources, List.of("tar", "-xf", archive.toString()));
    // Maven only generates sources and collects libraries. Releases before dea80474 have no
    // profile "quick".
    String skips =
        "-Dmaven.main.skip -Dmaven.antrun.skip -DskipTests -Dspotless.check.skip -Dcyclonedx.skip";
    run(
        sources,
        List.of(("mvn -B -q -ntp -Dquick " + skips + " -am -pl node package").split(" ", -1)));
    for (String result : List.of("classes", "lib")) {
      Files.move(sources.resolve("node/target").resolve(result), directory.resolve(result));
    }
    compile(sources, directory);
    LocalCluster.delete(sources);
  }

  /** Compiles the node and the modules below it in one run of the compiler. */
  private static void compile(Path sources, Path directory)
      throws IOException, InterruptedException {
    String needed =
        "(proto|proto/\\w+|raft|node)(/src/main/java/|" + GeneratedClasses.SOURCES + ").*\\.java";
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.toList()) {
        String name = sources.relativize(file).toString();
        if (name.matches(needed) && !GeneratedClasses.copy(file, directory.resolve("classes"))) {
          names.add(name);
        }
      }
    }
    Files.write(sources.resolve("files"), names);
    String flags =
        "-J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -J-Xms768m -encoding UTF-8 --release 17"
            + " -proc:none -parameters -XDstringConcat=inline -d ../classes @files";
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "javac").toString());
    command.addAll(List.of("-cp", "../classes" + File.pathSeparator + "../lib/*"));
    command.addAll(List.of(flags.split(" ", -1)));
    run(sources, command);
  }

  private static String run(Path where, List<String> command)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile("older-build", ".log");
    try {
      Process process =
          new ProcessBuilder(command)
              .directory(where.toAbsolutePath().toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      boolean ended = process.waitFor(MINUTES_TO_BUILD, TimeUnit.MINUTES);
      if (!ended) {
        process.destroyForcibly();
      }
      String said = Files.readString(output).strip();
      if (!ended || process.exitValue() != 0) {
        throw new IllegalStateException(String.join(" ", command) + " failed:\n" + said);
      }
      return said;
    } finally {
      Files.delete(output);
    }
  }
}
