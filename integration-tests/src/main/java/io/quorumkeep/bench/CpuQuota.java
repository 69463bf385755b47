// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A cgroup that limits the CPU time of one process, as a Kubernetes CPU limit does. Needs root. */
final class CpuQuota implements AutoCloseable {
  private static final Path V2 = Path.of("/sys/fs/cgroup");
  private static final Path V1 = V2.resolve("cpu");
  private static final boolean IS_V2 = Files.exists(V2.resolve("cgroup.controllers"));
  private static final long PERIOD_MICROS = 100_000;

  private final Path group;

  /** Moves the process into a new cgroup, which has no limit yet. */
  CpuQuota(long pid) throws IOException {
    group = (IS_V2 ? V2 : V1).resolve("quorumkeep-bench-" + pid);
    // An interrupted run may have left it.
    Files.createDirectories(group);
    Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
    if (!IS_V2) {
      exemptCompilers(pid);
    }
  }

  /** With a small quota, the JIT would take most of it for an hour. A warm node hardly compiles. */
  private static void exemptCompilers(long pid) throws IOException {
    for (String thread : ProcFsStats.threadSeconds(pid).keySet()) {
      if (ProcFsStats.isCompiler(thread)) {
        Files.writeString(V1.resolve("tasks"), thread.substring(0, thread.indexOf(' ')));
      }
    }
  }

  static boolean isAvailable() {
    return Files.isWritable(IS_V2 ? V2 : V1);
  }

  void limit(double cores) throws IOException {
    write(Long.toString(Math.round(cores * PERIOD_MICROS)));
  }

  void lift() throws IOException {
    write(IS_V2 ? "max" : "-1");
  }

  private void write(String quota) throws IOException {
    if (IS_V2) {
      Files.writeString(group.resolve("cpu.max"), quota + " " + PERIOD_MICROS);
    } else {
      Files.writeString(group.resolve("cpu.cfs_period_us"), Long.toString(PERIOD_MICROS));
      Files.writeString(group.resolve("cpu.cfs_quota_us"), quota);
    }
  }

  /** The process must have ended. */
  @Override
  public void close() throws IOException {
    Files.delete(group);
  }
}
