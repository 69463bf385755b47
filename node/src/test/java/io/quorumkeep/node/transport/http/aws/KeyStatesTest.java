// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.Permission;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the state of a key forbids at AWS, it forbids here. */
class KeyStatesTest {
  private static final String KEY = "{'KeyId':'%s'}";
  private static final Map<String, String> CHANGES =
      Map.of(
          "EnableKey", KEY,
          "DisableKey", KEY,
          "EnableKeyRotation", KEY,
          "DisableKeyRotation", KEY,
          "ScheduleKeyDeletion", KEY,
          "RotateKeyOnDemand", KEY,
          "UpdateKeyDescription", "{'KeyId':'%s','Description':'d'}",
          "TagResource", "{'KeyId':'%s','Tags':[{'TagKey':'a','TagValue':'1'}]}",
          "UntagResource", "{'KeyId':'%s','TagKeys':['a']}");

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(ints = {10, 11})
  @Tag("slow")
  void givenKeyPendingDeletion_whenChanged_thenItIsRefusedAndStaysAsItWas(int level) {
    try (HttpFixture http = HttpFixture.of(SingleNode.startAt(level), directory)) {
      KmsUser admin = KmsUser.of(http, "admin");
      for (String before : List.of("EnableKey", "DisableKey")) {
        String key = admin.createKey("{}");
        admin.ask("EnableKeyRotation", KEY, key);
        admin.ask(before, KEY, key);
        admin.ask("ScheduleKeyDeletion", KEY, key);
        Key pending = read(admin, key);

        CHANGES.forEach((action, body) ->
            assertThat(admin.refusal(action, body, key))
                .as("%s after %s", action, before)
                .isEqualTo("KMSInvalidStateException"));

        assertThat(read(admin, key)).isEqualTo(pending);
      }
    }
  }

  @Test
  void givenCallerWithoutGetKey_whenAKeyPendingDeletionIsChanged_thenItIsRefused() {
    try (HttpFixture http = HttpFixture.of(SingleNode.start(), directory)) {
      KmsUser admin = KmsUser.of(http, "admin");
      KmsUser operator = KmsUser.of(http, "operator");
      admin.asAdmin(
          operator.grant(
              "*",
              Permission.PERMISSION_SUSPEND_KEY,
              Permission.PERMISSION_REACTIVATE_KEY,
              Permission.PERMISSION_UPDATE_KEY));
      for (String before : List.of("DisableKey", "EnableKey")) {
        String key = admin.createKey("{}");
        admin.ask(before, KEY, key);
        admin.ask("ScheduleKeyDeletion", KEY, key);
        Key pending = read(admin, key);

        for (String action : List.of("EnableKey", "DisableKey", "UpdateKeyDescription")) {
          assertThat(operator.refusal(action, CHANGES.getOrDefault(action, ""), key))
              .isEqualTo("KMSInvalidStateException");
        }
        assertThat(read(admin, key)).isEqualTo(pending);
      }
    }
  }

  @Test
  void givenCallerWhoMayReadTheKey_whenCallerDisablesIt_thenTheReadAndTheChangeAreRecorded() {
    try (HttpFixture http = HttpFixture.of(SingleNode.start(), directory)) {
      KmsUser admin = KmsUser.of(http, "admin");
      String key = admin.createKey("{}");
      long before = http.node().auditSequence();

      admin.ask("DisableKey", KEY, key);

      ListAuditRecordsRequest.Builder since =
          ListAuditRecordsRequest.newBuilder().setFromSequence(before + 1);
      assertThat(admin.asAdmin(since, ListAuditRecordsResponse.class).getRecordsList())
          .extracting(AuditRecord::getOperation)
          .startsWith("GET_KEY", "SUSPEND_KEY");
    }
  }

  private static Key read(KmsUser admin, String key) {
    return admin
        .asAdmin(
            GetKeyRequest.newBuilder().setName("namespaces/pay/keys/" + key), GetKeyResponse.class)
        .getKey();
  }
}
