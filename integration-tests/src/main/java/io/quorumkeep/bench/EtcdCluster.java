// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.raft.local.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Three members of Debian's etcd-server, plaintext, fsync on: the nearest thing that users know. It
 * audits nothing.
 */
final class EtcdCluster implements AutoCloseable {
  private static final int MEMBERS = 3;
  private static final int START_SECONDS = 25;

  private final Map<String, Process> members = new LinkedHashMap<>();
  private final Path directory;
  private final String leader;

  /** Starts the members, and waits until one of them leads. */
  EtcdCluster(Path directory) {
    this.directory = directory;
    List<Integer> ports = Ports.free(2 * MEMBERS);
    try {
      startAll(ports);
      this.leader = awaitLeader(ports);
    } catch (IOException e) {
      close();
      throw new UncheckedIOException(
          "cannot start etcd: is it installed? apt-get install etcd-server etcd-client", e);
    } catch (InterruptedException e) {
      close();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private void startAll(List<Integer> ports) throws IOException {
    StringBuilder all = new StringBuilder();
    for (int i = 0; i < MEMBERS; i++) {
      all.append(i == 0 ? "" : ",").append("m" + i + "=http://127.0.0.1:" + ports.get(MEMBERS + i));
    }
    for (int i = 0; i < MEMBERS; i++) {
      String client = "http://127.0.0.1:" + ports.get(i);
      String peer = "http://127.0.0.1:" + ports.get(MEMBERS + i);
      Path home = Files.createDirectories(home(i));
      ProcessBuilder builder =
          new ProcessBuilder(
                  "etcd",
                  "--name=m" + i,
                  "--data-dir=" + home.resolve("data"),
                  "--listen-client-urls=" + client,
                  "--advertise-client-urls=" + client,
                  "--listen-peer-urls=" + peer,
                  "--initial-advertise-peer-urls=" + peer,
                  "--initial-cluster=" + all,
                  "--quota-backend-bytes=8589934592",
                  "--log-level=error")
              .redirectErrorStream(true)
              .redirectOutput(output(i).toFile());
      members.put("etcd-" + i, builder.start());
    }
  }

  private Path home(int member) {
    return directory.resolve("etcd-" + member);
  }

  private Path output(int member) {
    return home(member).resolve("output.log");
  }

  private String awaitLeader(List<Integer> ports) throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (System.nanoTime() - start < TimeUnit.SECONDS.toNanos(START_SECONDS)
        && members.values().stream().allMatch(Process::isAlive)) {
      for (int i = 0; i < MEMBERS; i++) {
        String endpoint = "127.0.0.1:" + ports.get(i);
        if (isLeader(endpoint)) {
          return endpoint;
        }
      }
      TimeUnit.MILLISECONDS.sleep(200);
    }
    throw new IOException("no etcd member leads: " + Files.readString(output(0)));
  }

  private static boolean isLeader(String endpoint) throws IOException, InterruptedException {
    Process status =
        new ProcessBuilder("etcdctl", "--endpoints=" + endpoint, "endpoint", "status")
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String line = new String(status.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    status.waitFor();
    String[] fields = line.split(", ", -1);
    return fields.length > 4 && fields[4].equals("true");
  }

  /** Its host and port. */
  String leader() {
    return leader;
  }

  Map<String, Long> processes() {
    Map<String, Long> processes = new LinkedHashMap<>();
    members.forEach((name, process) -> processes.put(name, process.pid()));
    return processes;
  }

  @Override
  public void close() {
    members.values().forEach(Process::destroyForcibly);
  }
}
