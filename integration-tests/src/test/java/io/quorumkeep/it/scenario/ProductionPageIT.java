// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.it.kafka.SharedBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands for machines in docs/operations/production.md, on loopback hosts. */
@Tag("kafka")
class ProductionPageIT {
  @RegisterExtension static final SharedBroker KAFKA = new SharedBroker();

  private static final Path PAGE =
      Path.of(System.getProperty("basedir", "."), "../docs/operations/production.md");
  private static final Pattern BLOCK = Pattern.compile("(?s)```(sh|yaml)\\n(.*?)```");
  private static final int MAX_COMMANDS = 12;

  /** Nodes ask their witness once a minute, and a cold witness may answer too late at first. */
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** The page tells people to wait before these, or to repeat them. */
  private static final Pattern WAITS =
      Pattern.compile("quorumkeep (apply|audit keys|backup drill|cluster check).*");

  @TempDir Path directory;

  @Test
  void givenThreeHosts_whenThePageIsFollowed_thenTheCheckIsCleanUntilASafeguardIsTakenAway()
      throws Exception {
    try (TestHosts hosts = new TestHosts(directory, KAFKA.broker().bootstrapServers())) {
      List<MatchResult> blocks = blocks(PAGE, "## On machines");
      assertThat(
              blocks.stream()
                  .filter(block -> block.group(1).equals("sh"))
                  .flatMap(block -> commands(block).stream()))
          .hasSizeLessThanOrEqualTo(MAX_COMMANDS);

      String output = follow(blocks, hosts);

      assertThat(output).contains("no open gaps, 0 accepted, 3 unknown");
      succeed(hosts, "quorumkeep proposal list");
      succeed(hosts, "quorumkeep proposal list --config production/clients/approver/client.env");
      assertThat(succeed(hosts, "quorumkeep cluster check")).contains("0 accepted, 2 unknown");
      assertThat(hosts.doctor("node-1").output())
          .containsPattern("ok +kafka ")
          .containsPattern("ok +witness ");
      renewAndReplaceAHost(hosts);
      hosts.stop("quorumkeep-witness");
      succeed(hosts, "quorumkeep key create pay/card");
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(3))
          .untilAsserted(() ->
              assertThat(hosts.run("quorumkeep cluster check").output())
                  .containsPattern("witnesses +GAP"));
      assertThat(hosts.doctor("node-2").output()).containsPattern("BROKEN +witness ");
    }
  }

  private static void renewAndReplaceAHost(TestHosts hosts) throws IOException {
    String before = Files.readString(hosts.etc("node-1").resolve("peer.pem"));
    for (String heading : List.of("## Renew the certificates", "## Replace a host")) {
      follow(blocks(PAGE.resolveSibling("procedures.md"), heading), hosts);
    }

    assertThat(hosts.etc("node-1").resolve("peer.pem")).content().isNotEqualTo(before);
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(3))
        .untilAsserted(() ->
            assertThat(hosts.run("quorumkeep cluster status").output())
                .containsPattern("node-4 .*ready")
                .doesNotContain("not ready"));
  }

  /** Returns what the last command printed. */
  private static String follow(List<MatchResult> blocks, TestHosts hosts) throws IOException {
    String output = "";
    for (MatchResult block : blocks) {
      if (block.group(1).equals("yaml")) {
        hosts.writeSettings(block.group(2), output.strip());
        continue;
      }
      for (String command : commands(block)) {
        output = succeed(hosts, command);
      }
    }
    return output;
  }

  private static String succeed(TestHosts hosts, String command) throws IOException {
    if (!WAITS.matcher(command).matches()) {
      return outputOf(command, hosts.run(command));
    }
    String[] output = {""};
    await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(3))
        .untilAsserted(() -> output[0] = outputOf(command, hosts.run(command)));
    return output[0];
  }

  private static String outputOf(String command, CommandRun run) {
    assertThat(run.exitCode()).as("%s%n%s", command, run.output()).isZero();
    return run.output();
  }

  private static List<String> commands(MatchResult block) {
    return block
        .group(2)
        .replace("\\\n", "")
        .lines()
        .map(line -> line.replaceFirst(" +#.*", "").strip())
        .filter(line -> !line.isEmpty())
        .toList();
  }

  private static List<MatchResult> blocks(Path file, String heading) throws IOException {
    String page = Files.readString(file);
    int start = page.indexOf(heading + "\n");
    return BLOCK.matcher(page.substring(start, page.indexOf("\n##", start))).results().toList();
  }
}
