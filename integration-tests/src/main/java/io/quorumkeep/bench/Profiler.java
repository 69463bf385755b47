// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes flame graphs of where a JVM spends its CPU time, by async-profiler. */
final class Profiler {
  private static final String LOAD = "JVMTI.agent_load";

  private final Path library;
  private final Path directory;
  private Map<String, Long> watched = Map.of();

  /**
   * Unpacks the profiler.
   *
   * @param directory where flame graphs go
   */
  Profiler(Path directory) {
    this.directory = directory.toAbsolutePath();
    String machine = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "x64";
    String resource = "/linux-" + machine + "/libasyncProfiler.so";
    try (InputStream in = Profiler.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new FileNotFoundException(resource);
      }
      Files.createDirectories(this.directory);
      library = Files.createTempFile("quorumkeep-profiler-", ".so");
      library.toFile().deleteOnExit();
      Files.write(library, in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot unpack the profiler", e);
    }
  }

  /** Begins with some JVMs that have {@link Jcmd#JVM_FLAG}. */
  void start(Map<String, Long> processesByRole) throws InterruptedException {
    watched = processesByRole;
    for (long pid : watched.values()) {
      var unused = Jcmd.ask(pid, LOAD, library.toString(), "\"start,event=cpu,interval=3ms\"");
    }
  }

  /** Ends, and returns a file for each role. A browser shows the flame graph in it. */
  List<Path> stop(String name) throws InterruptedException {
    List<Path> files = new ArrayList<>();
    for (Map.Entry<String, Long> process : watched.entrySet()) {
      Path file = directory.resolve(name + "-" + process.getKey() + ".html");
      var unused =
          Jcmd.ask(process.getValue(), LOAD, library.toString(), "\"stop,file=" + file + "\"");
      files.add(file);
    }
    return files;
  }
}
