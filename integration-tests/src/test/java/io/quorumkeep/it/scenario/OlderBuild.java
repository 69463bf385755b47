// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The last build that did not know a feature level, made from the history of this repository: the
 * commit before the one that first named the level in the schema.
 */
final class OlderBuild {
  /** A Git pathspec that also matches where older commits keep the schema. */
  private static final String SCHEMA = "proto/*.proto";

  private static final String LIBRARIES = "libraries";
  private static final int MINUTES_TO_BUILD = 10;

  private final Path directory;

  private OlderBuild(Path directory) {
    this.directory = directory;
  }

  /**
   * Builds it.
   *
   * @param directory for its sources and classes
   */
  static OlderBuild before(int level, Path directory) throws IOException, InterruptedException {
    Path repository = Path.of(run(Path.of(""), "git", "rev-parse", "--show-toplevel"));
    String first =
        run(repository, "git", "log", "--reverse", "--format=%H", "-Ssince) = " + level, SCHEMA)
            .lines()
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "the history has no commit that brought feature level "
                            + level
                            + "; a shallow clone lacks it: git fetch --unshallow"));
    Path archive = Files.createDirectories(directory).resolve("older.tar");
    run(repository, "git", "archive", "--output", archive.toString(), first + "^");
    run(directory, "tar", "-xf", archive.toString());
    run(
        directory,
        ("mvn -B -q -ntp -Dspotless.check.skip -Denforcer.skip -Dfail.warn=false"
                + " -Dmaven.test.skip -Djacoco.skip"
                + " -Dep.nullaway=-XepDisableAllChecks --also-make --projects node test-compile"
                + " dependency:build-classpath -Dmdep.includeScope=runtime"
                + " -Dmdep.outputFile=target/"
                + LIBRARIES)
            .split(" ", -1));
    return new OlderBuild(directory);
  }

  /** Its classes, and the libraries that it was made with. */
  String classPath() throws IOException {
    Path built = directory.resolve("node/target");
    return built.resolve("classes")
        + File.pathSeparator
        + Files.readString(built.resolve(LIBRARIES)).strip();
  }

  private static String run(Path where, String... command)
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
