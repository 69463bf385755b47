// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.ClusterSeal;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.v1.LiftSealRequest;
import io.quorumkeep.v1.SealRequest;
import io.quorumkeep.v1.UnsealRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cluster that is sealed by command, as the log evaluates it. */
class SealInLogTest {
  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();

  @BeforeEach
  void createKey() {
    replica.apply(
        requests.bootstrap(),
        requests.of(Requests.ADMIN, new CommandBody.SupportFeatureLevel("n1", 5, List.of("n1"))),
        requests.create(Requests.KEY));
  }

  @Test
  void givenSeal_whenKeysAreUsedInTheSameEntry_thenOnlyThoseBeforeItAreAllowed() {
    List<CommandOutcome> outcomes = replica.apply(use(), seal(), use());

    assertThat(outcomes)
        .extracting(SealInLogTest::reason)
        .containsExactly(null, null, RejectionReason.SEALED);
    AuditRecord last = replica.audit().get(replica.audit().size() - 1);
    assertThat(last.operation()).isEqualTo("RETRIEVE_KEY_VERSION");
    assertThat(last.reason()).isEqualTo("SEALED");
    assertThat(replica.state().seal().order()).isEqualTo(outcomes.get(1).sequence());
  }

  @Test
  void givenSealedCluster_whenReopenedAndLifted_thenItWasSealedUntilThen() {
    replica.one(seal());
    replica.reopen();

    assertThat(reason(replica.one(use()))).isEqualTo(RejectionReason.SEALED);
    assertThat(reason(replica.one(requests.suspend(Requests.KEY, 1)))).isNull();
    assertThat(reason(replica.one(requests.reactivate(Requests.KEY, 1)))).isNull();
    assertThat(reason(replica.one(lift(Requests.ADMIN)))).isNull();
    assertThat(reason(replica.one(use()))).isNull();
  }

  @Test
  void givenNobodysPermission_whenSealedOrLifted_thenDenied() {
    assertThat(reason(replica.one(ask(Requests.APP, SealRequest.getDefaultInstance()))))
        .isEqualTo(RejectionReason.PERMISSION_DENIED);
    replica.one(seal());
    assertThat(reason(replica.one(lift(Requests.APP))))
        .isEqualTo(RejectionReason.PERMISSION_DENIED);

    assertThat(replica.state().seal().inForce()).isTrue();
  }

  @Test
  void givenSharesOfAnEarlierSeal_whenTheirRecordComesLate_thenTheLaterSealStays() {
    long first = replica.one(seal()).sequence();
    replica.one(lift(Requests.ADMIN));
    replica.one(seal());
    ClusterSeal second = replica.state().seal();

    replica.one(shares(first));
    assertThat(replica.state().seal()).isEqualTo(second);

    replica.one(seal());
    assertThat(replica.state().seal()).isEqualTo(second);
    replica.one(shares(second.order()));
    assertThat(replica.state().seal()).isEqualTo(second.lifted());
  }

  private Command use() {
    return requests.use(Requests.ADMIN, Requests.KEY, 1);
  }

  private Command seal() {
    return ask(Requests.ADMIN, SealRequest.newBuilder().setReason("break-in").build());
  }

  private Command lift(Principal who) {
    return ask(who, LiftSealRequest.getDefaultInstance());
  }

  private Command shares(long seal) {
    return ask(
        Requests.APP, UnsealRequest.newBuilder().setShareNumber(3).setLiftedSeal(seal).build());
  }

  private Command ask(Principal who, Message request) {
    return requests.of(who, ApiRequests.logged(request, Settled.NOTHING));
  }

  private static @Nullable RejectionReason reason(CommandOutcome outcome) {
    Rejection rejection = outcome.rejection();
    return rejection == null ? null : rejection.reason();
  }
}
