// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.v1.AnswerCoverage;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.DryRunExample;
import io.quorumkeep.v1.DryRunGrantRequest;
import io.quorumkeep.v1.DryRunGrantResponse;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.KeyEvent;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.ListKeyEventsRequest;
import io.quorumkeep.v1.ListKeyEventsResponse;
import io.quorumkeep.v1.ListKeyUsesResponse;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.ListRecipientsRequest;
import io.quorumkeep.v1.ListRecipientsResponse;
import io.quorumkeep.v1.Recipient;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Finding keys, and questions about the past. */
@Timeout(240)
class HistoryCommandTest {
  private static final String OLD_NODE =
      "INCOMPLETE. The cluster is not fully upgraded, and answered only from the records that it"
          + " holds.\n";
  private static final String CARD = "namespaces/pay/keys/card";
  private static final String APP = "spiffe://example.org/app";

  @TempDir Path directory;
  @TempDir Path home;

  private FakeCluster cluster;
  private CliRun cli;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    cli = CliRun.of(cluster, home);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private <Q extends Message> void on(String method, Class<Q> type, Function<Q, Message> answer) {
    cluster.onAll(method, request -> Optional.of(answer.apply(type.cast(request))));
  }

  @Test
  void givenFilter_whenListed_thenItIsSentWithEachPageAndEmptyPagesAreTurned() {
    on(
        "ListKeys",
        ListKeysRequest.class,
        request ->
            request.getPageToken().isEmpty()
                ? ListKeysResponse.newBuilder().setNextPageToken("t").build()
                : ListKeysResponse.newBuilder().addKeys(FakeResponses.key(CARD)).build());

    assertThat(cli.run("key", "list", "pay", "--filter", "state = ACTIVE", "--reverse")).isZero();

    assertThat(cli.out()).contains(CARD);
    assertThat(cluster.requests(ListKeysRequest.class))
        .hasSize(2)
        .allMatch(request -> request.getFilter().equals("state = ACTIVE"))
        .allMatch(request -> request.getOrderBy().equals("name desc"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"yesterday", "0", "-1", "2026-03-01", "9999999999999999999"})
  void givenNoMoment_whenKeyIsShown_thenNothingIsSent(String at) {
    assertThat(cli.run("key", "get", "pay/card", "--at=" + at)).isEqualTo(1);

    assertThat(cli.err()).contains("not a point in time");
    assertThat(cluster.requests(Message.class)).isEmpty();
  }

  @Test
  void givenEvents_whenHistoryIsShown_thenAllPagesAreColumnsOrLines() {
    on(
        "ListKeyEvents",
        ListKeyEventsRequest.class,
        request ->
            ListKeyEventsResponse.newBuilder()
                .addEvents(
                    KeyEvent.newBuilder()
                        .setType(request.getPageToken().isEmpty() ? "CREATED" : "UPDATED")
                        .setTime(FakeResponses.NOON)
                        .setSequence(request.getPageToken().isEmpty() ? 2 : 5)
                        .setVersion(request.getPageToken().isEmpty() ? 1 : 0)
                        .setPrincipal("spiffe://example.org/admin")
                        .addDetails(
                            AuditDetail.newBuilder().setName("algorithm").setValue("AES_256")))
                .setNextPageToken(request.getPageToken().isEmpty() ? "t" : "")
                .build());

    assertThat(cli.run("key", "history", "pay/card")).isZero();
    assertThat(cli.out())
        .isEqualTo(
            """
            SEQUENCE  TIME                  TYPE     VERSION  PRINCIPAL                   DETAILS
            2         2026-03-01T12:00:00Z  CREATED  1        spiffe://example.org/admin  algorithm=AES_256
            5         2026-03-01T12:00:00Z  UPDATED  0        spiffe://example.org/admin  algorithm=AES_256
            """);
    assertThat(cli.run("key", "history", "pay/card", "-o", "json")).isZero();
    assertThat(cli.out().lines())
        .first()
        .isEqualTo(
            "{\"type\":\"CREATED\",\"time\":\"2026-03-01T12:00:00Z\","
                + "\"sequence\":\"2\",\"version\":1,"
                + "\"principal\":\"spiffe://example.org/admin\","
                + "\"details\":[{\"name\":\"algorithm\",\"value\":\"AES_256\"}]}");
  }

  private static Recipient recipient(String name, long count, long first, long last) {
    return Recipient.newBuilder()
        .setPrincipal(name)
        .setCount(count)
        .setFirstSequence(first)
        .setLastSequence(last)
        .setFirstTime(Timestamp.newBuilder().setSeconds(first))
        .setLastTime(Timestamp.newBuilder().setSeconds(last))
        .build();
  }

  @Test
  void givenLeasesOnSeveralPages_whenRecipientsAreShown_thenTheLatestEndCounts() {
    List<Long> ends = List.of(60L, 120L, 90L);
    on(
        "ListRecipients",
        ListRecipientsRequest.class,
        request -> {
          int page = request.getPageToken().length();
          Timestamp end = Timestamp.newBuilder().setSeconds(ends.get(page)).build();
          return ListRecipientsResponse.newBuilder()
              .addRecipients(recipient(APP, 0, 10, 20).toBuilder().setLeaseExpireTime(end))
              .setNextPageToken(page < 2 ? "t".repeat(page + 1) : "")
              .build();
        });

    assertThat(cli.run("key", "recipients", "pay/card/3")).isEqualTo(10);

    assertThat(cli.out()).contains("LEASE EXPIRE TIME", "1970-01-01T00:02:00Z");
  }

  @Test
  void givenPagesOfRecipients_whenShown_thenAddedUpAndProgressIsOnStandardError() {
    on(
        "ListRecipients",
        ListRecipientsRequest.class,
        request ->
            request.getPageToken().isEmpty()
                ? ListRecipientsResponse.newBuilder()
                    .addRecipients(recipient(APP, 2, 10, 20))
                    .setNextPageToken("t")
                    .setFromSequence(5)
                    .setToSequence(100)
                    .setEndSequence(150)
                    .build()
                : ListRecipientsResponse.newBuilder()
                    .addRecipients(recipient(APP + "/other", 1, 101, 101))
                    .addRecipients(recipient(APP, 3, 102, 140))
                    .setFromSequence(101)
                    .setToSequence(150)
                    .setEndSequence(150)
                    .build());

    assertThat(cli.run("key", "recipients", "pay/card/3")).isEqualTo(10);

    assertThat(cli.err()).isEqualTo("scanned records up to 100 of 150\nerror: " + OLD_NODE);
    assertThat(cli.out().lines().map(line -> line.replaceAll(" +", " ")))
        .containsExactly(
            "PRINCIPAL COUNT FIRST TIME LAST TIME FIRST SEQUENCE LAST SEQUENCE",
            APP + " 5 1970-01-01T00:00:10Z 1970-01-01T00:02:20Z 10 140",
            APP + "/other 1 1970-01-01T00:01:41Z 1970-01-01T00:01:41Z 101 101");
    assertThat(cluster.requests(ListRecipientsRequest.class).get(0).getName())
        .isEqualTo(CARD + "/versions/3");
  }

  /** The key has the versions 3 and 1004. Only the latter was received, and its answer is whole. */
  private void answerTwoVersions(AnswerCoverage ofFirst) {
    on(
        "ListKeyEvents",
        ListKeyEventsRequest.class,
        request ->
            ListKeyEventsResponse.newBuilder()
                .addEvents(KeyEvent.newBuilder().setVersion(3))
                .addEvents(
                    KeyEvent.newBuilder().setVersion(request.getPageToken().isEmpty() ? 0 : 1004))
                .setNextPageToken(request.getPageToken().isEmpty() ? "t" : "")
                .build());
    on(
        "ListRecipients",
        ListRecipientsRequest.class,
        request ->
            request.getName().endsWith("/3")
                ? ListRecipientsResponse.newBuilder().setCoverage(ofFirst).build()
                : ListRecipientsResponse.newBuilder()
                    .addRecipients(recipient(APP, 2, 10, 20))
                    .setCoverage(untilNoon())
                    .build());
  }

  private static AnswerCoverage untilNoon() {
    return AnswerCoverage.newBuilder().setEndTime(FakeResponses.NOON).build();
  }

  @Test
  void givenKeyThatSkipsNumbers_whenRecipientsAreShown_thenEachVersionIsAskedOnce() {
    answerTwoVersions(untilNoon());

    assertThat(cli.run("key", "recipients", "pay/card")).isZero();

    assertThat(cli.out()).containsPattern("VERSION\n" + APP + " +2 .* 1004\n");
    assertThat(cluster.requests(ListRecipientsRequest.class))
        .extracting(ListRecipientsRequest::getName)
        .containsExactly(CARD + "/versions/3", CARD + "/versions/1004");
    assertThat(cli.run("key", "recipients", "pay/card", "-o", "json")).isZero();
    assertThat(cli.out()).startsWith("{\"version\":1004,\"principal\":").hasLineCount(1);
  }

  @Test
  void givenRecipientsOfTwoVersions_whenShownAsJson_thenEachHasItsOwnVersion() {
    answerTwoVersions(untilNoon());
    on(
        "ListRecipients",
        ListRecipientsRequest.class,
        request ->
            ListRecipientsResponse.newBuilder()
                .addRecipients(recipient(request.getName().endsWith("/3") ? "old" : "new", 1, 9, 9))
                .setCoverage(untilNoon())
                .build());

    assertThat(cli.run("key", "recipients", "pay/card", "-o", "json")).isZero();

    assertThat(cli.out())
        .hasLineCount(2)
        .contains("{\"version\":3,\"principal\":\"old\"")
        .contains("{\"version\":1004,\"principal\":\"new\"");
  }

  @Test
  void givenVersionAskedEarlier_whenRecipientsOfTheKeyAreShown_thenThePeriodEndsWithItsAnswer() {
    Timestamp eleven =
        Timestamp.newBuilder().setSeconds(FakeResponses.NOON.getSeconds() - 3600).build();
    answerTwoVersions(AnswerCoverage.newBuilder().setEndTime(eleven).build());

    assertThat(cli.run("key", "recipients", "pay/card")).isZero();

    assertThat(cli.err()).contains(" to 2026-03-01T11:00:00Z");
  }

  @Test
  void givenOneVersionNotCovered_whenRecipientsOfTheKeyAreShown_thenTheAnswerIsIncomplete() {
    answerTwoVersions(untilNoon().toBuilder().addGaps("A restore lost records.").build());
    assertThat(cli.run("key", "recipients", "pay/card")).isEqualTo(10);
    assertThat(cli.err()).contains("error: INCOMPLETE. A restore lost records.");

    answerTwoVersions(AnswerCoverage.getDefaultInstance());
    assertThat(cli.run("key", "recipients", "pay/card")).isEqualTo(10);
    assertThat(cli.err()).contains(OLD_NODE);
  }

  private void answerDryRun() {
    on(
        "DryRunGrant",
        DryRunGrantRequest.class,
        request ->
            DryRunGrantResponse.newBuilder()
                .setUses(100)
                .setWouldBeDenied(3)
                .addExamples(
                    DryRunExample.newBuilder()
                        .setSequence(7)
                        .setTime(FakeResponses.NOON)
                        .setPrincipal(APP)
                        .setOperation("RETRIEVE_KEY")
                        .setResource(CARD)
                        .setVersion(2)
                        .setRecorded(Decision.DECISION_ALLOWED)
                        .setReason("PERMISSION_DENIED"))
                .setNextPageToken(request.getPageToken().isEmpty() ? "t" : "")
                .setFromSequence(request.getPageToken().isEmpty() ? 1 : 101)
                .setToSequence(request.getPageToken().isEmpty() ? 100 : 200)
                .setEndSequence(200)
                .build());
  }

  @Test
  void givenGrant_whenTried_thenPagesAreAddedUp() {
    answerDryRun();

    int exit =
        cli.run(
            "access",
            "dry-run",
            "--principal",
            APP,
            "--resource",
            "pay/card",
            "--permission",
            "retrieve-key",
            "--deny",
            "--from",
            "1",
            "--to",
            "200",
            "--examples",
            "2");

    assertThat(exit).isZero();
    assertThat(cli.err())
        .isEqualTo(
            "scanned records up to 100 of 200\nonly uses of keys are counted, not requests such"
                + " as reading the trail or managing keys\nwarning: "
                + OLD_NODE);
    assertThat(cli.out())
        .startsWith(
            """
            FIELD             VALUE
            uses              200
            would be denied   6
            would be allowed  0
            from sequence     1
            to sequence       200
            end sequence      200

            SEQUENCE  TIME
            """
                .stripTrailing())
        .containsPattern("ALLOWED +false +PERMISSION_DENIED");
    List<DryRunGrantRequest> requests = cluster.requests(DryRunGrantRequest.class);
    assertThat(requests).extracting(DryRunGrantRequest::getMaxExamples).containsExactly(2, 1);
    assertThat(requests.get(1).getCreate().getEffect()).isEqualTo(Effect.EFFECT_DENY);
    assertThat(requests.get(1).getCreate().getResource()).isEqualTo(CARD);
    assertThat(requests.get(1).getPageToken()).isEqualTo("t");
    assertThat(requests.get(1).getToSequence()).isEqualTo(200);
  }

  @Test
  void givenRevocation_whenTried_thenItStandsAlone() {
    answerDryRun();

    assertThat(cli.run("access", "dry-run", "--revoke", "payments-read", "-o", "json")).isZero();
    assertThat(cli.out())
        .contains(
            "\"uses\":\"200\",\"wouldBeDenied\":\"6\",\"wouldBeAllowed\":\"0\",\"examples\":[")
        .contains("\"recorded\":\"DECISION_ALLOWED\",\"wouldBeAllowed\":false");
    assertThat(cluster.requests(DryRunGrantRequest.class).get(0).getRevoke())
        .isEqualTo("grants/payments-read");

    assertThat(cli.run("access", "dry-run", "--revoke", "x", "--principal", APP)).isEqualTo(1);
    assertThat(cli.err()).contains("one change at a time");
    assertThat(cli.run("access", "dry-run", "--principal", APP)).isEqualTo(1);
    assertThat(cli.err()).contains("specify a change");
  }

  @ParameterizedTest
  @ValueSource(strings = {"key uses pay/card", "audit tail --resource pay/card"})
  void givenNodeThatNamesNoPeriod_whenItFindsNothing_thenTheAnswerIsIncomplete(String command) {
    on("ListKeyUses", Message.class, request -> ListKeyUsesResponse.getDefaultInstance());
    on(
        "ListAuditRecords",
        ListAuditRecordsRequest.class,
        request ->
            ListAuditRecordsResponse.newBuilder()
                .setLastSequence(9)
                .setNextSequence(request.getNewestFirst() ? 0 : 10)
                .build());

    assertThat(cli.run(command.split(" "))).isEqualTo(10);

    assertThat(cli.err()).contains(OLD_NODE);
  }
}
