// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.client.console.ConsoleServer;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.CheckpointServiceGrpc;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.CredentialServiceGrpc;
import io.quorumkeep.v1.GetCheckpointRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A node in this process with a hundred days of history, which end now. */
final class ConsoleFixture implements AutoCloseable {
  static final String DOMAIN = "spiffe://quorumkeep.test/";
  static final int DAYS = 100;

  private final Instant start =
      Instant.now().truncatedTo(ChronoUnit.MINUTES).minus(Duration.ofDays(DAYS));
  private final SingleNode node;
  private final ApiFixture api;
  private final List<ConsoleServer> consoles = new ArrayList<>();
  private final List<QuorumkeepClient> clients = new ArrayList<>();
  private final Path home;

  /** On a given node, without the history. */
  ConsoleFixture(Path home, SingleNode node) {
    this.home = home;
    this.node = node;
    this.api = ApiFixture.of(node);
  }

  ConsoleFixture(Path home) throws IOException {
    this.home = home;
    this.node = SingleNode.standingAt(start);
    node.reportHealth(day(DAYS + 20));
    this.api = ApiFixture.of(node);
    run(
        String.format(
            Locale.ROOT,
            """
            quorumkeep key create pay/card --owner 'Team Payments' --label team=pay --label scope=pci \
              --description 'Card numbers at rest' --rotate-every 55d --max-operations 1000
            quorumkeep key create pay/iban --owner 'Team Bank' --label team=bank --protect-for 112d
            quorumkeep key create pay/receipts --algorithm ed25519 --owner 'Team Payments'
            quorumkeep key create pay/root --exportable false --deletable false --owner Security
            quorumkeep key create pay/terminal --label team=pay --pre-active
            quorumkeep key create pay/legacy --algorithm aes-128 --owner 'Team Bank'
            quorumkeep key suspend pay/legacy
            quorumkeep grant create payments --principal spiffe://quorumkeep.test/app/payments \
              --resource 'pay/*' --permission retrieve-key,encrypt
            quorumkeep grant create not-iban --deny --principal 'spiffe://quorumkeep.test/app/*' \
              --resource pay/iban --permission retrieve-key
            quorumkeep grant create books --principal spiffe://quorumkeep.test/app/books \
              --resource pay/card --permission retrieve-key-version --network 127.0.0.0/8
            quorumkeep grant create migration --principal spiffe://quorumkeep.test/job/migration \
              --resource pay/card --permission retrieve-key --until %s
            quorumkeep grant create approver --principal spiffe://quorumkeep.test/approver \
              --resource '*' --permission approve-proposal,create-proposal,list-proposals
            quorumkeep proposal create destroy-key pay/legacy --id too-early --reason 'Not needed'
            """,
            day(40)));
    for (int day = 1; day <= DAYS; day++) {
      node.pass(Duration.ofDays(1));
      for (int use = 0; day > 60 && use <= day * day % 7; use++) {
        retrieve("app/payments", "card");
      }
      if (day % 10 == 0) {
        retrieve("app/books", "card/versions/1");
      }
      if (day == 25 || day == 26) {
        retrieve("job/migration", "card");
      }
    }
    run(
        "approver",
        "quorumkeep proposal create destroy-key pay/legacy --id retire-legacy --reason Moved");
    ApiFixture.refusal(catchThrowable(() -> retrieve("app/payments", "iban")));
    ApiFixture.refusal(catchThrowable(() -> retrieve("job/migration", "card")));
  }

  /** So many days after the start. */
  Instant day(int number) {
    return start.plus(Duration.ofDays(number));
  }

  void retrieve(String who, String key) {
    var unused =
        RetrievalServiceGrpc.newBlockingStub(api.client(who))
            .retrieveKey(
                RetrieveKeyRequest.newBuilder().setName("namespaces/pay/keys/" + key).build());
  }

  void createKey(String namespace, String id) {
    var unused =
        KeyServiceGrpc.newBlockingStub(api.client("admin"))
            .createKey(
                CreateKeyRequest.newBuilder()
                    .setParent("namespaces/" + namespace)
                    .setKeyId(id)
                    .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
                    .build());
  }

  void logIn(String who) {
    var unused =
        CredentialServiceGrpc.newBlockingStub(api.client(who))
            .createToken(CreateTokenRequest.getDefaultInstance());
  }

  void signCheckpoint() {
    var unused =
        CheckpointServiceGrpc.newBlockingStub(api.client("admin"))
            .getCheckpoint(GetCheckpointRequest.newBuilder().setFresh(true).build());
  }

  /** Starts a console with the identity of a person, and returns what to open. */
  String console(String who) throws IOException {
    Path certificate = Path.of(api.environment(who).get("QUORUMKEEP_CERT"));
    return addressOf(ConsoleServer.start(client(who).admin(), DOMAIN + who, certificate, 0));
  }

  /** Test certificates are short-lived, so a console that checks them always warns. */
  String consoleWithoutCertificateCheck(String who) throws IOException {
    return addressOf(ConsoleServer.start(client(who).admin(), DOMAIN + who, 0));
  }

  private QuorumkeepClient client(String who) throws IOException {
    Map<String, String> settings = api.environment(who);
    QuorumkeepClient client =
        QuorumkeepClient.builder()
            .nodes(settings.get("QUORUMKEEP_NODES"))
            .identity(
                Path.of(settings.get("QUORUMKEEP_CERT")), Path.of(settings.get("QUORUMKEEP_KEY")))
            .trust(Path.of(settings.get("QUORUMKEEP_CA")))
            .build();
    clients.add(client);
    return client;
  }

  private String addressOf(ConsoleServer console) {
    consoles.add(console);
    return console.address().toString();
  }

  String run(String script) throws IOException {
    return run("admin", script);
  }

  /** Has a real shell cut commands into words, runs them, and returns what they printed. */
  String run(String who, String script) throws IOException {
    Process shell = new ProcessBuilder("bash").redirectErrorStream(true).start();
    try (var in = shell.outputWriter(StandardCharsets.UTF_8)) {
      in.write("quorumkeep() { printf '%s\\037' \"$@\"; printf '\\036'; }\n" + script + "\n");
    }
    String commands = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(commands).as(script).endsWith("\037\036");
    StringBuilder printed = new StringBuilder();
    for (String command : commands.split("\037\036", 0)) {
      List<String> words = List.of(command.split("\037", -1));
      InProcessCli run = InProcessCli.run(api.environment(who), home, words);
      // A single node has gaps.
      int expected = words.equals(List.of("cluster", "check")) ? 1 : 0;
      assertThat(run.exitCode()).as("%s: %s", words, run.printed()).isEqualTo(expected);
      printed.append(run.printed());
    }
    return printed.toString().replaceAll("\\s+", " ");
  }

  /** What the last record that is no read says, without who, when and from where. */
  String lastChange() {
    ListAuditRecordsRequest recent =
        ListAuditRecordsRequest.newBuilder()
            .setFromSequence(Math.max(1, node.auditSequence() - 49))
            .build();
    AuditRecord last =
        AuditServiceGrpc.newBlockingStub(api.client("admin"))
            .listAuditRecords(recent)
            .getRecordsList()
            .stream()
            .filter(record -> !record.getOperation().matches("(GET|LIST|READ)_.*|LOG_IN"))
            .reduce((earlier, later) -> later)
            .orElseThrow();
    return List.of(last.getOperation(), last.getResource(), last.getDecision())
        + last.getDetailsList().stream()
            .map(detail -> detail.getName() + "=" + detail.getValue())
            .sorted()
            .toList()
            .toString();
  }

  @Override
  public void close() {
    consoles.forEach(ConsoleServer::close);
    clients.forEach(QuorumkeepClient::close);
    api.close();
  }
}
