// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.quorumkeep.node.Main;
import io.quorumkeep.node.cluster.kubernetes.CompletedRestores;
import io.quorumkeep.node.cluster.kubernetes.KubernetesApi;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.server.setup.NodeSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Interrupts and repeats the steps. {@code deploy/bin/control-plane} runs real restores. */
class UnattendedRestoreTest {
  @TempDir private Path directory;
  private volatile String configMap = "{}";
  private volatile boolean losesPatchResponse;
  private HttpServer kubernetes;
  private NodeConfig config;
  private Path data;
  private int restores;

  @BeforeEach
  void start() throws IOException {
    CommandLine init = new CommandLine(new Main()).setOut(new PrintWriter(new StringWriter()));
    assertThat(init.execute("init", "--directory", directory.toString(), "--nodes", "1")).isZero();
    data = directory.resolve("volume");
    config =
        ConfigReader.read(
            directory.resolve("node-1.yaml"),
            Map.of(
                "QUORUMKEEP_BOOTSTRAP_JOIN_ONLY",
                "true",
                "QUORUMKEEP_DATA_DIRECTORY",
                data.toString()));
    Files.writeString(directory.resolve("namespace"), "keys");
    Files.writeString(directory.resolve("token"), "secret");
    kubernetes = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    kubernetes.createContext(
        "/api/v1/namespaces/keys/configmaps/restores",
        exchange -> {
          boolean isPatch = exchange.getRequestMethod().equals("PATCH");
          if (isPatch) {
            configMap =
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          }
          exchange.sendResponseHeaders(isPatch && losesPatchResponse ? 504 : 200, 0);
          exchange.getResponseBody().write(configMap.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    kubernetes.start();
  }

  @AfterEach
  void stop() {
    kubernetes.stop(0);
  }

  @Test
  void givenJoinOnly_whenRestored_thenOnlyThatLetsTheNodeStartAlone() throws IOException {
    assertThat(NodeSettings.raftSettings(config).joins()).isTrue();

    job("restores").run("monday", this::restore);

    assertThat(NodeSettings.raftSettings(config).joins()).isFalse();
  }

  @Test
  void givenCompletedRestore_whenRunAgain_thenItIsNeverRepeated() throws IOException {
    UnattendedRestore job = job("restores");
    job.run("monday", this::restore);

    job.run("monday", this::restore);
    assertThatThrownBy(() -> job.run("tuesday", this::restore))
        .hasMessageContaining("already restored from monday");
    SuccessorDataDirectory.delete(data);
    assertThatThrownBy(() -> job.run("monday", this::restore))
        .hasMessageContaining("set a new cluster.name");

    assertThat(restores).isOne();
    assertThat(data).doesNotExist();
  }

  @Test
  void givenCrashBeforeTheRecord_whenRunAgain_thenItStartsOver() throws IOException {
    UnattendedRestore job = job("restores");
    RestoreOptions.Work killed =
        staged -> {
          restore(staged);
          throw new IOException("killed");
        };
    assertThatThrownBy(() -> job.run("monday", killed)).hasMessage("killed");
    assertThat(data).doesNotExist();

    job.run("tuesday", this::restore);

    assertThat(data.resolve("epoch")).hasContent("2");
  }

  @Test
  void givenCrashAfterTheRecord_whenRunAgain_thenItKeepsTheRestoredData() throws IOException {
    UnattendedRestore job = job("restores");
    losesPatchResponse = true;
    assertThatThrownBy(() -> job.run("monday", this::restore)).hasMessageContaining("504");
    assertThat(data).doesNotExist();

    job.run("monday", this::restore);

    assertThat(data.resolve("epoch")).hasContent("1");
  }

  @Test
  void givenDataOrNoConfigMap_whenRun_thenNothingIsRestored() throws IOException {
    assertThatThrownBy(() -> job("missing").run("monday", this::restore))
        .hasMessageContaining("configmaps/missing returned 404");
    Path epoch = Files.writeString(Files.createDirectory(data).resolve("epoch"), "live");
    assertThatThrownBy(() -> job("restores").run("monday", this::restore))
        .hasMessageContaining("is not empty");

    assertThat(restores).isZero();
    assertThat(epoch).hasContent("live");
  }

  private UnattendedRestore job(String name) {
    URI server = URI.create("http://127.0.0.1:" + kubernetes.getAddress().getPort());
    KubernetesApi api = new KubernetesApi(server, directory, HttpClient.newBuilder());
    return new UnattendedRestore(config, new CompletedRestores(api, name), line -> {});
  }

  private void restore(NodeConfig staged) throws IOException {
    Path target = Files.createDirectory(staged.dataDirectory());
    Files.writeString(target.resolve("epoch"), Integer.toString(++restores));
    Files.writeString(target.resolve(NodeSettings.RESTORED_MARKER), staged.cluster().name());
  }
}
