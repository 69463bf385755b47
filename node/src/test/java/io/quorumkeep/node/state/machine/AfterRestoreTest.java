// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.audit.RestoreHandling;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.v1.CreateTokenResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Holds each method of the schema to its option {@code after_restore}: takes a backup, sends the
 * method, restores twice, and compares. The requests are in {@code after-restore.txt}.
 */
class AfterRestoreTest {
  private static final Path CASES = Path.of("src/test/resources/after-restore.txt");
  private static final String KEY = "namespaces/pay/keys/card";
  private static final Principal APPROVER = new Principal("spiffe://quorumkeep.test/approver");

  /** The changes that a restore may ignore, each with the reason. */
  private static final Map<String, String> NOT_INHERITED =
      Map.of(
          "AddMember", "a restored cluster begins with one new member",
          "RemoveMember", "a restored cluster begins with one new member",
          "WaiveOffsitePolicy", "a waiver is for an outage of the former cluster's copies",
          "ForgetBackupArchive", "the archives belong to the former cluster");

  static Stream<String> accountedMethods() {
    return TextRequests.METHODS.keySet().stream()
        .filter(name -> declared(name).hasOutcome() || declared(name) == RestoreHandling.RESERVE)
        .sorted();
  }

  @Test
  void givenMethodThatChangesState_whenARestoreIgnoresIt_thenThereIsAReason() {
    assertThat(TextRequests.METHODS.keySet())
        .filteredOn(name -> TextRequests.schema(name).isRemembered())
        .filteredOn(name -> declared(name) == RestoreHandling.NOTHING)
        .as("methods with a request ID and AFTER_RESTORE_NOTHING; give the reason in this test")
        .containsExactlyInAnyOrderElementsOf(NOT_INHERITED.keySet());
  }

  @Test
  void givenMethodThatIsCounted_whenLookedUp_thenItIsAKeyUse() {
    assertThat(TextRequests.METHODS.keySet())
        .filteredOn(name -> declared(name) == RestoreHandling.COUNT)
        .contains("Encrypt", "RetrieveKey")
        .noneMatch(name -> OperationRegistry.all().has(TextRequests.descriptor(name)));
  }

  @Test
  void givenCases_whenComparedWithTheSchema_thenEachMethodHasOne() throws IOException {
    assertThat(TextRequests.cases(CASES).keySet())
        .as("the cases in " + CASES)
        .containsExactlyInAnyOrderElementsOf(accountedMethods().toList());
  }

  static Stream<String> methodsWithRequests() throws IOException {
    return TextRequests.cases(CASES).entrySet().stream()
        .filter(each -> !each.getValue().get(0).startsWith("elsewhere "))
        .map(Map.Entry::getKey);
  }

  @ParameterizedTest
  @MethodSource("methodsWithRequests")
  @Tag("slow")
  void givenRequestAfterTheBackup_whenRestoredTwice_thenBothDoAsDeclared(String method)
      throws IOException {
    try (FormerCluster former = new FormerCluster(method)) {
      List<String> lines =
          new ArrayList<>(TextRequests.cases(CASES).getOrDefault(method, List.of()));
      if (!lines.contains("backup")) {
        lines.add(lines.size() - 1, "backup");
      }
      lines.forEach(former::run);
      KeyValueStore first = copy(former.backup);

      assertRestoresAsDeclared(method, first, List.of(former.node.store()));
      assertRestoresAsDeclared(method, copy(former.backup), List.of(former.node.store(), first));
    }
  }

  private static void assertRestoresAsDeclared(
      String method, KeyValueStore backup, List<KeyValueStore> trails) {
    LostAuditRecords lost = new LostAuditRecords(backup, ReplicaSettings.rulesOfThisBuild());
    for (KeyValueStore trail : trails) {
      StateReader state = new StateReader(trail);
      String clusterId = state.cluster().clusterId();
      // The trail of a restored cluster begins with the record of its restore.
      long first = Math.max(1, state.ancestors().firstSequence());
      AuditRows.read(
          trail,
          new JcaSha256(),
          first,
          (record, before, after) -> lost.add(clusterId, record, after));
    }
    assertThat(lost.forkRecords() > 0)
        .as("has read an earlier restore")
        .isEqualTo(trails.size() > 1);
    RestoreEntry.Cause cause =
        new RestoreEntry.Cause(
            "RESTORE_BACKUP", "n1", SingleNode.ADMIN, List.of(), Instant.now(), /* hold= */ false);
    RestoreEntry.Result result =
        new RestoreEntry(
                backup, ReplicaSettings.rulesOfThisBuild(), cause, lost, new RequestId(1, 1))
            .write("restored-" + trails.size());

    RestoreHandling declared = declared(method);
    assertThat(result.restore().held()).isEqualTo(declared == RestoreHandling.HOLD);
    if (declared == RestoreHandling.RESERVE) {
      assertThat(lost.keys().size() + lost.highestVersions().size()).isEqualTo(1);
    } else {
      String operation = TextRequests.schema(method).permissions().get(0).name();
      assertThat(result.changes(outcomeOf(declared)))
          .as("the outcomes are %s", result.changes())
          .anyMatch(change ->
              change.detail("method").isEmpty()
                  ? change.record().operation().equals(operation)
                  : change.detail("method").equals(method));
    }
  }

  private static LostChangeOutcome outcomeOf(RestoreHandling declared) {
    return switch (declared) {
      case REPLAY -> LostChangeOutcome.REPEATED;
      case REPORT -> LostChangeOutcome.LOST;
      default -> LostChangeOutcome.FAILED;
    };
  }

  /** The cluster that takes the requests of a case. */
  private static final class FormerCluster implements AutoCloseable {
    final SingleNode node;
    KeyValueStore backup = new InMemoryKeyValueStore();
    private String token = "";

    FormerCluster(String method) {
      int level = OperationRegistry.all().highestLevel();
      node =
          switch (method) {
            case "RaiseFeatureLevel" -> SingleNode.startAt(level - 1);
            case "AcceptLoss" -> SingleNode.restored(0, 0L);
            default -> SingleNode.start();
          };
      node.support(level);
      run("CreateKey parent: 'namespaces/pay' key_id: 'card' algorithm: KEY_ALGORITHM_AES_256");
      run(
          ("CreateGrant grant_id: 'approver' principal: '" + APPROVER.uri() + "' resource: '*'")
              + " permissions: PERMISSION_APPROVE_PROPOSAL effect: EFFECT_ALLOW");
    }

    void run(String line) {
      String[] words = withValues(line).split(" ", 3);
      switch (words[0]) {
        case "backup" -> backup = copy(node.store());
        case "approve" -> {
          run(
              ("CreateProposal proposal_id: 'p' action {operation: GUARDED_OPERATION_" + words[1])
                  + (" resource: '" + words[2] + "'}"));
          ask(APPROVER, TextRequests.parse("ApproveProposal name: 'proposals/p'"));
        }
        default -> {
          if (ask(SingleNode.ADMIN, TextRequests.parse(withValues(line)))
              instanceof CreateTokenResponse created) {
            token = created.getToken().getTokenId();
          }
        }
      }
    }

    /** Only a caller whose certificate has an end can obtain a token. */
    private Message ask(Principal caller, Message request) {
      Origin origin =
          new Origin(caller, SingleNode.NODE)
              .with(Login.ofCertificate(Instant.now().plus(Duration.ofDays(1))));
      ApiGateway gateway = node.gateway();
      return gateway
          .answer(
              origin,
              Duration.ofMinutes(1),
              request,
              gateway.newRequestId(),
              (Message response) -> response)
          .join();
    }

    private String withValues(String line) {
      return line.replace("$KEY", KEY)
          .replace("$VERSION", KEY + "/versions/1")
          .replace("$DIGEST", "0".repeat(64))
          .replace("$TOKEN", token)
          .replace("$LAST_RECORD", Long.toString(node.auditSequence()));
    }

    @Override
    public void close() {
      node.close();
    }
  }

  private static KeyValueStore copy(KeyValueStore store) {
    KeyValueStore copy = new InMemoryKeyValueStore();
    try (KeyValueStore.View view = store.view();
        KeyValueStore.Batch batch = copy.begin()) {
      for (Table table : Table.values()) {
        view.scan(
            table,
            new byte[0],
            (key, value) -> {
              batch.put(table, key, value);
              return true;
            });
      }
      batch.commit();
    }
    return copy;
  }

  private static RestoreHandling declared(String method) {
    return TextRequests.schema(method).afterRestore();
  }
}
