// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorumkeep.node.runtime.config.HostAndPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunningNodeCheckTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # reported | stored | readyz | peer port | running | findings
          abc   | abc        | passed | taken | true  | ok +node +runs version 1
          abc   | abc        | failed | free  | true  | ok +node +runs version 1
          abc   | abc        | none   | taken | true  | ok .*BROKEN +readiness .*not answer.*
          abc   | abc        | passed | free  | false | notice +node +it is not running.*
          abc   | def        | passed | taken | false | notice +node +it is not running.*
          abc   | missing    | passed | taken | false | notice +node +it is not running.*
          abc   | unreadable | passed | taken | true  | BROKEN +node +it is unknown whether.*
          none  | abc        | passed | taken | true  | notice +node +it is unknown whether.*
          none  | abc        | passed | free  | false | notice +node +it is not running.*
          other | abc        | none   | taken | false | notice +node +it is not running.*
          """)
  void givenAServerOnTheOperationsPort_whenExamined_thenOnlyEvidenceMakesItThisNode(
      String reported,
      String stored,
      String readyz,
      String peerPort,
      boolean running,
      String findings)
      throws IOException {
    Path file = directory.resolve("disk-name");
    if (stored.equals("unreadable")) {
      Files.createDirectory(file);
    } else if (!stored.equals("missing")) {
      Files.writeString(file, stored);
    }
    String version = "quorumkeep_build_info{version=\"1\"} 1.0\n";
    String metrics =
        switch (reported) {
          case "other" -> "up 1\n";
          case "none" -> version;
          default -> version + "quorumkeep_disk_info{disk=\"" + reported + "\"} 1.0\n";
        };
    String readiness = readyz.equals("none") ? "" : "readyz check " + readyz + "\n";

    RunningNodeCheck node =
        examine(Map.of("/metrics", metrics, "/readyz", readiness), peerPort.equals("free"));

    assertThat(node.isRunning()).isEqualTo(running);
    assertThat(node.findings("1").stream().map(Finding::line).collect(joining(" ")))
        .matches(findings);
  }

  private RunningNodeCheck examine(Map<String, String> pages, boolean isPeerPortFree)
      throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    HttpServer server = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
    pages.forEach((path, text) ->
        server.createContext(
            path,
            exchange -> {
              try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(text.getBytes(UTF_8));
              }
            }));
    server.start();
    try {
      return RunningNodeCheck.of(
          new HostAndPort(loopback.getHostAddress(), server.getAddress().getPort()),
          directory,
          () -> isPeerPortFree);
    } finally {
      server.stop(0);
    }
  }
}
