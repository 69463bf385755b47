// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** A node whose clock stands still, with a past that gives each kind of evidence a line. */
final class ReportFixture implements AutoCloseable {
  /** What a caller may write, and no format must take for more than text. */
  static final String OWNER =
      "=1+1;@SUM(A1) <script>\"x\"</script> Zoë 鍵 \u202Egnp quorumkeep-proof:";

  private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

  final SingleNode node = SingleNode.standingAt(Instant.parse("2030-01-01T00:00:00Z"));
  private final ApiFixture api = ApiFixture.of(node);
  private final Path home;
  private int files;

  ReportFixture(Path home) {
    this.home = home;
    admin("key create pay/card --owner '" + OWNER + "'");
    admin("key create lab/old --algorithm EC_P256");
    grant("app", "pay/card", "retrieve-key");
    run("app", "key retrieve pay/card --out " + file("key"));
    admin("key rotate pay/card");
    admin("key revoke pay/card/1 --reason key-compromise --yes");
    admin("evidence accept-custody --person Ada --custody 'share 2' --duties 'Keep it safe'");
    admin("evidence drill --exercise restore --outcome passed");
    admin("evidence root-key");
  }

  void grant(String person, String resource, String permissions) {
    admin(
        String.format(
            Locale.ROOT,
            "grant create g%d --principal spiffe://quorumkeep.test/%s --resource %s"
                + " --permission %s",
            ++files,
            person,
            resource,
            permissions));
  }

  void admin(String command) {
    run("admin", command);
  }

  void run(String person, String command) {
    InProcessCli run = attempt(person, command);
    assertThat(run.exitCode()).as(run.printed()).isZero();
  }

  InProcessCli attempt(String person, String command) {
    List<String> words =
        WORD.matcher(command)
            .results()
            .map(word -> word.group(1) == null ? word.group() : word.group(1))
            .toList();
    return InProcessCli.run(environment(person), home, words);
  }

  QuorumkeepClient client(String person) {
    Map<String, String> settings = environment(person);
    return QuorumkeepClient.builder()
        .nodes(Objects.requireNonNull(settings.get("QUORUMKEEP_NODES")))
        .identity(Path.of(settings.get("QUORUMKEEP_CERT")), Path.of(settings.get("QUORUMKEEP_KEY")))
        .trust(Path.of(settings.get("QUORUMKEEP_CA")))
        .build();
  }

  /** The name of a file that is not there yet. */
  Path file(String ending) {
    return home.resolve("file-" + ++files + "." + ending);
  }

  Path report(String person, String arguments, ReportFormat format) {
    Path file = file(format.name().toLowerCase(Locale.ROOT));
    run(person, "report " + arguments + " --out " + file);
    return file;
  }

  /** A file with the keys of the checkpoints. */
  Path trust() {
    admin("audit checkpoint --fresh");
    Path file = file("keys");
    admin("audit keys --out " + file);
    return file;
  }

  private Map<String, String> environment(String person) {
    try {
      return api.environment(person);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    api.close();
  }
}
