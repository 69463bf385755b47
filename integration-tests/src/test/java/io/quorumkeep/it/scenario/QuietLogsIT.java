// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.it.chaos.ChaosInvariants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs of nodes, and of a service, that log everything at the finest level. */
class QuietLogsIT {
  /** Short, because Netty shows the first 64 bytes of a message. */
  private static final String KEY = "namespaces/a/keys/b";

  private static final int SHOWN_BYTES = 8;

  @Test
  void givenEverythingLogged_whenAServiceRetrievesAKey_thenTheKeyIsInNoOutput(
      @TempDir Path directory) throws Exception {
    List<String> loud = flagsThatLogEverything(directory);
    List<Path> outputs = new ArrayList<>(List.of(directory.resolve("service.log")));
    List<String> forms = new ArrayList<>();
    ClusterOptions twoNodes = new ClusterOptions(2, null, loud, Map.of());
    try (LocalCluster cluster = LocalCluster.create(directory.resolve("cluster"), twoNodes)) {
      cluster.start().nodes().forEach(node -> outputs.add(node.output()));
      try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN)) {
        admin
            .withDeadline(ChaosInvariants.TIMEOUT)
            .admin()
            .createKey(CommonRequests.createKey(KEY));

        runService(cluster, loud, outputs.get(0));

        try (RetrievedKey key = admin.withDeadline(ChaosInvariants.TIMEOUT).retrieve(KEY)) {
          key.useMaterial(material -> forms.addAll(formsOf(material)));
        }
      }
    }

    Map<String, Long> found = new TreeMap<>();
    for (Path output : outputs) {
      assertThat(output).content(ISO_8859_1).contains("DEBUG io.grpc.netty.shaded.io.netty.");
      for (String line : Files.readAllLines(output, ISO_8859_1)) {
        if (line.contains(" DATA: ") || forms.stream().anyMatch(line::contains)) {
          found.merge(line.replaceAll("\\[id.*", ""), 1L, Long::sum);
        }
      }
    }
    assertThat(found).as("lines with frames or with the key, without what they show").isEmpty();
  }

  private static void runService(LocalCluster cluster, List<String> flags, Path output)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(flags);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(VerboseLoggingService.class.getName());
    command.add(cluster.addresses());
    command.add(cluster.clientCertificate(LocalCluster.ADMIN).toString());
    command.add(cluster.clientKey(LocalCluster.ADMIN).toString());
    command.add(cluster.clientCa().toString());
    command.add(KEY);
    Process service =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertThat(service.waitFor(ChaosInvariants.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(output).content(ISO_8859_1).contains("retrieved " + KEY);
  }

  /** The beginning of the material, as a log could show it. */
  private static List<String> formsOf(byte[] material) {
    byte[] begin = Arrays.copyOf(material, SHOWN_BYTES);
    return List.of(
        HexFormat.of().formatHex(begin),
        HexFormat.of().withUpperCase().formatHex(begin),
        Base64.getEncoder().withoutPadding().encodeToString(material).substring(0, SHOWN_BYTES),
        new String(begin, ISO_8859_1),
        Arrays.toString(begin).replace("]", ""));
  }

  private static List<String> flagsThatLogEverything(Path directory) throws IOException {
    Path logback = directory.resolve("logback.xml");
    Files.writeString(
        logback,
        """
        <configuration>
          <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
            <encoder><pattern>%level %logger %msg%n</pattern></encoder>
          </appender>
          <root level="ALL"><appender-ref ref="OUT"/></root>
        </configuration>
        """);
    Path jul = directory.resolve("logging.properties");
    Files.writeString(
        jul,
        """
        handlers = java.util.logging.ConsoleHandler
        .level = ALL
        java.util.logging.ConsoleHandler.level = ALL
        """);
    return List.of(
        "-Dlogback.configurationFile=" + logback, "-Djava.util.logging.config.file=" + jul);
  }
}
