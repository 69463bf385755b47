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

/**
 * The node of a released commit, built from the history of this repository. Each commit is built
 * once and kept under {@code target}, where all tests and their JVMs share it.
 *
 * @param classPath its classes, and the libraries that it was made with
 */
public record OlderBuild(String commit, String classPath) {
  private static final Path BUILDS = Path.of("target/older-builds").toAbsolutePath();
  private static final String LIBRARIES = "libraries";
  private static final int MINUTES_TO_BUILD = 10;

  /** The recorded release that comes last in the history. */
  public static OlderBuild lastRelease() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git", "rev-list", "--topo-order", "-1"));
    for (String release : ReleasedState.commits()) {
      command.add(resolve(release));
    }
    return of(run(Path.of(""), command));
  }

  /** Builds a commit, unless that was done before. It must know Maven's profile {@code quick}. */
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
    Path node = directory.resolve("node/target");
    return new OlderBuild(
        commit,
        node.resolve("classes")
            + File.pathSeparator
            + Files.readString(node.resolve(LIBRARIES)).strip());
  }

  /** The node runs this build from its next start on. */
  public void installOn(NodeProcess node) {
    node.install(classPath);
  }

  /** The node runs the build under test again from its next start on. */
  public static void uninstallFrom(NodeProcess node) {
    node.install(System.getProperty("java.class.path"));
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
    Path archive = Files.createDirectories(directory).resolve("sources.tar");
    run(repository, List.of("git", "archive", "--output", archive.toString(), commit));
    run(directory, List.of("tar", "-xf", archive.toString()));
    Files.delete(archive);
    String maven =
        "mvn -B -q -ntp -Dquick --also-make --projects node package dependency:build-classpath"
            + (" -Dmdep.includeScope=runtime -Dmdep.outputFile=target/" + LIBRARIES);
    run(directory, List.of(maven.split(" ", -1)));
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
