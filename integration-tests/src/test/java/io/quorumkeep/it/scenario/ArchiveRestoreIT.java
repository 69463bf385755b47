// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.DirectoryFolder;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.ContinuousBackup;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.tls.ClientTls;
import io.quorumkeep.tls.Pem;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.CredentialServiceGrpc;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.ListErasuresRequest;
import io.quorumkeep.v1.RotateRootKeysRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node under an off-site policy loses its recovery key, a segment, and then its disk. */
class ArchiveRestoreIT {
  private static final String KEYS = "namespaces/pay/keys/";
  private static final byte[] PLAINTEXT = "4111".getBytes(StandardCharsets.UTF_8);
  private static final CommandRun.Room ROOM =
      new CommandRun.Room(List.of(), ChaosInvariants.TIMEOUT);

  private final Path directory;
  private final Path archive;
  private final LocalCluster cluster;
  private final NodeProcess node;
  private final QuorumkeepClient client;

  ArchiveRestoreIT(@TempDir Path directory) {
    this.directory = directory;
    this.archive = directory.resolve("archive");
    this.cluster =
        ReusedJvms.cluster(directory.resolve("site"), ClusterOptions.oneNode()).openHttp();
    this.node = cluster.nodes().get(0);
    this.client = cluster.start().client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  @Test
  void givenReplacedRecoveryKey_whenTheSiteIsLost_thenThreeCommandsRestoreItWithoutScars()
      throws Exception {
    byte[] ciphertext;
    long segment;
    try (ContinuousBackup backup = new ContinuousBackup(cluster, archive.toString(), ROOM)) {
      backup.require(client.admin());
      replaceRecoveryKey();
      succeed("backup", "create", "--to=" + directory.resolve("backups/ancestor"));
      client
          .admin()
          .call(
              ClusterServiceGrpc.getRotateRootKeysMethod(),
              RotateRootKeysRequest.getDefaultInstance());
      client.admin().createKey(CommonRequests.createKey(KEYS + "before"));
      segment = new BackupArchive(new DirectoryFolder(archive)).requireHead().number() + 1;
      client.admin().rotateKey(CommonRequests.rotateKey(KEYS + "before"));
      client.admin().createKey(CommonRequests.createKey(KEYS + "card"));
      ciphertext = client.encrypt(KEYS + "card", PLAINTEXT, new byte[0]);
    }
    Crash.ofAll(cluster);
    Path trail = Files.copy(node.data().resolve("audit.ndjson"), directory.resolve("trail.ndjson"));
    node.loseDisk();
    Files.writeString(directory.resolve("site/passphrase"), "the passphrase of the new site");

    assertThat(
            restore(node, "--recovery-key=" + cluster.recoveryKey(), "--cluster-name=stolen")
                .output())
        .contains("encrypted for other recovery keys");
    assertThat(restore(cluster.successor("outdated"), shares()).output())
        .contains("the retired recovery key")
        .doesNotContain("archive is closed");
    assertHoleLosesNoName(segment);
    assertThat(rehearse("stale", "--trail=" + trail).output()).contains("accept-loss", "skips");

    assertKilledRestoreStartsNoNode();

    CommandRun restore = restore(node, shares("--cluster-name=second", "--complete"));
    assertThat(restore.exitCode()).as(restore.output()).isZero();
    assertThat(restore.output())
        .contains("No key that was in use is lost")
        .contains("Checked: this is where", "--deleted-cluster")
        .doesNotContain("accept-loss --reason");
    Matcher variables = Pattern.compile("(QUORUMKEEP_\\w+)=(\\S+)").matcher(restore.output());
    variables.results().forEach(each -> node.setVariable(each.group(1), each.group(2)));
    node.start();
    LocalCluster.awaitReady(node);
    try (ContinuousBackup next =
        new ContinuousBackup(cluster, directory.resolve("next").toString(), ROOM)) {
      next.require(client.admin());

      assertThat(client.decrypt(ciphertext, new byte[0])).isEqualTo(PLAINTEXT);
      assertThat(
              client
                  .admin()
                  .rotateKey(CommonRequests.rotateKey(KEYS + "card"))
                  .getKey()
                  .getCurrentVersion())
          .isEqualTo(2);
      client.admin().createKey(CommonRequests.createKey(KEYS + "after"));
      assertThat(status().getRestores(0).getLossKnown()).isTrue();
      assertThat(upsert()).isEqualTo(200);
      assertExpireCoversTheAncestor();
    }
  }

  private void replaceRecoveryKey() throws IOException {
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .until(() -> status().getOffsite().getRecoveryKeysCount() == 1);
    String old = status().getOffsite().getRecoveryKeys(0);
    Path keys = directory.resolve("recovery");
    succeed("recovery-key", "init", "--shares=3", "--threshold=2", "--out=" + keys);
    node.stop();
    withNewRecoveryKey(node).start();
    LocalCluster.awaitReady(node);

    awaitErasures(1);
    String current = status().getOffsite().getRecoveryKeys(0);
    assertThat(CommandRun.ofClient(cluster, "cluster", "status").output())
        .contains("archives/main opens with " + current, archive + ", on a local disk")
        .doesNotContain(old, "none lost");
  }

  private NodeProcess withNewRecoveryKey(NodeProcess any) throws IOException {
    Files.writeString(
        any.config(),
        Files.readString(any.config())
            .replace("../pki/recovery.pem", directory.resolve("recovery/recovery.pem").toString()));
    return any;
  }

  private void assertHoleLosesNoName(long segment) throws IOException {
    Path file = archive.resolve(String.format(Locale.ROOT, "log/%016d/%016d", 0, segment));
    Path aside = Files.move(file, directory.resolve("segment"));

    Matcher advice = Pattern.compile("record:[0-9]+").matcher(rehearse("refused").output());
    assertThat(advice.find()).isTrue();
    assertThat(rehearse("holed", "--until=" + advice.group()).output())
        .contains("lost key: " + KEYS + "card");

    Files.move(aside, file);
  }

  private void awaitErasures(int count) {
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .until(() ->
            client
                    .admin()
                    .listErasures(ListErasuresRequest.getDefaultInstance())
                    .getCertificatesCount()
                == count);
  }

  private void assertKilledRestoreStartsNoNode() throws IOException {
    String[] words = restoreCommand(node, shares("--cluster-name=second", "--complete"));
    Process restore = CommandRun.startServer(ROOM, directory.resolve("killed.log"), words);
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> Files.exists(node.data().resolve("store")));
    restore.destroyForcibly().onExit().join();

    CommandRun server = CommandRun.ofServer(ROOM, "server", "--config=" + node.config());
    assertThat(server.exitCode()).isNotZero();
    assertThat(server.output()).contains("interrupted");
  }

  private int upsert() throws Exception {
    Path ca = cluster.clientCa();
    String token =
        client
            .admin()
            .call(
                CredentialServiceGrpc.getCreateTokenMethod(),
                CreateTokenRequest.getDefaultInstance())
            .getSecret()
            .toStringUtf8();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.url() + "/v1/transit/encrypt/tenant9"))
            .header("X-Vault-Token", token)
            .timeout(ChaosInvariants.TIMEOUT)
            .POST(HttpRequest.BodyPublishers.ofString("{\"plaintext\": \"AA==\"}"))
            .build();
    return HttpClient.newBuilder()
        .sslContext(ClientTls.context(Pem.certificates("CA", ca), null))
        .build()
        .send(request, HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  /** A restored cluster begins with an erasure. */
  private void assertExpireCoversTheAncestor() throws IOException {
    awaitErasures(2);
    succeed("backup", "create", "--to=" + directory.resolve("backups/successor"));

    succeed("backup", "expire", directory.resolve("backups").toString(), "--yes");

    assertThat(directory.resolve("backups/ancestor/keys")).doesNotExist();
    assertThat(directory.resolve("backups/successor/keys")).exists();
  }

  private void succeed(String... words) throws IOException {
    CommandRun run = CommandRun.ofClient(cluster, words);
    assertThat(run.exitCode()).as(run.output()).isZero();
  }

  private CommandRun rehearse(String name, String... flags) throws IOException {
    List<String> all = new ArrayList<>(List.of(flags));
    all.add("--no-fence");
    return restore(withNewRecoveryKey(cluster.successor(name)), shares(all.toArray(String[]::new)));
  }

  private String[] shares(String... flags) {
    List<String> all = new ArrayList<>(List.of(flags));
    all.add("--share=" + directory.resolve("recovery/share-1-of-3.pem"));
    all.add("--share=" + directory.resolve("recovery/share-3-of-3.pem"));
    return all.toArray(String[]::new);
  }

  private CommandRun restore(NodeProcess into, String... flags) throws IOException {
    return CommandRun.ofServer(restoreCommand(into, flags));
  }

  private String[] restoreCommand(NodeProcess into, String... flags) {
    List<String> words =
        new ArrayList<>(List.of("restore", "--config=" + into.config(), "--from=" + archive));
    words.addAll(List.of(flags));
    return words.toArray(String[]::new);
  }

  private GetClusterStatusResponse status() {
    return client.admin().getClusterStatus(GetClusterStatusRequest.getDefaultInstance());
  }
}
