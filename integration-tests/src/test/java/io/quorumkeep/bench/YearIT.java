// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.http.Route;
import io.quorumkeep.http.Routes;
import io.quorumkeep.it.scenario.ReusedJvms;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.OptionsProto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an investigator is told when retention has deleted most of a year. */
class YearIT {
  private static final UUID MIGRATION_CHECK =
      UUID.fromString("c4ecc4ec-0000-4000-8000-000000000001");

  /** Each query about the past, with a request for deleted records, and what must come back. */
  private static final String QUERIES =
      """
      ListAuditRecords | end_time {seconds: THEN} | held_since_time
      ListAuditSums | end_time {seconds: THEN} | salaries
      ListKeyUses | name: 'KEY' end_time {seconds: THEN} | /app1
      ListRecipients | name: 'KEY/versions/1' | /app1
      ListKeyEvents | name: 'KEY' | /admin
      GetKeyAt | name: 'KEY' at {time {seconds: THEN}} | versions/1
      CheckAccess | name: 'KEY' principal: 'spiffe://a/b' at {sequence: 999} | no longer retained
      DryRunGrant | revoke: 'grants/app0' | would_be_denied: 60000
      DryRunChanges | period {seconds: 8640000} | coverage
      ProveAuditRecords | sequences: 999 | sequence: 999 }
      ProveUse | name: 'KEY' sequence: 999 | too old to be proved
      GetCheckpoint | | checkpoint
      ListCheckpointKeys | | keys
      ListKeptRecords | |
      """;

  @Test
  void givenAYearOfUses_whenItsRecordsAreDeleted_thenEveryCommandAnswersOrSaysThatItCannot(
      @TempDir Path directory) throws Exception {
    try (YearOfUses year = new YearOfUses(directory, new YearOfUses.Size(8, 2, 6, 120_000))) {
      DecryptRequest old = ciphertextOfVault(year, directory);
      year.build(day -> endDay(year, day, old, directory));
      year.require("audit checkpoint --fresh --out " + directory.resolve("checkpoint"));
      year.require("audit keys --out " + directory.resolve("keys"));
      ExportedCounts exported = new ExportedCounts(year);
      List<Path> files = exported.files("audit.ndjson");
      files.forEach(file -> exported.read(file, false));
      exported.compare(40, 60);
      exported.compare(1, 400);
      String period = " --since " + year.day(40) + " --until " + year.day(60);

      assertThat(year.require("key recipients pay/k0/1")).contains("app0", "app1", "covers ");
      assertThat(year.require("key history pay/k0")).contains("/admin");
      assertThat(year.require("access explain" + period))
          .contains("salaries")
          .containsPattern("count:? +20\\b");
      assertThat(year.require("access dry-run --revoke app0 -o json"))
          .containsPattern("wouldBeDenied\": ?\"60000\"");
      assertThat(year.require("audit tail --changes" + period))
          .contains("REVOKE_KEY", "k0")
          .doesNotContain("RETRIEVE_KEY", "k1");
      assertThat(year.require("report pci --from " + year.day(0) + " --to " + year.day(60)))
          .contains("pay/k0/1 was revoked as compromised")
          .doesNotContain("nobody in the records", "NOT ALL", "Not known");
      assertExit(10, "INCOMPLETE", year.run("audit tail" + period));
      assertExit(10, "INCOMPLETE", year.run("audit tail --operation create-key --resource pay"));
      assertThat(year.run("key destroy pay/k0/1 --dry-run").output())
          .containsPattern(
              "last used by \\S+/app[01] at " + LocalDate.ofInstant(year.day(48), ZoneOffset.UTC));
      assertExit(
          10,
          "undecided uses",
          year.run(
              "access dry-run --principal spiffe://quorumkeep.local/app0 --resource pay/*"
                  + " --permission retrieve-key --uses-per-day 1 -o json"));
      assertThat(year.require("migrate status transit -o json"))
          .contains("\"decrypted\":397,")
          .doesNotContain("INCOMPLETE");
      assertRestoreKeepsSums(year, period, directory);
      assertAllQueries(year);
      assertExportedTrailAgrees(year, oneForEachDay(files, directory), period, directory);
      assertRetentionIsNoBreak(year);
    }
  }

  /** The daily reads begin among the sums, and go on into the records that the node holds. */
  private static void endDay(YearOfUses year, int day, DecryptRequest old, Path directory) {
    if (day >= 2) {
      var unused =
          year.admin()
              .withRequestId(day == 2 ? MIGRATION_CHECK : UUID.randomUUID())
              .call(CryptoServiceGrpc.getDecryptMethod(), old);
    }
    if (day == 45) {
      year.require("audit checkpoint --fresh --out " + directory.resolve("checkpoint45"));
    }
  }

  private static DecryptRequest ciphertextOfVault(YearOfUses year, Path directory)
      throws IOException, GeneralSecurityException {
    byte[] material = new byte[32];
    new Random(1).nextBytes(material);
    year.require(
        "key create transit/orders --material "
            + Files.write(directory.resolve("material"), material));
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(material, "AES"));
    return DecryptRequest.newBuilder()
        .setName("namespaces/transit/keys/orders/versions/1")
        .setCiphertext(
            ByteString.copyFrom(cipher.getIV())
                .concat(ByteString.copyFrom(cipher.doFinal(new byte[1]))))
        .build();
  }

  private static void assertRestoreKeepsSums(YearOfUses year, String period, Path directory)
      throws IOException {
    Path backup = directory.resolve("backup");
    year.require("backup create --to " + backup);
    try (LocalCluster site =
        ReusedJvms.cluster(directory.resolve("site"), ClusterOptions.oneNode())) {
      NodeProcess next = site.successor("next");
      assertExit(
          0,
          "CLONE",
          CommandRun.ofServer(
              "restore",
              "--config=" + next.config(),
              "--from=" + backup,
              "--recovery-key=" + directory.resolve("pki/recovery.key"),
              "--no-fence"));
      next.start();
      LocalCluster.awaitReady(next);
      for (String query :
          List.of(
              "key recipients pay/k0/1",
              "key uses pay/k0" + period,
              "audit tail --changes" + period)) {
        String[] there = (query + " -o json --nodes " + next.clientAddress()).split(" ", -1);
        assertThat(rows(CommandRun.ofClient(site, there).output()))
            .as(query)
            .isNotEmpty()
            .isEqualTo(rows(year.require(query + " -o json")));
      }
    }
  }

  private static List<String> rows(String output) {
    return output.lines().filter(line -> line.startsWith("{")).toList();
  }

  private static void assertExportedTrailAgrees(
      YearOfUses year, List<Path> files, String period, Path directory) throws IOException {
    String uses = "key uses pay/k0 -o json" + period;
    String trusted =
        " --checkpoints "
            + directory.resolve("checkpoint")
            + " --trust "
            + directory.resolve("keys");
    assertThat(rows(year.require(uses + flags(files) + trusted)))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(rows(year.require(uses)));
    assertThat(
            year.require("audit tail --decision denied" + period + flags(files))
                .lines()
                .filter(line -> line.contains("salaries")))
        .hasSize(20);
    assertExit(10, "The records begin at", year.run(uses + flags(files.subList(50, 70))));
    assertExit(
        10,
        "The records begin at",
        year.run("key uses pay/k0 --until " + year.day(40) + flags(files.subList(50, 70))));
    assertExit(
        10,
        "No checkpoint vouches",
        year.run(uses + flags(files.subList(30, 70)) + trusted.replace(" --trust", "45 --trust")));
    assertExit(10, "The records end at", year.run(uses + flags(files.subList(30, 50))));
    assertExit(10, "ends too early", year.run(uses + flags(files.subList(30, 70)) + trusted));
    Files.writeString(files.get(45), Files.readString(files.get(45)).replace("/app1", "/app0"));
    assertExit(7, "do not rely", year.run(uses + flags(files.subList(30, 70))));
  }

  /** A publisher that is behind writes several days into one file. */
  private static List<Path> oneForEachDay(List<Path> files, Path directory) throws IOException {
    Map<Long, Path> days = new TreeMap<>();
    for (Path file : files) {
      for (var day :
          Files.readAllLines(file).stream()
              .collect(Collectors.groupingBy(ExportedCounts::epochDay))
              .entrySet()) {
        days.put(
            day.getKey(),
            Files.write(
                directory.resolve("day-" + day.getKey()),
                day.getValue(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND));
      }
    }
    return List.copyOf(days.values());
  }

  private static void assertAllQueries(YearOfUses year) throws IOException {
    Map<String, String[]> cases =
        QUERIES
            .replace("KEY", YearOfUses.key(0))
            .replace("THEN", Long.toString(year.day(9).getEpochSecond()))
            .lines()
            .map(line -> line.split(" *\\| *", -1))
            .collect(Collectors.toMap(each -> each[0], each -> each));
    SoftAssertions softly = new SoftAssertions();
    for (Route route : new Routes().all()) {
      String name = route.schema().getName();
      if (route
          .schema()
          .getOptions()
          .getExtension(OptionsProto.operation)
          .getPermissionsList()
          .stream()
          .anyMatch(each -> each.name().matches(".*(AUDIT|HISTORY|RECIPIENTS|PROVE_USE)"))) {
        String[] row =
            Objects.requireNonNull(cases.remove(name), name + " needs a line in QUERIES");
        Message.Builder request = CommandContext.prototype(route.method()).newBuilderForType();
        TextFormat.merge(row[1], request);
        try {
          softly
              .assertThat(
                  year.admin().call(route.method(), request.build()).toString().replace('\n', ' '))
              .as(name)
              .contains(row[2]);
        } catch (QuorumkeepException e) {
          softly.assertThat(e.getMessage()).as(name).contains(row[2]);
        }
      }
    }
    softly.assertThat(cases).isEmpty();
    softly.assertAll();
  }

  private static void assertRetentionIsNoBreak(YearOfUses year) {
    CompletableFuture<String> verified =
        CompletableFuture.supplyAsync(() -> year.require("audit verify"));
    for (int i = 0; i < 2_000 && !verified.isDone(); i++) {
      year.useKeys(new Random(i), 250);
    }
    assertThat(verified.join()).contains("ok: ");
  }

  private static String flags(List<Path> files) {
    return files.stream().map(file -> " --file " + file).collect(Collectors.joining());
  }

  private static void assertExit(int code, String text, CommandRun run) {
    assertThat(run.output()).contains(text);
    assertThat(run.exitCode()).as(run.output()).isEqualTo(code);
  }
}
