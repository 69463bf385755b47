// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A machine for the launchers: a copy of them in a folder, with tools that macOS has too, and
 * without Java, Maven and packages. Programs that are added are scripts, and write down how they
 * were called.
 */
final class LauncherSandbox {
  private static final String ORDINARY =
      "awk bash cat cp cut dirname env find grep head id ln locale mkdir mktemp nice paste perl"
          + " ps renice rm sed sh sleep sort tail tee touch uname";

  private final Path home;
  private final Path project;

  /** What a command printed, and how it ended. */
  record Run(int exitCode, String output) {}

  LauncherSandbox(Path home) throws IOException {
    this.home = home;
    this.project = Files.createDirectories(home.resolve("project"));
    for (String tool : ORDINARY.split(" ", -1)) {
      Path real = Path.of(Files.exists(Path.of("/usr/bin", tool)) ? "/usr/bin" : "/bin", tool);
      // For example, -Dlauncher.bash=FILE tries the launchers with another Bash.
      String chosen = System.getProperty("launcher." + tool, real.toString());
      write(home.resolve("bin").resolve(tool), "#!/bin/sh\nexec " + chosen + " \"$@\"\n");
    }
    write(home.resolve("bin/readlink"), "#!/bin/sh\n[ $# = 1 ] && exec /usr/bin/readlink \"$1\"\n");
    try (Stream<Path> files = Files.list(Path.of("bin"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text = Files.readString(file).replace("/usr/lib/jvm", home + "/jvm");
        write(project.resolve("deploy/bin").resolve(file.getFileName()), text);
      }
    }
  }

  /** Makes the project look built. */
  void build() throws IOException {
    write(project.resolve("deploy/dev/target/built"), "");
    write(project.resolve("client/cli/target/quorumkeep-cli-1.jar"), "");
  }

  /** Adds a file that was built so many seconds after 1970. */
  Path built(String name, int seconds) throws IOException {
    Path file = project.resolve("deploy/dev/target").resolve(name);
    write(file, "");
    return Files.setLastModifiedTime(file, FileTime.from(seconds, TimeUnit.SECONDS)).toRealPath();
  }

  /** Adds or replaces a file of the project. */
  void file(String name, String text) throws IOException {
    write(project.resolve(name), text);
  }

  /** Adds a program to the PATH. */
  void program(String name, String script) throws IOException {
    program(home.resolve("bin").resolve(name), name, script);
  }

  /** Adds a Java, and returns its home. */
  Path java(String folder, String version, String... programs) throws IOException {
    Path java = home.resolve(folder);
    write(java.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    for (String name : programs) {
      program(java.resolve("bin").resolve(name), name + " " + version + " in $LC_ALL:", "");
    }
    return java;
  }

  /** Makes it a Debian machine whose sources have Maven and these versions of the JDK. */
  void debian(int... versions) throws IOException {
    StringBuilder found = new StringBuilder();
    for (int version : versions) {
      String name = "openjdk-" + version + "-jdk-headless";
      java("packages/" + name + "/jvm/" + version, version + ".0.1", "java", "javac");
      found.append("echo '").append(name).append(" - for development'\n");
    }
    program(
        home.resolve("packages/maven/bin/mvn"),
        "mvn with $JAVA_HOME:",
        "echo Java version: 17.0.1\nmkdir -p " + project + "/deploy/dev/target");
    program("apt-cache", found.toString());
    program(
        "apt-get",
        """
        case "$*" in
          "install -s"*) ;;
          *" install "*)
            for name in "$@"; do
              [ ! -d HOME/packages/$name ] || cp -r HOME/packages/$name/. HOME
            done ;;
        esac
        """
            .replace("HOME", home.toString()));
  }

  /** Runs a launcher with these variables, the PATH, and nothing else in its environment. */
  Run run(Map<String, String> environment, String... command) throws Exception {
    List<String> words = new ArrayList<>(List.of(command));
    words.set(0, project.resolve("deploy/bin").resolve(command[0]).toString());
    ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", home.resolve("bin").toString());
    builder.environment().put("HOME", home.toString());
    builder.environment().putAll(environment);
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), output);
  }

  /** How the programs that were added were called, each call in a line. */
  List<String> calls() throws IOException {
    Path calls = home.resolve("calls");
    return Files.exists(calls) ? Files.readAllLines(calls) : List.of();
  }

  private void program(Path file, String name, String script) throws IOException {
    write(file, "#!/bin/sh\necho \"" + name + " $*\" >>" + home + "/calls\n" + script + "\n");
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
