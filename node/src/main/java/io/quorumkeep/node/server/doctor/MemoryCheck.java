// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import io.quorumkeep.node.runtime.config.NodeConfig;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** Whether the memory that this machine or container has is enough, and the files it may open. */
record MemoryCheck(NodeConfig.Store store) implements Doctor.Check {
  /** The least heap with which a node is tested. */
  private static final long HEAP_BYTES = 512L << 20;

  /** Threads, code, connections and write buffers. */
  private static final long OTHER_BYTES = 512L << 20;

  private static final long LEAST_FILES = 4096;

  @Override
  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean machine) {
      // Of the container, if there is one with a limit.
      findings.add(memory(machine.getTotalMemorySize()));
    }
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
      findings.add(files(unix.getMaxFileDescriptorCount()));
    }
    return findings;
  }

  private Finding memory(long limit) {
    long row = Math.min(store.rowCacheBytes(), HEAP_BYTES / 2);
    long needed = HEAP_BYTES + store.blockCacheBytes() + row + OTHER_BYTES;
    String text = (limit >> 20) + " MiB are available, and a node needs at least " + (needed >> 20);
    return limit < needed
        ? Finding.broken("memory", text, "raise the limit, or reduce store.blockCacheBytes")
        : Finding.good("memory", text);
  }

  private static Finding files(long limit) {
    String text = "a process may open " + limit + " files and connections";
    return limit < LEAST_FILES
        ? Finding.broken("open files", text, "raise the limit to " + LEAST_FILES + " or more")
        : Finding.good("open files", text);
  }
}
