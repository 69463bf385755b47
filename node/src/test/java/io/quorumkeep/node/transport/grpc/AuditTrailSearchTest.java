// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static io.quorumkeep.node.transport.grpc.ApiFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.api.operations.TimeMessages;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GrantServiceGrpc;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevokeGrantRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Filters, times and waiting in {@code ListAuditRecords}. A filter looks at 100 records here. */
@Timeout(120)
class AuditTrailSearchTest {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final String SHOP = "spiffe://quorumkeep.test/shop";
  private static final Duration LONG = Duration.ofSeconds(30);

  private final ApiFixture api = ApiFixture.of(SingleNode.standingAt(START));

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  @Tag("slow")
  void givenALongTrail_whenSearchedEitherWay_thenJustTheWantedRecordsCome() {
    for (int i = 0; i < 330; i++) {
      api.node().advance(Duration.ofSeconds(i % 2));
      tryKey(i % 110 < 4 ? "shop" : "admin", i % 2 == 0 ? "card" : "card-2");
    }
    List<AuditRecord> all = list(from(0).setPageSize(1_000)).getRecordsList();
    List<Long> refused =
        all.stream()
            .filter(record -> record.getPrincipal().equals(SHOP))
            .filter(record -> record.getResource().endsWith("/card"))
            .map(AuditRecord::getSequence)
            .toList();
    var wanted =
        from(0)
            .setPrincipal(SHOP)
            .setResource("namespaces/pay/keys/card")
            .setOperation("GET_KEY")
            .addDecisions(Decision.DECISION_DENIED);

    assertThat(refused).hasSize(6);
    assertThat(list(wanted).getNextSequence()).as("the bound of one call").isEqualTo(101);
    for (int size : List.of(1, 3, 50)) {
      assertThat(bothWays(wanted.setPageSize(size))).isEqualTo(refused);
    }
    var period = from(0).setStartTime(time(20)).setEndTime(time(140)).setPageSize(70);
    assertThat(bothWays(period))
        .hasSize(240)
        .isEqualTo(
            all.stream()
                .filter(record -> record.getTime().getSeconds() >= time(20).getSeconds())
                .filter(record -> record.getTime().getSeconds() < time(140).getSeconds())
                .map(AuditRecord::getSequence)
                .toList());
    assertThat(bothWays(from(0).setStartTime(time(9_000)))).isEmpty();
    assertThat(bothWays(from(0).setEndTime(time(-1)))).isEmpty();
  }

  @Test
  void givenTwoFollowers_whenOnlyTheyRead_thenNeitherWakesUntilSomethingHappens() throws Exception {
    long next = api.node().auditSequence() + 1;
    var one = follow(api.admin(), from(next).setPageSize(1));
    var other = follow(api.admin(), from(next));

    await().during(Duration.ofMillis(500)).until(() -> !one.isDone() && !other.isDone());
    tryKey("shop", "card");

    assertThat(one.get(20, TimeUnit.SECONDS).getRecordsCount()).isOne();
    assertThat(other.get(20, TimeUnit.SECONDS).getRecordsList())
        .extracting(AuditRecord::getOperation)
        .containsExactly("READ_AUDIT", "READ_AUDIT", "GET_KEY");
  }

  @Test
  void givenAFilter_whenOtherRecordsCome_thenOnlyAWantedOneWakes() throws Exception {
    var waiting = follow(api.admin(), from(0).setPrincipal(SHOP));

    for (int i = 0; i < 120; i++) {
      tryKey("admin", "card");
    }
    await().during(Duration.ofMillis(300)).until(() -> !waiting.isDone());
    tryKey("shop", "card");

    assertThat(waiting.get(20, TimeUnit.SECONDS).getRecordsList())
        .extracting(AuditRecord::getPrincipal)
        .containsExactly(SHOP);
  }

  @Test
  void givenNoNews_whenTheWaitIsOver_thenTheOwnRecordComes() {
    long next = api.node().auditSequence() + 1;
    long began = System.nanoTime();

    var page = list(from(next).setWait(TimeMessages.of(Duration.ofMillis(300))));

    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(300));
    assertThat(page.getRecordsList()).extracting(AuditRecord::getSequence).containsExactly(next);
  }

  @Test
  void givenAFollower_whenItsGrantIsRevoked_thenCallerGetsNoLaterRecord() throws Exception {
    letShopRead();
    var waiting = follow(api.client("shop"), from(api.node().auditSequence() + 1));

    var unused =
        GrantServiceGrpc.newBlockingStub(api.admin())
            .revokeGrant(RevokeGrantRequest.newBuilder().setName("grants/read").build());

    assertThat(waiting.get(20, TimeUnit.SECONDS).getRecordsList()).isEmpty();
  }

  @Test
  void givenACallerWithItsShareOfWaits_whenCallerWantsMore_thenOnlyThatCallerIsRefused()
      throws Exception {
    letShopRead();
    var request = from(api.node().auditSequence() + 1);
    List<Future<ListAuditRecordsResponse>> waiting = new ArrayList<>();
    for (int i = 0; i < 65; i++) {
      waiting.add(follow(api.client("shop"), request));
    }
    await().until(() -> waiting.stream().anyMatch(Future::isDone));
    var refused = waiting.stream().filter(Future::isDone).findFirst().orElseThrow();
    waiting.removeIf(Future::isDone);
    assertThat(waiting).hasSize(64);
    waiting.add(follow(api.admin(), request));

    tryKey("shop", "card");

    assertThat(refused).failsWithin(LONG).withThrowableThat().withMessageContaining("EXHAUSTED");
    assertThat(waiting).allSatisfy(each -> assertThat(each).succeedsWithin(LONG));
    assertThat(follow(api.client("shop"), request)).succeedsWithin(LONG);
  }

  private List<Long> bothWays(ListAuditRecordsRequest.Builder wanted) {
    List<Long> forwards = walk(wanted.clone());
    List<Long> backwards = walk(wanted.clone().setNewestFirst(true));
    Collections.reverse(backwards);
    assertThat(backwards).isEqualTo(forwards);
    return forwards;
  }

  private List<Long> walk(ListAuditRecordsRequest.Builder request) {
    List<Long> found = new ArrayList<>();
    for (int calls = 0; calls < 50; calls++) {
      ListAuditRecordsResponse page = list(request);
      page.getRecordsList().forEach(record -> found.add(record.getSequence()));
      long next = page.getNextSequence();
      if (next == 0 || next > page.getLastSequence()) {
        return found;
      }
      request.setFromSequence(next);
    }
    throw new AssertionError("the list does not end");
  }

  /** Returns when the request is on record. */
  private Future<ListAuditRecordsResponse> follow(
      ManagedChannel caller, ListAuditRecordsRequest.Builder request) {
    long before = api.node().auditSequence();
    var answer =
        AuditServiceGrpc.newFutureStub(caller)
            .listAuditRecords(request.setWait(TimeMessages.of(LONG)).build());
    await().pollInterval(Duration.ofMillis(2)).until(() -> api.node().auditSequence() > before);
    return answer;
  }

  private ListAuditRecordsResponse list(ListAuditRecordsRequest.Builder request) {
    return AuditServiceGrpc.newBlockingStub(api.admin()).listAuditRecords(request.build());
  }

  private void tryKey(String caller, String key) {
    GetKeyRequest request =
        GetKeyRequest.newBuilder().setName("namespaces/pay/keys/" + key).build();
    var unused = refusal(() -> KeyServiceGrpc.newBlockingStub(api.client(caller)).getKey(request));
  }

  private void letShopRead() {
    var unused =
        GrantServiceGrpc.newBlockingStub(api.admin())
            .createGrant(
                CreateGrantRequest.newBuilder()
                    .setGrantId("read")
                    .setPrincipal(SHOP)
                    .setResource("*")
                    .addPermissions(Permission.PERMISSION_READ_AUDIT)
                    .setEffect(Effect.EFFECT_ALLOW)
                    .build());
  }

  private static ListAuditRecordsRequest.Builder from(long sequence) {
    return ListAuditRecordsRequest.newBuilder().setFromSequence(sequence);
  }

  private static com.google.protobuf.Timestamp time(int seconds) {
    return TimeMessages.of(START.plusSeconds(seconds));
  }
}
