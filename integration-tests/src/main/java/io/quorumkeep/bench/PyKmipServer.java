// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.raft.local.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** PyKMIP's server with its defaults, and with the certificates of a cluster. */
final class PyKmipServer implements AutoCloseable {
  private final int port = Ports.free(1).get(0);
  private final Process process;

  PyKmipServer(Path program, Path directory, LocalCluster cluster) throws IOException {
    NodeConfig.ClientPlane tls =
        ConfigReader.read(cluster.nodes().get(0).config(), Map.of()).client();
    Path config =
        Files.writeString(
            Files.createDirectories(directory).resolve("server.conf"),
            String.join(
                "\n",
                "[server]",
                "hostname=127.0.0.1",
                "port=" + port,
                "certificate_path=" + tls.certificate(),
                "key_path=" + tls.privateKey(),
                "ca_path=" + tls.clientCa(),
                "auth_suite=TLS1.2",
                "policy_path=" + Files.createDirectory(directory.resolve("policies")),
                "database_path=" + directory.resolve("pykmip.db")));
    Path output = directory.resolve("output.log");
    process =
        new ProcessBuilder(
                program.toString(), "-f", config.toString(), "-l", directory + "/server.log")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    Await.until("PyKMIP listens", Duration.ofMinutes(1), () -> !process.isAlive() || listens());
    if (!process.isAlive()) {
      throw new IllegalStateException("PyKMIP did not start: " + Files.readString(output));
    }
  }

  /** Binding the port to test it could take it from the server. */
  private boolean listens() {
    try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return probe.isConnected();
    } catch (IOException notYet) {
      return false;
    }
  }

  int port() {
    return port;
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
