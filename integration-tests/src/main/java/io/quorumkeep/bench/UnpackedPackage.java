// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A Debian package that runs from a folder, with the Java of this process. */
record UnpackedPackage(Path root) {
  private static final long TIMEOUT_MINUTES = 10;

  /** Of what the package does at its installation, only the archives matter to a start. */
  private static final String INSTALL =
      """
      dpkg-deb --extract "$1" .
      sed -i "s|/usr/lib/quorumkeep|$PWD&|g" usr/bin/quorumkeep usr/lib/quorumkeep/*.flags
      [ ! -e usr/lib/quorumkeep/archive-classes ] || usr/lib/quorumkeep/archive-classes
      """;

  static UnpackedPackage install(Path deb, Path root) throws IOException, InterruptedException {
    UnpackedPackage unpacked = new UnpackedPackage(Files.createDirectories(root));
    unpacked.await(
        unpacked.launch(List.of("sh", "-ec", INSTALL, "sh", deb.toAbsolutePath().toString())));
    return unpacked;
  }

  /** Starts the package's own launcher in the folder. */
  Process start(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.add(0, root.resolve("usr/bin/quorumkeep").toString());
    return launch(command);
  }

  /** Runs a command that must succeed. */
  void run(String... arguments) throws IOException, InterruptedException {
    await(start(arguments));
  }

  Path log() {
    return root.resolve("output.log");
  }

  private Process launch(List<String> command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(name -> name.startsWith("QUORUMKEEP_"));
    environment.remove("JAVA_HOME");
    environment.put("PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"));
    environment.put("XDG_CONFIG_HOME", root.toString());
    return builder.start();
  }

  private void await(Process process) throws IOException, InterruptedException {
    try {
      if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
        throw new IllegalStateException("a command failed:\n" + Files.readString(log()));
      }
    } finally {
      process.destroyForcibly();
    }
  }
}
