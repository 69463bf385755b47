// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import io.grpc.Status.Code;
import io.quorumkeep.audit.MigrationChecks;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.tls.TestPki;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.ChangeValidation;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.ListAuditSumsRequest;
import io.quorumkeep.v1.ListAuditSumsResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class MigrateCommandTest {
  private static final String KEY = "namespaces/transit/keys/index";
  private static final String IMPORT_KEY = "namespaces/vault-migration/keys/transit-1";
  private static final String ALL = "--make-exportable --lower-min-decryption-version --yes";

  @TempDir Path home;
  private FakeCluster cluster;
  private FakeKeys keys;
  private FakeVault vault;
  private CliRun cli;

  @BeforeEach
  void start() throws Exception {
    cluster = FakeCluster.start(home, 1);
    keys = new FakeKeys(cluster);
    TestPki pki = TestPki.create(Files.createDirectory(home.resolve("vault")), "vault");
    vault = new FakeVault(pki);
    vault.key.addProperty("latest_version", 3);
    vault.key.addProperty("min_decryption_version", 2);
    Path caller = pki.caller();
    cli =
        CliRun.of(cluster, home)
            .with("VAULT_ADDR", vault.address())
            .with("VAULT_TOKEN", "secret-token")
            .with("VAULT_CACERT", pki.authority().toString())
            .with("VAULT_CLIENT_CERT", caller.toString())
            .with("VAULT_CLIENT_KEY", TestPki.keyOf(caller).toString());
  }

  @AfterEach
  void stop() {
    vault.close();
    cluster.close();
  }

  private int migrate(String flags) {
    return cli.run(("migrate vault transit " + flags).strip().split(" ", -1));
  }

  private String out() {
    return cli.out().replaceAll(" +", " ");
  }

  private void assertNothingChanged() {
    assertThat(vault.requests).allMatch(request -> request.startsWith("GET keys"));
    assertThat(keys.keys).isEmpty();
  }

  private void assertVaultRestored() {
    assertThat(vault.key.get("min_decryption_version").getAsInt()).isEqualTo(2);
    assertThat(vault.wrappingKeys).isEmpty();
  }

  @Test
  void givenNoFlagsOrDryRunOrNoConfirmation_whenMigrating_thenNothingChanges() {
    assertThat(migrate("")).isEqualTo(5);
    assertThat(out())
        .contains("hides version 1", "--lower-min-decryption-version", "--skip-retired");
    assertThat(migrate("--skip-retired")).isEqualTo(5);
    assertThat(out()).contains("--make-exportable, which Vault cannot undo");
    assertThat(migrate(ALL + " --dry-run")).isZero();
    assertThat(out()).contains("index hmac 1-3 copy 1-3 - ready -");
    assertThat(migrate("--skip-retired --make-exportable")).isEqualTo(1);
    assertNothingChanged();
  }

  @Test
  void givenStandbyWithStaleReads_whenTheExportFails_thenVaultIsLeftAsItWas() {
    vault.staleKey = vault.key.toString();
    vault.failures.put("GET byok-export.*", 400);

    assertThat(migrate(ALL)).isNotZero();

    assertThat(vault.requests).contains("POST keys/index/config");
    assertVaultRestored();
  }

  @Test
  void givenRetiredVersion_whenSkipped_thenTheKeyIsNeverCalledComplete() {
    assertThat(migrate("--skip-retired --make-exportable --yes")).isZero();
    assertThat(out()).contains("copy 2-3 - partial HMACs 2-3", "the cluster lacks version 1");
    assertThat(migrate(ALL + " -o json")).isZero();
    assertThat(out())
        .contains("\"longerBy\":0,\"status\":\"partial\",\"checked\":{\"hmacs\":\"2-3\"}");
  }

  @Test
  void givenFailureBeforeTheFirstVersion_whenRunAgain_thenTheCopyIsStillNotExportable() {
    vault.failures.put("GET byok-export.*", 403);
    assertThat(migrate(ALL)).isEqualTo(4);
    assertThat(out()).contains("failed", "with 403: not now; see the policy");
    assertVaultRestored();
    vault.failures.clear();

    assertThat(migrate(ALL)).isZero();

    assertThat(vault.key.get("exportable").getAsBoolean()).isTrue();
    assertThat(keys.named(KEY).getExportable()).isFalse();
    assertThat(keys.named(IMPORT_KEY).hasScheduledDestructionTime()).isTrue();
  }

  @Test
  void givenVaultLostMidway_whenRunAgain_thenTheCopyResumesAndVaultIsRestored() {
    cluster.onAll(
        "RotateKey",
        request -> {
          vault.failures.put(".*", 503);
          throw FakeErrors.of(Code.PERMISSION_DENIED, "PERMISSION_DENIED", "no");
        });
    assertThat(migrate(ALL)).isEqualTo(6);
    assertThat(cli.err()).contains("run the command again to undo that");
    assertThat(vault.key.get("min_decryption_version").getAsInt()).isOne();
    vault.failures.clear();
    keys.serve();

    assertThat(migrate(ALL)).isZero();

    assertThat(out()).contains("copy 2-3, finish - complete HMACs 1-3");
    assertThat(keys.named(KEY).getVersionLimits().getMinProcessVersion()).isEqualTo(2);
    assertThat(keys.named(KEY).getLabelsMap()).containsOnlyKeys(ClusterKey.MATERIAL);
    assertVaultRestored();
  }

  @Test
  void givenCopy_whenVaultHasOtherMaterialOrBothRotated_thenItIsRefused() {
    assertThat(migrate(ALL)).isZero();
    vault.material = "other";
    assertThat(migrate("--dry-run")).isEqualTo(5);
    assertThat(out()).contains("transit/index exists, and has other material");

    vault.material = "original";
    keys.rotate(KEY, ByteString.EMPTY);
    vault.key.addProperty("deletion_allowed", true);
    assertThat(migrate("")).isZero();
    assertThat(keys.named(KEY).getDeletable()).isFalse();

    vault.key.addProperty("latest_version", 5);
    assertThat(migrate(ALL)).isEqualTo(5);
    assertThat(out()).contains("both sides have rotated, so version 4");
    assertThat(keys.named(KEY).getCurrentVersion()).isEqualTo(4);
  }

  @Test
  void givenRestoredCopy_whenVaultHasRotated_thenItIsRefusedWithAWayOut() {
    assertThat(migrate(ALL)).isZero();
    keys.skipped = 1_000;
    assertThat(migrate(ALL)).isZero();
    vault.key.addProperty("latest_version", 4);

    assertThat(migrate(ALL)).isEqualTo(5);

    assertThat(out()).contains("blocked", "the cluster was restored", "version 4", "--rename");
    assertThat(keys.named(KEY).getCurrentVersion()).isEqualTo(3);
  }

  @Test
  void givenClusterThatRejectsVaultsHmac_whenChecked_thenTheKeyFailsAndStaysMarked() {
    cluster
        .node(0)
        .refuse("VerifyMac", FakeErrors.of(Code.INVALID_ARGUMENT, "INPUT_REFUSED", "no"));

    assertThat(migrate(ALL)).isEqualTo(7);

    assertThat(out()).contains("failed -", "version 1 failed the check");
    assertThat(keys.named(KEY).getLabelsMap()).containsKey(ClusterKey.UNFINISHED);
    assertVaultRestored();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"type":"managed_key"} | in an HSM or a KMS
          {"type":"aes256-cmac"} | type aes256-cmac cannot be migrated
          {"soft_deleted":true} | soft-deleted
          {"kdf":"hmac-sha256-counter"} | only by hkdf_sha256
          {"convergent_encryption":true,"convergent_encryption_version":2} | version 2 of convergent
          {"type":"rsa-4096"} | --rsa-sign index or --rsa-encrypt index
          """)
  void givenKeyThatCannotComeAlong_whenPlanned_thenTheReportSaysWhy(String fields, String why) {
    JsonParser.parseString(fields).getAsJsonObject().asMap().forEach(vault.key::add);

    assertThat(migrate(ALL)).isEqualTo(5);

    assertThat(out()).contains(" blocked ", why);
    assertNothingChanged();
  }

  @Test
  void givenPolicyThatForbidsTheType_whenPlanned_thenTheReportNamesTheCommand() {
    vault.key.addProperty("type", "rsa-2048");
    keys.validateAs(ChangeValidation.newBuilder().setReason("STRENGTH_TOO_LOW").build());

    assertThat(migrate(ALL + " --rsa-sign in* --to team/pay")).isEqualTo(5);

    assertThat(out()).contains("'quorumkeep namespace policy allow team~pay RSA_2048'");
    assertNothingChanged();
  }

  @ParameterizedTest
  @CsvSource({
    "--only indx, no key of transit is named",
    "--rename index, OLD=NEW",
    "--exportable maybe, true or false",
    "--skip-retired --lower-min-decryption-version, not both",
    "--from saved --make-exportable, needs a running Vault"
  })
  void givenWrongFlags_whenMigrating_thenTheyAreRefused(String flags, String why) {
    assertThat(migrate(flags)).isOne();
    assertThat(cli.err()).contains(why);
  }

  @Test
  void givenOpenBaosVariablesAndTokenFile_whenConnecting_thenTheyAreUsed() throws IOException {
    Files.writeString(home.resolve(".vault-token"), "saved-token\r\n");
    cli.without("VAULT_ADDR").without("VAULT_TOKEN");
    cli.with("BAO_ADDR", vault.address() + "/").with("BAO_NAMESPACE", "team/");

    assertThat(migrate(ALL + " --dry-run")).isZero();

    assertThat(vault.callers).containsExactly("saved-token team");
  }

  @ParameterizedTest
  @CsvSource({
    "VAULT_ADDR, '', 1, set VAULT_ADDR",
    "VAULT_ADDR, vault:8200, 1, must be a URL",
    "VAULT_TOKEN, '', 1, vault login",
    "VAULT_TOKEN, secret-token and more, 1, is not a token",
    "VAULT_SKIP_VERIFY, true, 1, unverified server",
    "VAULT_CLIENT_KEY, '', 1, or neither",
    "VAULT_CACERT, '', 6, check VAULT_CACERT"
  })
  void givenWrongVariable_whenConnecting_thenTheErrorNamesItButNotTheToken(
      String variable, String value, int code, String why) {
    cli.with(variable, value);

    assertThat(migrate(ALL)).isEqualTo(code);

    assertThat(cli.err()).contains(why).doesNotContain("secret-token");
    assertThat(vault.requests).isEmpty();
  }

  @Test
  void givenRateLimit_whenItLasts_thenRetriesEnd() {
    vault.failures.put(".*", 429);
    assertThat(migrate(ALL)).isEqualTo(6);
    assertThat(vault.requests).hasSize(6);
  }

  private int migrateSaved(String read, String export) throws IOException {
    Path saved = Files.createDirectories(home.resolve("saved (copy 2)"));
    // As PowerShell redirects, and as "jq .data" leaves it.
    Files.writeString(
        saved.resolve("a.json"), "{\"data\":\r\n" + read + "}\r\n", StandardCharsets.UTF_16);
    Files.writeString(saved.resolve("b.json"), export);
    return cli.run("migrate", "vault", "transit", "--from", saved.toString());
  }

  @Test
  void givenSavedResponses_whenImportedRepeatedly_thenOnlyTheSameKeyGetsNewVersions()
      throws IOException {
    String type = "aes256-gcm96";
    JsonObject key = FakeVault.describe("index", type);
    assertThat(migrateSaved(key.toString(), FakeVault.export("index", type, "one", 1)))
        .isEqualTo(5);
    assertThat(out()).contains("quorumkeep migrate import-key");
    assertThat(cli.run("migrate", "import-key", "transit")).isZero();
    assertThat(cli.out()).startsWith("-----BEGIN PUBLIC KEY-----");

    assertThat(migrateSaved(key.toString(), FakeVault.export("index", type, "one", 1))).isZero();
    assertThat(out()).contains("copy 1 28 partial -", "lack the HMAC secrets");
    key.addProperty("latest_version", 2);
    assertThat(migrateSaved(key.toString(), FakeVault.export("index", type, "two", 1, 2)))
        .isEqualTo(5);
    assertThat(out()).contains("has other material");
    assertThat(migrateSaved(key.toString(), FakeVault.export("index", type, "one", 1, 2))).isZero();
    assertThat(out()).contains("copy 2 28 partial -");
    assertThat(vault.requests).isEmpty();
  }

  @Test
  void givenWrongSavedResponses_whenImported_thenTheErrorSaysWhatToSave() throws IOException {
    String read = vault.key.toString();
    assertThat(migrateSaved(read, FakeVault.export("index", "hmac", "one", 3))).isEqualTo(5);
    assertThat(out()).contains("save both again, with all versions");
    assertThat(migrateSaved(read, FakeVault.export("other", "hmac", "one", 1))).isEqualTo(5);
    assertThat(out())
        .contains("index: its material is missing", "also save the response of keys/other");
    assertThat(
            migrateSaved(
                read, "{\"name\":\"index\",\"type\":\"hmac\",\"keys\":{\"1\":\"c2VjcmV0\"}}"))
        .isOne();
    assertThat(cli.err()).contains("keys in the clear").doesNotContain("c2VjcmV0");
    assertThat(migrateSaved(read, read)).isOne();
    assertThat(cli.err()).contains("b.json is a second response");
    assertThat(migrateSaved(read, "")).isOne();
    assertThat(cli.err()).contains("b.json is empty");
    assertThat(migrateSaved(read, "Key  Value\n---  -----")).isOne();
    assertThat(cli.err()).contains("b.json is not what 'vault read -format=json' prints");
    assertNothingChanged();
  }

  @Test
  void givenAuditTrail_whenAskedForStatus_thenBatchesCountAndChecksDoNot() {
    AuditRecord.Builder own =
        AuditRecord.newBuilder().setResource(KEY).setPrincipal("shop").setOperation("DECRYPT");
    AuditRecord old = own.clone().addDetails(detail("ciphertext_format", "vault")).build();
    var page =
        ListAuditRecordsResponse.newBuilder().setNextSequence(1).addRecords(own).addRecords(old);
    page.addRecords(old.toBuilder().addDetails(detail("operations", "500")))
        .addRecords(old.toBuilder().setOperation("RE_ENCRYPT"))
        .addRecords(old.toBuilder().setRequestId(MigrationChecks.REQUEST_ID_PREFIX + "1"));
    cluster.node(0).answer("ListAuditRecords", page.build());

    assertThat(cli.run("migrate", "status", "transit")).isZero();
    assertThat(out()).contains("transit/index shop 501 1 1970-01-01T00:00:00Z");
    assertThat(cli.run("migrate", "status", "transit", "-o", "json")).isZero();
    assertThat(out()).contains("\"decrypted\":501,\"rewrapped\":1");
  }

  @Test
  void givenCoarseSumOfDecryptions_whenAskedForStatus_thenItIsNoAllClear() {
    var records = ListAuditRecordsResponse.newBuilder().setNextSequence(10).setLastSequence(9);
    records.addRecordsBuilder().setSequence(9);
    records.getCoverageBuilder().getEndTimeBuilder().setSeconds(1);
    var sums = ListAuditSumsResponse.newBuilder().setToSequence(8).setEndSequence(8);
    sums.addSumsBuilder()
        .setCoarse(true)
        .getFirstBuilder()
        .setResource("namespaces/transit")
        .setPrincipal("shop")
        .setOperation("DECRYPT")
        .setDecision(Decision.DECISION_ALLOWED);
    cluster.node(0).answer("ListAuditRecords", records.build());
    cluster.node(0).answer("ListAuditSums", sums.build());

    assertThat(cli.run("migrate", "status", "transit")).isEqualTo(10);
    assertThat(cli.err()).contains("INCOMPLETE", "shop");
    assertThat(cli.run("migrate", "status", "other")).isZero();
  }

  /** Each of 20 records is a read. Retention deletes three more after each query of the sums. */
  @ParameterizedTest
  @CsvSource({"1, 20, false", "2, 20, false", "3, 17, true"})
  void givenRetentionBetweenSumsAndRecords_whenAskedForStatus_thenItCountsAgainOrWarns(
      int deletions, int reads, boolean isIncomplete) {
    AuditRecord read =
        AuditRecord.newBuilder()
            .setResource(KEY)
            .setOperation("DECRYPT")
            .setDecision(Decision.DECISION_ALLOWED)
            .setTime(Timestamps.fromSeconds(100))
            .addDetails(detail("ciphertext_format", "vault"))
            .build();
    AtomicLong oldest = new AtomicLong(5);
    cluster.onAll(
        "ListAuditSums",
        request -> {
          long summed = oldest.get() - 1;
          if (((ListAuditSumsRequest) request).getEndTime().getSeconds() == 100) {
            oldest.set(Math.min(oldest.get() + 3, 5 + 3L * deletions));
          }
          var sums = ListAuditSumsResponse.newBuilder().setToSequence(summed);
          sums.addSumsBuilder().setFirst(read).setCount(summed);
          return Optional.of(sums.build());
        });
    cluster.onAll(
        "ListAuditRecords",
        request -> {
          long from = ((ListAuditRecordsRequest) request).getFromSequence();
          var page = ListAuditRecordsResponse.newBuilder().setNextSequence(21).setLastSequence(20);
          LongStream.rangeClosed(Math.max(from, oldest.get()), 20)
              .forEach(sequence -> page.addRecords(read.toBuilder().setSequence(sequence)));
          if (from < oldest.get()) {
            page.setHeldSinceTime(read.getTime());
          }
          return Optional.of(page.build());
        });

    assertThat(cli.run("migrate", "status", "transit", "-o", "json")).isZero();

    assertThat(out()).containsOnlyOnce("\"decrypted\":").contains("\"decrypted\":" + reads + ",");
    assertThat(cli.err().contains("INCOMPLETE")).isEqualTo(isIncomplete);
  }

  private static AuditDetail detail(String name, String value) {
    return AuditDetail.newBuilder().setName(name).setValue(value).build();
  }
}
