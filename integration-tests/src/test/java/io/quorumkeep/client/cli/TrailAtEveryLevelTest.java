// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.cli.io.Terminal;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands find the same records whether the cluster searches and waits, or they must. */
@Tag("slow")
class TrailAtEveryLevelTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  @TempDir Path home;

  @ParameterizedTest
  @ValueSource(ints = {8, 9})
  void givenRefusalsOnThreeDays_whenSearched_thenTheWantedAreShown(int level) throws IOException {
    SingleNode node = SingleNode.startAt(level);
    try (ApiFixture api = ApiFixture.of(node)) {
      for (String day : List.of("one", "two", "three")) {
        node.advance(Duration.ofDays(1));
        run(api, "shop", "key get pay/" + day);
        run(api, "batch", "key get hr/" + day);
      }
      Instant now = Instant.now();
      String since = " --since " + now.plus(Duration.ofHours(36));
      String until = " --until " + now.plus(Duration.ofHours(60));

      assertThat(keys(api, "audit tail --resource pay -n 2")).containsExactly("two", "three");
      assertThat(keys(api, "audit tail --resource pay" + until)).containsExactly("one", "two");
      assertThat(keys(api, "audit tail --decision denied" + since + until))
          .containsExactly("two", "two");
      assertThat(run(api, "admin", "audit tail -n 2 -o json").printed().split("\"sequence\"", -1))
          .hasSize(3);
      // A cluster that cannot search does not say what it covers, so "none" is not certain.
      InProcessCli none = run(api, "admin", "audit tail --operation retrieve-key");
      assertThat(none.printed()).doesNotContain("/keys/");
      assertThat(none.exitCode()).isEqualTo(level == 8 ? 10 : 0);
      assertThat(keys(api, "access explain --principal spiffe://quorumkeep.test/batch" + since))
          .containsExactly("two", "three");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 9})
  void givenAFollower_whenARequestIsRefused_thenItIsShown(int level) throws Exception {
    SingleNode node = SingleNode.startAt(level);
    try (ApiFixture api = ApiFixture.of(node)) {
      ByteArrayOutputStream shown = new ByteArrayOutputStream();
      PrintStream out = new PrintStream(shown, true, UTF_8);
      Terminal terminal =
          new Terminal(
              InputStream.nullInputStream(),
              out,
              out,
              false,
              false,
              api.environment("admin"),
              home,
              true);
      Thread follower =
          new Thread(
              () -> QuorumkeepCli.run(terminal, "audit", "tail", "-f", "--decision", "denied"));
      follower.start();
      try {
        for (String key : List.of("first", "second")) {
          run(api, "shop", "key get pay/" + key);
          await().atMost(TIMEOUT).until(() -> shown.toString(UTF_8).contains(key));
        }
        assertThat(shown.toString(UTF_8).lines()).hasSize(3);
      } finally {
        follower.interrupt();
        follower.join(TIMEOUT.toMillis());
      }
    }
  }

  private List<String> keys(ApiFixture api, String command) throws IOException {
    InProcessCli run = run(api, "admin", command);
    assertThat(run.exitCode()).as(run.printed()).isZero();
    return run.printed()
        .lines()
        .filter(line -> line.contains("/keys/") && !line.startsWith("cause"))
        .map(line -> line.replaceFirst(".*/keys/(\\w+).*", "$1"))
        .toList();
  }

  private InProcessCli run(ApiFixture api, String person, String command) throws IOException {
    return InProcessCli.run(api.environment(person), home, List.of(command.split(" ", -1)));
  }
}
