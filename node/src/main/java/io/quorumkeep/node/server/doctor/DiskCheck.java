// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.storage.DurableDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The disk of the data directory: how fast it is to make a write durable, and how much is free. */
record DiskCheck(Path data, boolean nonDurableAllowed) implements Doctor.Check {
  private static final int WRITES = 50;
  private static final int BLOCK_BYTES = 4096;

  /** As etcd's guide has it: each request waits for such a write on a quorum. */
  private static final double SLOW_MILLIS = 10;

  /** With such a disk, a leader is late with its heartbeats. */
  private static final double USELESS_MILLIS = 100;

  private static final long LITTLE_FREE_BYTES = 2L << 30;

  @Override
  public List<Finding> findings() {
    if (!Files.isDirectory(data)) {
      return List.of(
          Finding.notice(
              "disk",
              data + " does not exist yet; it is created on first start",
              "none is needed"));
    }
    List<Finding> findings = new ArrayList<>();
    try {
      if (Files.exists(Path.of("/etc/default/quorumkeep"))
          && !data.startsWith("/var/lib/quorumkeep")) {
        findings.add(
            Finding.notice(
                "disk",
                "the package's service can write only in /var/lib/quorumkeep",
                "add ReadWritePaths=" + data + " with 'systemctl edit quorumkeep'"));
      }
      findings.add(latency());
      findings.add(space());
      findings.add(durability());
    } catch (IOException | UncheckedIOException e) {
      findings.add(
          Finding.broken(
              "disk",
              "cannot write in " + data + ": " + e,
              "run this as the node's user, and check the health of the disk"));
    }
    return List.copyOf(findings);
  }

  private Finding latency() throws IOException {
    double[] millis = new double[WRITES];
    Path file = Files.createTempFile(data, "doctor", ".tmp");
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      for (int i = 0; i < WRITES; i++) {
        long start = System.nanoTime();
        channel.write(ByteBuffer.allocate(BLOCK_BYTES));
        channel.force(false);
        millis[i] = (System.nanoTime() - start) / 1e6;
      }
    } finally {
      Files.delete(file);
    }
    Arrays.sort(millis);
    double usual = millis[WRITES / 2];
    String text =
        String.format(
            Locale.ROOT,
            "an fsync takes %.1f ms, and the slowest of %d took %.1f ms",
            usual,
            WRITES,
            millis[WRITES - 1]);
    String repair = "use a faster, dedicated disk";
    if (usual > USELESS_MILLIS) {
      return Finding.broken("disk", text, repair);
    }
    return usual > SLOW_MILLIS ? Finding.notice("disk", text, repair) : Finding.good("disk", text);
  }

  private Finding space() throws IOException {
    FileStore volume = Files.getFileStore(data);
    return space(volume.getUsableSpace(), volume.getTotalSpace());
  }

  static Finding space(long free, long total) {
    int needed = LogLimits.leastFreeMebibytes(total);
    String text = (free >> 20) + " MiB are free";
    String repair = "free up space, or use a larger disk";
    if ((free >> 20) < needed) {
      return Finding.broken("disk", text + ", and the log needs " + needed, repair);
    }
    return free < LITTLE_FREE_BYTES
        ? Finding.notice("disk", text, repair)
        : Finding.good("disk", text);
  }

  private Finding durability() {
    Optional<String> complaint = DurableDirectories.complaint(data);
    if (complaint.isEmpty()) {
      return Finding.good("disk", "writes are durable");
    }
    String repair = "put the data directory on a disk";
    return nonDurableAllowed
        ? Finding.notice("disk", complaint.get(), repair)
        : Finding.broken("disk", complaint.get(), repair);
  }
}
