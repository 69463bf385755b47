// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The resource usage of a process at one point in time.
 *
 * @param heap bytes of the Java heap that were in use after its last collection
 * @param resident bytes of memory, the heap included
 * @param peakResident the most that {@code resident} ever was
 * @param disk bytes of its data directory; a file with several names counts once
 */
record ProcessStats(
    long heap, long resident, long peakResident, long threads, long files, long disk) {
  private static final int KIB = 1024;
  private static final String HEAP = "jvm_memory_used_after_last_gc_bytes{area=\"heap\"";

  /** Asks the kernel and the metrics page of a node that runs. */
  static ProcessStats of(NodeProcess node) {
    Path process = Path.of("/proc", Long.toString(node.pid()));
    try (Stream<Path> files = Files.list(process.resolve("fd"))) {
      String status = Files.readString(process.resolve("status"));
      return new ProcessStats(
          heap(Objects.requireNonNull(node.get("/metrics"), node + " shows no metrics")),
          field(status, "VmRSS") * KIB,
          field(status, "VmHWM") * KIB,
          field(status, "Threads"),
          files.count(),
          disk(node.data()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot look at " + node, e);
    }
  }

  /**
   * The most memory of its own that a process has had so far, in bytes; it must still run. Files
   * that it maps are left out: the kernel takes their pages back before a container is full.
   */
  static long peakOwn(long pid) throws IOException {
    String status = Files.readString(Path.of("/proc", Long.toString(pid), "status"));
    return (field(status, "VmHWM") - field(status, "RssFile")) * KIB;
  }

  static long heap(String metrics) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(HEAP))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  /** The number of a line such as {@code VmRSS: 1234 kB}. */
  static long field(String status, String name) {
    return status
        .lines()
        .filter(line -> line.startsWith(name + ":"))
        .map(line -> line.substring(name.length() + 1).replace("kB", "").strip())
        .mapToLong(Long::parseLong)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no " + name + " in:\n" + status));
  }

  /**
   * Files may vanish while du counts. It complains about that, and its sum is right all the same.
   */
  private static long disk(Path directory) throws IOException {
    Process du =
        new ProcessBuilder("du", "-s", "--block-size=1", directory.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String sum = new String(du.getInputStream().readAllBytes(), UTF_8);
    return Long.parseLong(sum.substring(0, sum.indexOf('\t')));
  }
}
