// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorumkeep.node.runtime.config.HostAndPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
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
          # reported | stored     | running | first finding
          abc        | abc        | true    | ok +node +runs version 1
          abc        | def        | false   | notice +node +it is not running.*
          abc        | missing    | false   | notice +node +it is not running.*
          abc        | unreadable | true    | notice +node .*unknown whether.*cannot be read.*
          none       | abc        | true    | notice +node .*unknown whether.*ports were not checked.*
          """)
  void givenANodeThatAnswers_whenExamined_thenOnlyAnEqualNameShowsThatItIsThisOne(
      String reported, String stored, boolean running, String first) throws IOException {
    Path file = directory.resolve("disk-name");
    if (stored.equals("unreadable")) {
      Files.createDirectory(file);
    } else if (!stored.equals("missing")) {
      Files.writeString(file, stored);
    }
    String disk = "quorumkeep_disk_info{disk=\"" + reported + "\"} 1.0\n";

    RunningNodeCheck node =
        examine(
            "quorumkeep_build_info{version=\"1\"} 1.0\n" + (reported.equals("none") ? "" : disk));

    assertThat(node.isRunning()).isEqualTo(running);
    assertThat(node.findings("1").get(0).line()).matches(first);
  }

  private RunningNodeCheck examine(String metrics) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    HttpServer server = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
    server.createContext(
        "/metrics",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(metrics.getBytes(UTF_8));
          }
        });
    server.start();
    try {
      return RunningNodeCheck.of(
          new HostAndPort(loopback.getHostAddress(), server.getAddress().getPort()), directory);
    } finally {
      server.stop(0);
    }
  }
}
