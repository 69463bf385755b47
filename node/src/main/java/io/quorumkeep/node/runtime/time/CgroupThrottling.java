// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.time;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads how often Linux has stopped this process at a CPU limit, from cgroup v1 or v2. Thread-safe.
 */
public final class CgroupThrottling {
  private static final Logger LOG = LoggerFactory.getLogger(CgroupThrottling.class);
  private static final String COUNTER = "nr_throttled ";

  /** A limit may be set or lifted while the process runs. */
  static final int READS_PER_SEARCH = 10;

  private final Path root;
  private List<Path> limited = List.of();
  private long reads;
  private boolean hasWarned;

  /** Looks for {@code proc} and {@code sys} in this directory. */
  public CgroupThrottling(Path root) {
    this.root = root;
  }

  /** The periods in which a limit was reached; zero without a limit, and on other systems. */
  public synchronized long periods() {
    try {
      if (reads++ % READS_PER_SEARCH == 0) {
        limited = findLimitedGroups();
      }
      long sum = 0;
      for (Path group : limited) {
        for (String line : lines(group.resolve("cpu.stat"))) {
          sum += line.startsWith(COUNTER) ? Long.parseLong(line.substring(COUNTER.length())) : 0;
        }
      }
      return sum;
    } catch (IOException | NumberFormatException | InvalidPathException e) {
      if (!hasWarned) {
        LOG.warn(
            "cannot read this process's cgroup, so batching will not adapt to a CPU limit: {}",
            e.getClass().getSimpleName());
      }
      hasWarned = true;
      return 0;
    }
  }

  /** The limit may be that of a parent. In a container, the mount itself is the group. */
  private List<Path> findLimitedGroups() throws IOException {
    List<Path> found = new ArrayList<>();
    for (String line : lines(root.resolve("proc/self/cgroup"))) {
      String[] fields = line.split(":", 3);
      if (fields.length < 3
          || !(fields[1].isEmpty() || ("," + fields[1] + ",").contains(",cpu,"))) {
        continue;
      }
      boolean isV2 = fields[1].isEmpty();
      Path mount = root.resolve(isV2 ? "sys/fs/cgroup" : "sys/fs/cgroup/cpu");
      Path group = mount.resolve("." + fields[2]).normalize();
      for (; group != null && group.startsWith(mount); group = group.getParent()) {
        List<String> quota = lines(group.resolve(isV2 ? "cpu.max" : "cpu.cfs_quota_us"));
        if (quota.stream().anyMatch(text -> !text.isEmpty() && Character.isDigit(text.charAt(0)))) {
          found.add(group);
        }
      }
    }
    return found;
  }

  private static List<String> lines(Path file) throws IOException {
    return Files.exists(file) ? Files.readString(file).lines().toList() : List.of();
  }
}
