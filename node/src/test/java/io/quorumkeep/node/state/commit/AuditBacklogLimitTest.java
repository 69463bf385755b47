// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.state.machine.TextRequests;
import io.quorumkeep.node.state.store.StateReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditBacklogLimitTest {
  @Test
  void givenFullOutbox_whenOneAccountUsesItsReserve_thenAnotherStillHasOne() {
    try (SingleNode node = SingleNode.start()) {
      AdmissionControl limit =
          new AuditBacklogLimit(new StateReader(node.store())::cluster, -1).and(() -> null);
      for (int i = 0; i < AuditBacklogLimit.RESERVE; i++) {
        assertThat(limit.checkWithReserve(account("poller"))).isNull();
      }

      assertThat(limit.checkWithReserve(account("poller")))
          .isEqualTo(RequestFailure.AUDIT_OUTBOX_FULL);
      for (int i = 1; i <= 1_000; i++) {
        assertThat(limit.checkWithReserve(account("app" + i)) == null).isEqualTo(i < 1_000);
      }
      assertThat(limit.checkWithReserve(account("admin"))).isNull();
    }
  }

  @Test
  void givenFullOutbox_whenAsked_thenOnlyRestrictionsAndTheStatusPass() {
    try (SingleNode node = SingleNode.start()) {
      node.ask(
          SingleNode.ADMIN,
          TextRequests.parse(
              "CreateKey parent: 'namespaces/a' key_id: 'b' algorithm: KEY_ALGORITHM_AES_256"));
      node.refuse(RequestFailure.AUDIT_OUTBOX_FULL);

      assertThatThrownBy(() ->
              node.ask(
                  SingleNode.ADMIN, TextRequests.parse("RetrieveKey name: 'namespaces/a/keys/b'")))
          .hasMessageContaining("audit records");
      assertThatThrownBy(
              () -> node.ask(new Principal("spiffe://a/stranger"), TextRequests.parse("Seal")))
          .hasMessageContaining("audit records");
      for (String request :
          List.of("SuspendKey name: 'namespaces/a/keys/b'", "GetClusterStatus", "Seal")) {
        assertThatCode(() -> node.ask(SingleNode.ADMIN, TextRequests.parse(request)))
            .doesNotThrowAnyException();
      }
    }
  }

  private static ReserveAccount account(String name) {
    return new ReserveAccount(new Principal("spiffe://t/" + name), false, name.equals("admin"));
  }
}
