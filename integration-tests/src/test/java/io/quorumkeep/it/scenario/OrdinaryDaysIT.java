// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.DirectoryFolder;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.ContinuousBackup;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.v1.ApproveProposalRequest;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.OffsiteCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a backup does while the site still runs. */
class OrdinaryDaysIT {
  private static final CommandRun.Room ROOM =
      new CommandRun.Room(List.of(), ChaosInvariants.TIMEOUT);
  private static final byte[] NONE = {};

  private final Path directory;
  private final LocalCluster cluster;
  private final QuorumkeepClient client;
  private int proposals;

  OrdinaryDaysIT(@TempDir Path directory) {
    this.directory = directory;
    this.cluster = ReusedJvms.cluster(directory.resolve("site"), ClusterOptions.oneNode());
    this.client = cluster.start().client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  @Test
  void givenDestroyedKeys_whenRecoveredWithABackup_thenTheyDecryptAndKeepTheirRestrictions()
      throws IOException {
    cluster.addClient("second");
    run(
        "grant create second --role approver --resource * --principal "
            + LocalCluster.principal("second"));
    List<String> keys = List.of("erased", "card", "paused", "leaked", "late");
    for (String key : keys) {
      run("key create pay/" + key);
    }
    byte[] first = client.encrypt("pay/card", new byte[] {1}, NONE);
    run("backup create --to @old");
    destroy("pay/erased");
    run("erasure finalize --yes");
    awaitOutput("erasure check pay/erased", "covers the key");
    run("backup create --to @new");
    run("key rotate pay/card");
    byte[] second = client.encrypt("pay/card", new byte[] {2}, NONE);
    run("key rotate pay/paused");
    run("key suspend pay/paused/1");
    run("key suspend pay/paused");
    run("key revoke pay/leaked --reason key-compromise --yes");
    for (String key : keys.subList(1, 4)) {
      destroy("pay/" + key);
    }
    String proposal = approved("recover-key pay");
    destroy("pay/late");
    String recover = "key recover --yes --recovery-key " + cluster.recoveryKey();

    assertThat(refuse(recover + " pay/erased --from @old" + proposal))
        .contains("an erasure covers");
    assertThat(refuse(recover + " pay/card --from @old --dry-run"))
        .contains("1 of 2", "does not open");
    run("backup create --to @several/{time}");
    assertThat(refuse(recover + " pay/card --from @several"))
        .contains("not a backup itself", "several/2");
    assertThat(refuse(recover + " pay/card --from @new")).contains("needs a proposal");
    assertThat(refuse(recover + " pay/card --from @new" + approved("recover-key pay/late")))
        .contains("the proposal is for");
    assertThat(refuse(recover + " pay/card/2 --from @new" + approved("recover-key pay/card/1")))
        .contains("the proposal is for");
    assertThat(refuse(recover + " pay --from @new --destroyed-after 2999-01-01T00:00:00Z"))
        .contains("found no");
    assertThat(refuse(recover + " pay --from @new" + proposal))
        .contains("(5 of 6)", "destroyed after the proposal");
    assertThat(refuse(recover + " pay/late --from @new" + proposal)).contains("was executed");
    assertThat(run("erasure finalize --dry-run"))
        .as("only pay/late")
        .contains("covers 1 destroyed");

    assertThat(client.decrypt(first, NONE)).containsExactly(1);
    assertThat(client.decrypt(second, NONE)).containsExactly(2);
    assertThat(run("key get pay/leaked")).contains("COMPROMISED");
    assertThat(run("key get pay/paused/2")).contains("SUSPENDED");
    run("key reactivate pay/paused");
    assertThat(run("key get pay/paused/1")).contains("SUSPENDED");
    run("key create other/early --pre-active");
    destroy("other/early");
    assertThat(run(recover + " other --from @new --dry-run")).contains("SUSPENDED");
    run("key update pay/card --mirrored true");
    destroy("pay/card");
    assertThat(run("escrow list pay/card")).containsPattern("(?s)card\\S*/1.*card\\S*/2");
  }

  @Test
  void givenArchive_whenItIsCopiedAndCloned_thenNeitherCountsAsTheOriginal() throws Exception {
    try (ContinuousBackup backup =
        new ContinuousBackup(cluster, directory.resolve("live").toString(), ROOM)) {
      backup.require(client.admin());
      run("key create pay/card");
      run("backup create --to @singles/source");
    }
    copy("live", "replica");
    assertThat(restore(cluster.successor("stale"), "replica", "--complete"))
        .contains("stale copy", "skips")
        .doesNotContain("No key that was in use is lost");

    Files.write(
        Files.createDirectories(directory.resolve("replica/ends")).resolve("0000000000099999"),
        NONE);
    assertThat(refuse("backup drill @replica --no-record --recovery-key " + cluster.recoveryKey()))
        .contains("last segments are missing");
    assertThat(restore(cluster.successor("cut"), "replica", "--complete"))
        .contains("last segments are missing", "refuses uses");

    NodeProcess clone = cluster.successor("clone");
    assertThat(restore(clone, "live", "--no-fence")).contains("CLONE");
    Files.writeString(
        clone.config(),
        "\naudit: {witnesses: [{url: 'https://127.0.0.1:"
            + Ports.free(1).get(0)
            + "', key: '"
            + new VerifierKey("w", VerifierKey.Type.COSIGNATURE, new byte[32])
            + "'}]}\n",
        StandardOpenOption.APPEND);
    clone.start();
    try {
      LocalCluster.awaitReady(clone);
      assertCloneIsHarmless(clone);
    } finally {
      clone.stop();
    }

    try (Stream<Path> bases = Files.list(directory.resolve("live/bases"))) {
      Files.write(bases.findFirst().orElseThrow().resolve("state"), NONE);
    }
    Path settings =
        Files.writeString(
            directory.resolve("lost.env"),
            "QUORUMKEEP_CA=lost\nQUORUMKEEP_CERT=lost\nQUORUMKEEP_KEY=lost\nQUORUMKEEP_NODES="
                + cluster.addresses());
    assertThat(CommandRun.withSettings(settings, "backup", "verify", directory + "/live").output())
        .contains("without the cluster", "lost does not exist", "/state was changed");
    assertThat(refuse("backup verify @live")).contains("does not count");
    assertThat(run("cluster status")).contains("DOES NOT COUNT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup verify", "backup drill --recovery-key KEY"})
  void givenArchivesThatLostTheirIds_whenChecked_thenTheyAreFoundByLocationAndNoLongerCount(
      String command) throws IOException {
    String check = command.replace("KEY", cluster.recoveryKey().toString()) + " @";
    List<String> names = List.of("garbled", "emptied", "removed", "swapped", "twin");
    for (String name : names) {
      follow(name);
    }
    Files.move(directory.resolve("removed"), directory.resolve("gone"));
    Files.move(directory.resolve("emptied"), directory.resolve("unmounted"));
    Files.createDirectory(directory.resolve("emptied"));
    Files.writeString(directory.resolve("garbled/id"), "garbled");
    Files.copy(directory.resolve("twin/id"), directory.resolve("swapped/id"), REPLACE_EXISTING);
    assertThat(run(check + "garbled")).contains("with another ID");
    for (String name : List.of("garbled", "swapped")) {
      Files.move(directory.resolve(name + "/bases"), directory.resolve(name + "-bases"));
    }

    assertThat(refuse(check + "mistyped")).contains("does not exist", "No archive is registered");
    for (int i = 0; i < names.size() - 1; i++) {
      assertThat(countedArchives()).hasSize(names.size() - i);
      assertThat(refuse(check + names.get(i)))
          .contains("does not count archives/" + names.get(i))
          .doesNotContain("still counts");
    }
    assertThat(countedArchives()).as("the last one could be either archive").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup verify", "backup drill --recovery-key KEY"})
  void givenArchivesThatWereRolledBack_whenChecked_thenTheyFailAndNoLongerCount(String command)
      throws Exception {
    String check = command.replace("KEY", cluster.recoveryKey().toString()) + " @";
    follow("live");
    copy("live", "snapshot");
    run("key create pay/card");
    follow("live");
    follow("cut");
    Files.createSymbolicLink(directory.resolve("link"), directory.resolve("live"));
    assertThat(run(check + "link")).doesNotContain("warning");
    assertThat(run(check + "snapshot")).contains("Unless this is an older copy");

    Files.move(directory.resolve("live"), directory.resolve("lost"));
    Files.move(directory.resolve("snapshot"), directory.resolve("live"));
    Files.move(Files.createDirectories(directory.resolve("cut/ends")), directory.resolve("ends"));
    try (Stream<Path> segments = Files.list(directory.resolve("cut/log/0000000000000000"))) {
      for (Path segment : segments.sorted().skip(1).toList()) {
        Files.delete(segment);
      }
    }

    assertThat(refuse(check + "link")).contains("rolled back", "does not count archives/live");
    assertThat(countedArchives()).containsExactly("archives/cut");
    assertThat(refuse(check + "cut")).contains("does not count archives/cut");
    assertThat(refuse(check + "live")).as("a second check").contains("rolled back");
    Files.move(directory.resolve("live"), directory.resolve("snapshot"));
    Files.move(directory.resolve("lost"), directory.resolve("live"));
    run(check + "live");
  }

  @Test
  void givenErasedKey_whenItsArchiveIsFoundRolledBack_thenItIsNamedUntilItHasANewBase()
      throws Exception {
    eraseAfterSnapshot();
    Files.move(directory.resolve("live"), directory.resolve("lost"));
    Files.move(directory.resolve("snapshot"), directory.resolve("live"));

    assertThat(refuse("backup verify @live")).contains("rolled back");

    assertThat(refuse("erasure check pay/card")).contains("It may be in archives/live");
    followUntilErased();
    assertThat(
            new BackupArchive(new DirectoryFolder(directory.resolve("live")))
                .requireHead()
                .catalog()
                .oldestEpoch())
        .isEqualTo(2);
  }

  /** An archiver that runs during a rollback writes its catalog on top of the old bases. */
  @Test
  void givenOldBaseUnderANewCatalog_whenItCannotBeDeleted_thenANewBaseDoesNotClearTheArchive()
      throws Exception {
    eraseAfterSnapshot();
    Path bases = directory.resolve("live/bases");
    Files.move(bases, directory.resolve("lost"));
    Files.move(directory.resolve("snapshot/bases"), bases);
    Path obstacle;
    try (Stream<Path> old = Files.list(bases)) {
      obstacle = Files.createDirectory(old.findFirst().orElseThrow().resolve("obstacle"));
    }
    assertThat(refuse("backup verify @live")).contains("does not count");

    follow("live");

    assertThat(refuse("erasure check pay/card")).contains("It may be in archives/live");
    run("offsite forget live --reason test --yes");
    assertThat(refuse("erasure check pay/card")).contains("the forgotten archives/live");
    Files.delete(obstacle);
    followUntilErased();
    assertThat(obstacle.getParent()).doesNotExist();
  }

  private void eraseAfterSnapshot() throws IOException, InterruptedException {
    cluster.addClient("second");
    run(
        "grant create second --role approver --resource * --principal "
            + LocalCluster.principal("second"));
    run("key create pay/card");
    follow("live");
    copy("live", "snapshot");
    destroy("pay/card");
    run("erasure finalize --yes");
    followUntilErased();
  }

  private void followUntilErased() throws IOException {
    ContinuousBackup backup = new ContinuousBackup(cluster, directory + "/live", ROOM, "live");
    try {
      awaitOutput("erasure check pay/card", "covers the key");
    } finally {
      backup.close();
    }
  }

  @Test
  void givenSoundArchives_whenOtherThingsFailOrTakeTheirPlace_thenTheyStillCount()
      throws Exception {
    follow("first", "disk");
    Files.move(directory.resolve("disk"), directory.resolve("first"));
    run("key create pay/card");
    follow("second", "disk");
    Files.move(directory.resolve("disk"), directory.resolve("second"));
    Files.move(directory.resolve("first"), directory.resolve("disk"));
    copy("disk", "replica");
    Files.move(directory.resolve("replica/bases"), directory.resolve("bases"));
    // A directory can be made here, but the paths of the store's files exceed the limit of Linux.
    Path deep = directory;
    while (deep.toString().length() < 4_045) {
      deep = deep.resolve("d".repeat(Math.min(200, 4_045 - deep.toString().length())));
    }
    String drill = "backup drill @disk --recovery-key " + cluster.recoveryKey();

    assertThat(run("backup verify @disk")).doesNotContain("warning");
    assertThat(refuse("backup verify @replica")).contains("still counts");
    assertThat(refuse(drill + " --temp-dir " + Files.createDirectories(deep)))
        .contains("the temporary store failed");

    assertThat(countedArchives()).containsExactly("archives/first", "archives/second");
  }

  /** Runs an archiver until it has confirmed all that has happened so far. */
  private void follow(String name) throws IOException {
    follow(name, name);
  }

  private void follow(String name, String folder) throws IOException {
    long last = status().getAuditSequence();
    ContinuousBackup backup =
        new ContinuousBackup(cluster, directory.resolve(folder).toString(), ROOM, name);
    try {
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .until(() ->
              status().getOffsite().getCopiesList().stream()
                  .filter(copy -> copy.getName().equals("archives/" + name))
                  .anyMatch(copy -> copy.getConfirmedSequence() >= Math.max(1, last)));
    } finally {
      backup.close();
    }
  }

  private void copy(String from, String to) throws IOException, InterruptedException {
    assertThat(
            new ProcessBuilder("cp", "-r", from, to)
                .directory(directory.toFile())
                .start()
                .waitFor())
        .isZero();
  }

  private GetClusterStatusResponse status() {
    return client.admin().getClusterStatus(GetClusterStatusRequest.getDefaultInstance());
  }

  private List<String> countedArchives() {
    return status().getOffsite().getCopiesList().stream()
        .filter(copy -> copy.getConfirmedSequence() > 0)
        .map(OffsiteCopy::getName)
        .toList();
  }

  @Test
  void givenRestoreThatLostAUse_whenTheLastUseIsAsked_thenItIsInDoubtUntilTheNextOne()
      throws IOException {
    run("key create pay/card");
    run(
        "grant create idle --permission encrypt --resource pay/card --principal "
            + LocalCluster.principal("idle"));
    run("key retrieve pay/card --out @first");
    run("backup create --to @backup");
    run("key retrieve pay/card --out @lost");
    NodeProcess next = cluster.successor("next");
    var unused = restore(next, "backup", "--no-fence");
    next.start();
    LocalCluster.awaitReady(next);
    String there = " --nodes " + next.clientAddress();
    String latest = "audit tail -n 1 --operation retrieve-key";
    List<String> lastUses = List.of("key get pay/card", "key destroy pay/card --dry-run", latest);

    SoftAssertions softly = new SoftAssertions();
    for (String query : lastUses) {
      softly.assertThat(start(query + there).output()).as(query).contains("was restored");
    }
    for (String query :
        List.of(
            latest,
            latest.replace("-n 1", "-n 5"),
            "access dry-run --revoke idle",
            "migrate status pay")) {
      softly.assertThat(start(query + there).exitCode()).as(query).isEqualTo(10);
    }
    softly.assertAll();
    assertThat(run("key list pay" + there)).doesNotContain("was restored");
    assertThat(run("audit tail -n 1 --operation restore-backup" + there))
        .doesNotContain("INCOMPLETE");

    awaitOutput("erasure list" + there, "RESTORE_BACKUP");
    run("key retrieve pay/card --out @later" + there);
    for (String query : lastUses) {
      assertThat(run(query + there)).as(query).doesNotContain("was restored");
    }
  }

  private void assertCloneIsHarmless(NodeProcess clone) throws IOException {
    String there = " --nodes " + clone.clientAddress();
    awaitOutput("erasure list" + there, "RESTORE_BACKUP");
    assertThat(run("cluster status" + there)).contains("CLONE");
    assertThat(refuse("cluster check" + there))
        .contains("warnings:clone")
        .containsPattern("witnesses +GAP +none");
    for (String query :
        List.of(
            "key recipients pay/card/1",
            "key uses pay/card",
            "access explain --principal spiffe://a/b",
            "audit tail --resource hr",
            "audit tail --changes --resource hr")) {
      assertThat(refuse(query + there)).as(query).contains("INCOMPLETE. The cluster was restored");
    }
    awaitOutput(
        "key uses pay/card --file " + clone.config().resolveSibling("data/audit.ndjson"),
        "INCOMPLETE. A restore cut");
    assertThat(run("key list pay --unused-since 2020-01-01T00:00Z" + there))
        .contains("was restored");
    assertThat(run("key destroy pay/card --dry-run" + there)).contains("was restored");
    assertThat(run("audit tail -n 1 --resource pay" + there)).doesNotContain("INCOMPLETE");
    assertThat(refuse("backup create --to @live/clone" + there)).contains("is a clone");
    run("backup create --to @singles/clone" + there);
    assertThat(refuse("backup expire @singles --yes" + there)).contains("is a clone");
    assertThat(directory.resolve("singles/source/keys")).exists();
    String deleted =
        "cluster accept-loss --deleted-cluster "
            + client
                .admin()
                .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
                .getClusterId()
            + there;
    assertThat(refuse(deleted)).contains("has not taken the place");
    Files.writeString(
        clone.config(), Files.readString(clone.config()).replaceFirst("audit: .witnesses.*", ""));
    clone.stop();
    clone.start();
    LocalCluster.awaitReady(clone);
    run(deleted + " --take-over");
    assertThat(run("cluster status" + there)).doesNotContain("CLONE");
    assertThat(refuse("erasure check pay/card" + there)).doesNotContain("of the former cluster");
  }

  @Test
  void givenErasureThatWaitsForAnArchive_whenTheRecoveryKeyIsReplaced_thenANewEpochBegins()
      throws IOException {
    try (ContinuousBackup backup =
        new ContinuousBackup(cluster, directory.resolve("live").toString(), ROOM)) {
      backup.require(client.admin());
    }
    run("erasure finalize --yes");
    awaitOutput("erasure status", "PURGING");
    run("recovery-key init --shares=3 --threshold=2 --out @recovery");
    NodeProcess node = cluster.nodes().get(0);
    node.stop();
    Files.writeString(
        node.config(),
        Files.readString(node.config())
            .replace("../pki/recovery.pem", directory.resolve("recovery/recovery.pem").toString()));

    node.start();

    awaitOutput("erasure status -o json", "\"epoch\": ?3");
  }

  private String restore(NodeProcess into, String from, String flag) throws IOException {
    CommandRun run =
        CommandRun.ofServer(
            "restore",
            "--config=" + into.config(),
            "--from=" + directory.resolve(from),
            "--recovery-key=" + cluster.recoveryKey(),
            flag);
    assertThat(run.exitCode()).as(run.output()).isZero();
    return run.output();
  }

  private void destroy(String key) throws IOException {
    run("key destroy " + key + " --now --yes" + approved("destroy-key " + key));
  }

  private String approved(String action) throws IOException {
    String id = "p" + ++proposals;
    run("proposal create " + action + " --id " + id);
    try (QuorumkeepClient second = cluster.client("second", ChaosInvariants.TIMEOUT)) {
      second
          .admin()
          .approveProposal(ApproveProposalRequest.newBuilder().setName("proposals/" + id).build());
    }
    return " --proposal " + id;
  }

  private String run(String command) throws IOException {
    CommandRun run = start(command);
    assertThat(run.exitCode()).as(run.output()).isZero();
    return run.output();
  }

  private String refuse(String command) throws IOException {
    CommandRun run = start(command);
    assertThat(run.exitCode()).as(run.output()).isNotZero();
    return run.output();
  }

  private void awaitOutput(String command, String pattern) {
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(() -> assertThat(start(command).output()).containsPattern(pattern));
  }

  /** {@code @} stands for the test's directory. */
  private CommandRun start(String command) throws IOException {
    return CommandRun.ofClient(
        cluster,
        Stream.of(command.split(" ", -1))
            .map(word -> word.replaceFirst("^@", Matcher.quoteReplacement(directory + "/")))
            .toArray(String[]::new));
  }
}
