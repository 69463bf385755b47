// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import static io.quorumkeep.node.domain.RejectionReason.DESTRUCTION_SCHEDULED;
import static io.quorumkeep.node.domain.RejectionReason.KEY_NOT_EXPORTABLE;
import static io.quorumkeep.node.domain.RejectionReason.KEY_STATE_FORBIDS;
import static io.quorumkeep.node.domain.RejectionReason.KEY_USAGE_FORBIDS;
import static io.quorumkeep.node.domain.RejectionReason.OUTSIDE_CRYPTOPERIOD;
import static io.quorumkeep.node.domain.RejectionReason.PERMISSION_DENIED;
import static io.quorumkeep.node.domain.RejectionReason.USAGE_BUDGET_EXHAUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.checks.UseChecks;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyUseRules;
import io.quorumkeep.node.domain.key.KmipLifecycle;
import io.quorumkeep.node.domain.offsite.OffsiteRule;
import io.quorumkeep.node.state.machine.TextRequests;
import io.quorumkeep.node.transport.kmip.KeyWays.Way;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.UsageBudget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Crosses every way to use or change a key, in every API, with every restriction. A way that a
 * restriction covers must fail and leave a rejected record, and any other must go on as before.
 */
class RestrictionMatrixTest {
  private static final String PAST = "2020-01-01T00:00:00Z";
  private static final String FUTURE = "2999-01-01T00:00:00Z";

  /** Reasons in the rules of uses that no restriction here gives, each with the test that does. */
  private static final Map<RejectionReason, String> TESTED_ELSEWHERE =
      Map.of(
          RejectionReason.KEY_NOT_FOUND, "KeyUseRulesTest",
          RejectionReason.KEY_VERSION_NOT_FOUND, "KeyUseRulesTest",
          RejectionReason.INVALID_ARGUMENT, "RestrictionsTest",
          RejectionReason.LOSS_NOT_ACCEPTED, "RestoreEntryTest",
          RejectionReason.NOT_YET_OFF_SITE, "OffsiteInLogTest");

  private static final Map<Way, List<String>> UNRESTRICTED = new LinkedHashMap<>();

  /** The kinds of key, each with the fields that create it. */
  enum Kind {
    AES("AES_256", "ENCRYPT DECRYPT"),
    WRAP("AES_256", "WRAP_KEY UNWRAP_KEY"),
    DERIVE("AES_256", "DERIVE_KEY"),
    MAC("HMAC_SHA256", "MAC_GENERATE MAC_VERIFY"),
    SIGN("EC_P256", "SIGN VERIFY"),
    AGREE("EC_P256", "KEY_AGREEMENT"),
    PAIR("X25519", "ENCRYPT DECRYPT"),
    KEM("ML_KEM_768", "KEY_AGREEMENT");

    private final String fields;

    Kind(String algorithm, String usages) {
      this.fields =
          "algorithm: KEY_ALGORITHM_"
              + algorithm
              + (" " + usages).replace(" ", " usages: KEY_USAGE_");
    }
  }

  /**
   * Each has its reason, the permissions that it refuses, and the requests that put it in force.
   */
  @SuppressWarnings("ImmutableEnumChecker")
  enum Restriction {
    DENY(
        PERMISSION_DENIED,
        permission -> true,
        "CreateGrant grant_id: '$ID' effect: EFFECT_DENY principal: '$CALLER' resource:"
            + " '$KEY' $PERMISSIONS"),
    SUSPENDED(KEY_STATE_FORBIDS, uses(kind -> true), "SuspendKey name: '$KEY'"),
    VERSION_SUSPENDED(KEY_STATE_FORBIDS, uses(kind -> true), "SuspendKey name: '$KEY/versions/1'"),
    DEACTIVATED(KEY_STATE_FORBIDS, uses(KeyUseKind::protects), "RevokeKey name: '$KEY'"),
    COMPROMISED(
        KEY_STATE_FORBIDS,
        uses(KeyUseKind::protects),
        "RevokeKey name: '$KEY' reason: REVOCATION_REASON_KEY_COMPROMISE"),
    TO_BE_DESTROYED(DESTRUCTION_SCHEDULED, uses(kind -> true), "ScheduleDestruction name: '$KEY'"),
    NOT_EXPORTABLE(
        KEY_NOT_EXPORTABLE,
        uses(KeyUseKind::releases),
        "UpdateKey key {name: '$KEY'} update_mask {paths: 'exportable'}"),
    BUDGET_SPENT(
        USAGE_BUDGET_EXHAUSTED,
        uses(KeyUseKind::protects),
        "RetrieveKey name: '$KEY'",
        "UpdateKey key {name: '$KEY' usage_budget {max_operations: 1}} update_mask {paths:"
            + " 'usage_budget'}"),
    SEALED(RejectionReason.SEALED, uses(kind -> true), "Seal"),
    KMIP_PRE_ACTIVE(
        KEY_STATE_FORBIDS,
        uses(kind -> kind.usage() != 0),
        attribute("Object Type", "ENUMERATION", "2")),
    KMIP_USAGE_MASK(
        KEY_USAGE_FORBIDS,
        uses(kind -> kind.usage() != 0),
        attribute("Cryptographic Usage Mask", "INTEGER", "0")),
    KMIP_PROCESS_START(
        OUTSIDE_CRYPTOPERIOD,
        uses(kind -> kind.usage() != 0 && !kind.protects()),
        attribute("Process Start Date", "TIME", FUTURE)),
    KMIP_PROTECT_STOP(
        OUTSIDE_CRYPTOPERIOD,
        uses(KeyUseKind::protects),
        attribute("Protect Stop Date", "TIME", PAST)),
    KMIP_DEACTIVATED(
        OUTSIDE_CRYPTOPERIOD,
        uses(KeyUseKind::protects),
        attribute("Deactivation Date", "TIME", PAST));

    private final RejectionReason reason;
    private final Predicate<Permission> refuses;
    private final List<String> requests;

    Restriction(RejectionReason reason, Predicate<Permission> refuses, String... requests) {
      this.reason = reason;
      this.refuses = refuses;
      this.requests = List.of(requests);
    }

    private static Predicate<Permission> uses(Predicate<KeyUseKind> refused) {
      return permission ->
          KeyUseKind.of(permission) != null && refused.test(KeyUseKind.of(permission));
    }

    /** Gives both halves of the first version an attribute. */
    private static String attribute(String name, String type, String value) {
      String fields =
          "name: '" + name + "' type: ATTRIBUTE_TYPE_" + type + " value: '" + value + "'";
      return "SetAttributes name: '$KEY/versions/1' attributes {"
          + fields
          + "} attributes {public_key: true "
          + fields
          + "}";
    }
  }

  /** A key for one way. */
  private record Prepared(Way way, String id, ByteString ciphertext) {}

  @BeforeAll
  static void learnWhatEachWayDoes(@TempDir Path directory) throws IOException {
    try (KeyWays apis = new KeyWays(directory)) {
      for (Prepared key : prepare(apis)) {
        long before = apis.node().auditSequence();
        var unused = apis.succeeds(key.way(), key.id(), key.ciphertext());
        List<String> operations = allowedOperations(apis.recordsAfter(before));
        assertThat(operations).as("what %s does without a restriction", key.way()).isNotEmpty();
        UNRESTRICTED.put(key.way(), operations);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void givenRestriction_whenEachWayIsTried_thenWhatItCoversIsRefusedAndRecorded(
      Restriction restriction, @TempDir Path directory) throws IOException {
    SoftAssertions softly = new SoftAssertions();
    try (KeyWays apis = new KeyWays(directory)) {
      for (Prepared key : prepare(apis)) {
        List<String> usual = UNRESTRICTED.getOrDefault(key.way(), List.of());
        boolean isUse = KeyUseKind.of(Permission.valueOf(usual.get(0))) != null;
        // A sealed cluster cannot check an AWS signature, so it knows no caller to record.
        boolean isKnown = restriction != Restriction.SEALED || !key.way().api().equals("aws");
        if (isKnown && (isUse || restriction == Restriction.DENY)) {
          String caller =
              "spiffe://quorumkeep.test/"
                  + (key.way().api().equals("kmip") ? "kmip/pay/host" : "admin");
          restriction.requests.forEach(request ->
              ask(
                  apis,
                  request.replace("$PERMISSIONS", permissions(usual)).replace("$CALLER", caller),
                  key.id()));
          check(apis, key, restriction, softly);
        }
      }
    }
    softly.assertAll();
  }

  private static void check(
      KeyWays apis, Prepared key, Restriction restriction, SoftAssertions softly) {
    Map<Boolean, List<String>> byRefusal =
        UNRESTRICTED.getOrDefault(key.way(), List.of()).stream()
            .collect(
                Collectors.partitioningBy(
                    operation -> restriction.refuses.test(Permission.valueOf(operation))));
    List<String> refused = byRefusal.getOrDefault(true, List.of());
    long before = apis.node().auditSequence();

    boolean succeeds = apis.succeeds(key.way(), key.id(), key.ciphertext());

    List<AuditRecord> records = apis.recordsAfter(before);
    List<AuditRecord> rejected =
        records.stream()
            .filter(record -> record.getDecision() != Decision.DECISION_ALLOWED)
            .toList();
    String way = key.way().toString();
    softly
        .assertThat(rejected)
        .as("reasons of %s", way)
        .extracting(AuditRecord::getReason)
        .doesNotContain("KEY_NOT_FOUND");
    boolean isByAdapter =
        !refused.isEmpty()
            && rejected.size() == 1
            && rejected.get(0).getOperation().equals("PROTOCOL_CALL")
            && allowedOperations(records).isEmpty();
    if (!isByAdapter) {
      softly
          .assertThat(allowedOperations(records))
          .as("allowed by %s", way)
          .isEqualTo(byRefusal.get(false));
    }
    if (!refused.isEmpty()) {
      softly.assertThat(succeeds).as("success of %s", way).isFalse();
      softly
          .assertThat(rejected)
          .as("keys refused by %s", way)
          .allMatch(record -> record.getResource().endsWith("/" + key.id()));
    }
    if (!refused.isEmpty() && !isByAdapter) {
      softly
          .assertThat(
              rejected.stream().map(record -> record.getOperation() + " " + record.getReason()))
          .as("refused by %s", way)
          .containsExactlyElementsOf(
              refused.stream().map(operation -> operation + " " + restriction.reason).toList());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"native", "vault", "aws", "kmip"})
  void givenOperationOfAnApi_whenTheWaysAreRead_thenItIsListed(String api) throws Exception {
    assertThat(KeyWays.listed(api)).as("operations in ways.txt").containsAll(KeyWays.served(api));
  }

  @Test
  void givenReasonInTheRulesOfUses_whenTheRestrictionsAreRead_thenOneGivesIt() {
    Set<RejectionReason> known = new HashSet<>(TESTED_ELSEWHERE.keySet());
    Stream.of(Restriction.values()).forEach(each -> known.add(each.reason));

    Stream<RejectionReason> given =
        new ClassFileImporter()
                .importClasses(
                    UseChecks.class,
                    KeyUseRules.class,
                    KmipLifecycle.class,
                    UsageBudget.class,
                    OffsiteRule.class)
                .stream()
                .flatMap(rules -> rules.getFieldAccessesFromSelf().stream())
                .filter(access -> access.getTargetOwner().isEquivalentTo(RejectionReason.class))
                .map(access -> RejectionReason.valueOf(access.getName()));

    assertThat(given)
        .as("reasons that need a restriction in this test")
        .isNotEmpty()
        .isSubsetOf(known);
  }

  private static List<Prepared> prepare(KeyWays apis) throws IOException {
    List<Prepared> keys = new ArrayList<>();
    for (Way way : KeyWays.all()) {
      String id = "key-" + keys.size();
      ask(
          apis,
          "CreateKey parent: '"
              + KeyWays.NAMESPACE
              + "' key_id: '$ID' "
              + Kind.valueOf(way.kind()).fields,
          id);
      ByteString ciphertext =
          way.request().contains("$CIPHERTEXT")
              ? ((EncryptResponse) ask(apis, "Encrypt name: '$KEY' plaintext: 'x'", id))
                  .getCiphertext()
              : ByteString.EMPTY;
      keys.add(new Prepared(way, id, ciphertext));
    }
    return keys;
  }

  @CanIgnoreReturnValue
  private static Message ask(KeyWays apis, String request, String id) {
    String text = request.replace("$KEY", KeyWays.NAMESPACE + "/keys/" + id).replace("$ID", id);
    return apis.node().ask(SingleNode.ADMIN, TextRequests.parse(text));
  }

  private static String permissions(List<String> operations) {
    return operations.stream()
        .map(each -> "permissions: PERMISSION_" + each)
        .collect(Collectors.joining(" "));
  }

  /** Without the reads with which an adapter prepares a request. */
  private static List<String> allowedOperations(List<AuditRecord> records) {
    return records.stream()
        .filter(record -> record.getDecision() == Decision.DECISION_ALLOWED)
        .map(AuditRecord::getOperation)
        .filter(operation -> !operation.equals("GET_KEY"))
        .toList();
  }
}
