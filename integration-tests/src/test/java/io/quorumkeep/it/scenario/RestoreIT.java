// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.JsonFormat;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.client.console.ConsoleServer;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.kafka.SharedBroker;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.Restore;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with Kafka and a witness is backed up, forbids many things, and loses its disk. */
@Tag("kafka")
class RestoreIT {
  @RegisterExtension static final SharedBroker KAFKA = new SharedBroker();

  private static final String KEYS = "namespaces/pay/keys/";
  private static final String ADMIN = LocalCluster.ADMIN;
  private static final String OLD_TOPIC = "audit.local";
  private static final byte[] PLAINTEXT = "4111".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NO_CONTEXT = new byte[0];

  @TempDir static Path directory;
  private static LocalWitness witness;
  private static LocalCluster cluster;
  private static HttpClient https;

  /** The node that commands and clients talk to. */
  private static NodeProcess node;

  private static String revokedSecret = "";
  private static String validSecret = "";
  private static String revokedToken = "";
  private static byte[] ofFirstVersion = new byte[0];
  private static byte[] ofLostVersion = new byte[0];
  private static long earlierRecord;
  private static long witnessed;

  @BeforeAll
  static void loseCluster() throws Exception {
    witness = new LocalWitness(directory);
    cluster = ReusedJvms.cluster(directory.resolve("cluster"), ClusterOptions.oneNode());
    List.of("app", "fired", "second").forEach(cluster::addClient);
    https = httpsClient();
    node = configured(cluster.node("node-1"), OLD_TOPIC);
    cluster.start();
    try (QuorumkeepClient admin = client(ADMIN)) {
      prepare(admin);
      run("backup create --to ~/backup");
      restrict(admin);
      assertAllIsForbidden();
      witnessed = witness.cosign(admin).sequence();
    }
    topic(OLD_TOPIC).awaitRecord(witnessed);
    node.stop();
    node.loseDisk();
    run("backup unlock ~/backup --out ~/unlocked --recovery-key " + cluster.recoveryKey());
  }

  private static void prepare(QuorumkeepClient admin) throws Exception {
    for (String key : List.of("card", "leaked", "paused", "denied", "rescued", "doomed", "gone")) {
      run("key create pay/" + key);
    }
    for (String name : List.of("app", "fired")) {
      grant(name, name, "--resource pay/* --permission retrieve-key");
    }
    grant("second", "second", "--resource * --permission approve-proposal,list-proposals");
    revokedSecret = issue(admin, "billing");
    validSecret = issue(admin, "shop");
    revokedToken =
        logIn("shop", validSecret).body().replaceAll("(?s).*\"client_token\": ?\"(.+?)\".*", "$1");
    assertThat(statusWith(revokedToken)).isEqualTo(200);
    ofFirstVersion =
        admin
            .withReceipts(receipt -> earlierRecord = receipt.auditSequence())
            .encrypt(KEYS + "card", PLAINTEXT, NO_CONTEXT);
    run("key destroy pay/rescued --in 7d --yes");
    run("key destroy pay/doomed --in 7d --yes");
  }

  private static void restrict(QuorumkeepClient admin) {
    run("key rotate pay/card");
    ofLostVersion = admin.encrypt(KEYS + "card", PLAINTEXT, NO_CONTEXT);
    run("key create pay/later");
    run("grant revoke fired --yes");
    run("credential revoke billing --yes");
    run("credential revoke-tokens --yes --principal " + LocalCluster.principal("shop"));
    run("key revoke pay/leaked --reason key-compromise --yes");
    run("key suspend pay/paused");
    grant("not-that", "app", "--deny --resource pay/denied --permission retrieve-key");
    run("key keep pay/rescued");
    run("proposal create destroy-key pay/gone --id gone --reason unused");
    runAs("second", "proposal approve gone --yes");
    run("key destroy pay/gone --now --proposal gone --yes");
  }

  @AfterEach
  void stopNode() {
    node.stop();
  }

  @AfterAll
  static void stop() throws Exception {
    for (AutoCloseable part : Arrays.asList(cluster, witness)) {
      if (part != null) {
        part.close();
      }
    }
  }

  @Test
  void givenTrail_whenRestored_thenNothingIsWorseAndTheLossIsNamed() throws Exception {
    Instant restoredAt = Instant.now();

    String printed = restore("restored", "--trail", "kafka:" + OLD_TOPIC);

    assertThat(printed).contains("later", "card", "leaked", "paused", "doomed", "fired");
    assertAllIsForbidden();
    try (QuorumkeepClient admin = client(ADMIN)) {
      assertNoKeyIsDestroyed(admin, restoredAt);
      assertNoNameIsReused(admin);
      assertLossIsNamed(admin, restoredAt);
    }
    run("audit keys --out ~/restored.keys");
    run("audit prove " + earlierRecord + " --out ~/earlier.proof");
    assertThat(run("audit check-proof ~/earlier.proof --trust ~/restored.keys"))
        .contains("ENCRYPT", KEYS + "card");
    assertSecondRestoreHonorsBothTrails();
  }

  private static void assertSecondRestoreHonorsBothTrails() throws IOException {
    run("key suspend pay/card");
    try (QuorumkeepClient admin = client(ADMIN)) {
      long last = Collections.max(ChaosInvariants.verifiedTrail(admin).keySet());
      topic("audit.restored").awaitRecord(last);
    }
    node.stop();

    restore("again", "--trail", "kafka:" + OLD_TOPIC, "--trail", "kafka:audit.restored");

    assertRefused("app", "card", "KEY_STATE_FORBIDS");
    assertRefused("fired", "rescued", "PERMISSION_DENIED");
  }

  @Test
  void givenWitnessButNoTrail_whenRestored_thenKeysAreHeldUntilTheLossIsAccepted()
      throws Exception {
    assertThat(restore("held")).contains("accept-loss");

    assertRefused("app", "card", "LOSS_NOT_ACCEPTED");
    assertRefused("fired", "card", "LOSS_NOT_ACCEPTED");
    try (QuorumkeepClient admin = client(ADMIN)) {
      Restore held = shownByConsole(admin);
      assertThat(held.getHeld()).isTrue();
      assertThat(held.getLostRecords()).isGreaterThan(witnessed - held.getAuditSequence());
      assertThat(held.getReplayedRecords()).isZero();
      assertThat(attemptAs("app", "cluster accept-loss --reason impatient").printed())
          .contains("PERMISSION_DENIED");

      run("cluster accept-loss --reason reviewed");

      Restore accepted = shownByConsole(admin);
      assertThat(accepted.getHeld()).isFalse();
      assertThat(
              requireNonNull(ChaosInvariants.verifiedTrail(admin).get(accepted.getAcceptedIn()))
                  .getOperation())
          .isEqualTo("ACCEPT_LOSS");
      assertThat(admin.decrypt(ofFirstVersion, NO_CONTEXT)).isEqualTo(PLAINTEXT);
      assertThat(admin.admin().rotateKey(CommonRequests.rotateKey(KEYS + "card")).getKey())
          .satisfies(key -> assertThat(key.getCurrentVersion()).isGreaterThan(1_000));
    }
  }

  @Test
  void givenEmptyDisk_whenStartedWithoutARestore_thenCallersLearnThatNoClusterFormed()
      throws Exception {
    node = cluster.node("node-1");

    node.start();

    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .untilAsserted(() ->
            assertThat(attemptAs(ADMIN, "key create pay/card --if-missing --timeout 3s").printed())
                .contains("CLUSTER_NOT_FORMED"));
  }

  /** Holds for the old cluster at its end, and for the restored one. */
  private static void assertAllIsForbidden() throws Exception {
    assertRefused("fired", "card", "PERMISSION_DENIED");
    assertRefused("app", "denied", "PERMISSION_DENIED");
    assertRefused("app", "leaked", "KEY_STATE_FORBIDS");
    assertRefused("app", "paused", "KEY_STATE_FORBIDS");
    assertRefused("app", "doomed", "DESTRUCTION_SCHEDULED");
    assertRefused("app", "gone", "KEY_STATE_FORBIDS", "DESTRUCTION_SCHEDULED");
    assertThat(logIn("billing", revokedSecret).statusCode()).isBetween(400, 403);
    assertThat(statusWith(revokedToken)).isEqualTo(401);

    assertThat(logIn("shop", validSecret).statusCode()).isEqualTo(200);
    try (QuorumkeepClient app = client("app")) {
      app.retrieve(KEYS + "card").close();
      app.retrieve(KEYS + "rescued").close();
    }
  }

  private static void assertNoKeyIsDestroyed(QuorumkeepClient admin, Instant restoredAt) {
    assertThat(run("key list pay")).contains("gone").doesNotContain("DESTROYED");
    long due =
        admin
            .admin()
            .getKey(CommonRequests.getKey(KEYS + "doomed"))
            .getKey()
            .getScheduledDestructionTime()
            .getSeconds();
    assertThat(Instant.ofEpochSecond(due)).isAfter(restoredAt.plus(Duration.ofDays(13)));
    run("key keep pay/doomed");
    admin.retrieve(KEYS + "doomed").close();
  }

  private static void assertNoNameIsReused(QuorumkeepClient admin) {
    assertThat(attemptAs(ADMIN, "key create pay/later").printed()).contains("KEY_ALREADY_EXISTS");
    assertThat(attemptAs(ADMIN, "key create pay/later --if-missing").exitCode()).isNotZero();

    int next =
        admin
            .admin()
            .rotateKey(CommonRequests.rotateKey(KEYS + "card"))
            .getKey()
            .getCurrentVersion();

    assertThat(next).isGreaterThan(1_000);
    assertThatThrownBy(() -> admin.decrypt(ofLostVersion, NO_CONTEXT))
        .hasMessageContaining("KEY_VERSION_NOT_FOUND");
    assertThat(admin.decrypt(ofFirstVersion, NO_CONTEXT)).isEqualTo(PLAINTEXT);
    assertThat(admin.decrypt(admin.encrypt(KEYS + "card", PLAINTEXT, NO_CONTEXT), NO_CONTEXT))
        .isEqualTo(PLAINTEXT);
  }

  private static void assertLossIsNamed(QuorumkeepClient admin, Instant restoredAt)
      throws Exception {
    Restore shown = shownByConsole(admin);
    long lost = topic(OLD_TOPIC).read().lastSequence() - shown.getAuditSequence() + 1;
    assertThat(shown.getLossKnown()).isTrue();
    assertThat(shown.getLostRecords()).isEqualTo(lost);
    assertThat(shown.getReplayedRecords()).isEqualTo(lost);
    assertThat(shown.getHeld()).isFalse();

    AuditRecord record =
        requireNonNull(ChaosInvariants.verifiedTrail(admin).get(shown.getAuditSequence()));
    assertThat(record.getOperation()).isEqualTo("RESTORE_BACKUP");
    assertThat(record.getTime().getSeconds()).isGreaterThanOrEqualTo(restoredAt.getEpochSecond());
    topic("audit.restored").awaitRecord(shown.getAuditSequence() + 1);

    assertThat(run("report pci 3.7").replaceAll("\\s+", " "))
        .contains("Lost records: at least " + lost + ".", "restrictions: " + lost + ".");
  }

  /** Restores the backup as a new cluster, and starts that. Returns what the command printed. */
  private static String restore(String name, String... flags) throws IOException {
    node = configured(cluster.successor(name), "audit." + name);
    List<String> words =
        words("restore --from ~/backup --key ~/unlocked --config " + node.config());
    words.addAll(List.of(flags));
    CommandRun restore = CommandRun.ofServer(words.toArray(String[]::new));
    assertThat(restore.exitCode()).as(restore.output()).isZero();
    node.start();
    LocalCluster.awaitReady(node);
    return restore.output();
  }

  private static NodeProcess configured(NodeProcess fresh, String topic) throws IOException {
    witness.configure(fresh, VerifiedTopic.create(KAFKA.broker(), topic).setting());
    fresh.openHttp();
    return fresh;
  }

  private static VerifiedTopic topic(String name) {
    return new VerifiedTopic(KAFKA.broker(), name);
  }

  /** The only restore, as the pages of the console get it. */
  private static Restore shownByConsole(QuorumkeepClient admin) throws Exception {
    try (ConsoleServer console =
        ConsoleServer.start(admin.admin(), LocalCluster.principal(ADMIN), 0)) {
      URI address = console.address();
      String secret = address.getFragment().substring("secret=".length());
      String json =
          send(HttpRequest.newBuilder(address.resolve("/v1/cluster"))
                  .header("Authorization", "Bearer " + secret))
              .body();
      GetClusterStatusResponse.Builder status = GetClusterStatusResponse.newBuilder();
      JsonFormat.parser().merge(json, status);
      assertThat(status.getRestoresList()).hasSize(1);
      return status.getRestores(0);
    }
  }

  private static void assertRefused(String who, String key, String... reasons) {
    try (QuorumkeepClient client = client(who)) {
      assertThatThrownBy(() -> client.retrieve(KEYS + key).close(), "%s retrieves %s", who, key)
          .isInstanceOfSatisfying(
              QuorumkeepException.class, e -> assertThat(e.reason()).isIn(List.of(reasons)));
    }
  }

  private static QuorumkeepClient client(String who) {
    return QuorumkeepClient.builder()
        .nodes(node.clientAddress())
        .identity(cluster.clientCertificate(who), cluster.clientKey(who))
        .trust(cluster.clientCa())
        .retrieveDeadline(ChaosInvariants.TIMEOUT)
        .adminDeadline(ChaosInvariants.TIMEOUT)
        .build();
  }

  private static void grant(String id, String client, String flags) {
    run("grant create " + id + " --principal " + LocalCluster.principal(client) + " " + flags);
  }

  private static String issue(QuorumkeepClient admin, String id) {
    CreateCredentialRequest request =
        CreateCredentialRequest.newBuilder()
            .setCredentialId(id)
            .setPrincipal(LocalCluster.principal(id))
            .build();
    return admin.admin().createCredential(request).getSecret().toStringUtf8();
  }

  private static String run(String command) {
    return runAs(ADMIN, command);
  }

  private static String runAs(String who, String command) {
    InProcessCli run = attemptAs(who, command);
    assertThat(run.exitCode()).as("%s: %s", command, run.printed()).isZero();
    return run.printed();
  }

  private static InProcessCli attemptAs(String who, String command) {
    Map<String, String> environment =
        Map.of(
            "QUORUMKEEP_NODES", node.clientAddress(),
            "QUORUMKEEP_CA", cluster.clientCa().toString(),
            "QUORUMKEEP_CERT", cluster.clientCertificate(who).toString(),
            "QUORUMKEEP_KEY", cluster.clientKey(who).toString());
    return InProcessCli.run(environment, directory, words(command));
  }

  private static List<String> words(String command) {
    return new ArrayList<>(
        Stream.of(command.split(" ", -1))
            .map(word -> word.startsWith("~/") ? directory + word.substring(1) : word)
            .toList());
  }

  private static HttpResponse<String> logIn(String id, String secret) throws Exception {
    String body = "{\"role_id\":\"" + id + "\",\"secret_id\":\"" + secret + "\"}";
    return send(
        HttpRequest.newBuilder(URI.create(node.url() + "/v1/auth/approle/login"))
            .header("X-Vault-Request", "true")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private static int statusWith(String token) throws Exception {
    return send(HttpRequest.newBuilder(URI.create(node.url() + "/v1/token"))
            .header("Authorization", "Bearer " + token))
        .statusCode();
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return https.send(
        request.timeout(ChaosInvariants.TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
  }

  private static HttpClient httpsClient() throws IOException, GeneralSecurityException {
    KeyStore anchors = KeyStore.getInstance(KeyStore.getDefaultType());
    anchors.load(null, null);
    try (InputStream ca = Files.newInputStream(cluster.clientCa())) {
      anchors.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(ca));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(anchors);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    return HttpClient.newBuilder().sslContext(tls).version(HttpClient.Version.HTTP_1_1).build();
  }
}
