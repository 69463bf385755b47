// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** What the kernel says of processes and of their files. */
final class ProcFsStats {
  private static final double TICKS_PER_SECOND = 100;
  private static final int UTIME = 11;
  private static final int STIME = 12;

  private ProcFsStats() {}

  /** Seconds of CPU time that each process has used so far. */
  static Map<String, Double> cpuSeconds(Map<String, Long> processes) {
    Map<String, Double> used = new LinkedHashMap<>();
    processes.forEach((name, pid) -> used.put(name, cpuSeconds(read(pid, "stat"))));
    return used;
  }

  /** The CPU time of each thread of a process, by its ID and name. */
  static Map<String, Double> threadSeconds(long pid) {
    Map<String, Double> used = new LinkedHashMap<>();
    for (File task : Objects.requireNonNull(new File("/proc/" + pid + "/task").listFiles())) {
      try {
        String stat = Files.readString(task.toPath().resolve("stat"));
        used.put(stat.substring(0, stat.lastIndexOf(')')), cpuSeconds(stat));
      } catch (IOException e) {
        if (task.exists()) {
          throw new UncheckedIOException(e);
        }
      }
    }
    return used;
  }

  static boolean isCompiler(String thread) {
    return thread.contains("CompilerThre");
  }

  static double compilerSeconds(long pid) {
    return threadSeconds(pid).entrySet().stream()
        .filter(thread -> isCompiler(thread.getKey()))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  static double secondsWithoutCompilers(long pid) {
    return cpuSeconds(read(pid, "stat")) - compilerSeconds(pid);
  }

  private static double cpuSeconds(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(fields[UTIME]) + Long.parseLong(fields[STIME])) / TICKS_PER_SECOND;
  }

  /**
   * How long a file is, or all files in a directory. (What a process wrote, by /proc, is of no use:
   * that counts whole pages, which can have 2 MiB.)
   */
  static long length(File file) {
    File[] inside = file.listFiles();
    return inside == null ? file.length() : Stream.of(inside).mapToLong(ProcFsStats::length).sum();
  }

  /** How long a file is, with all that it was called before: names that begin with its own. */
  static long lengthWithEnded(Path file) {
    File[] all =
        file.resolveSibling(".")
            .toFile()
            .listFiles((in, name) -> name.startsWith(String.valueOf(file.getFileName())));
    return all == null ? 0 : Stream.of(all).mapToLong(ProcFsStats::length).sum();
  }

  private static String read(long pid, String file) {
    try {
      return Files.readString(Path.of("/proc", Long.toString(pid), file));
    } catch (IOException e) {
      throw new UncheckedIOException("process " + pid + " is gone", e);
    }
  }

  /** How long all CPUs together have been idle so far. */
  static double idleSeconds() {
    try {
      return Double.parseDouble(
          Files.readString(Path.of("/proc/uptime")).strip().split(" ", -1)[1]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
