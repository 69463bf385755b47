// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.state.machine.Requests.ADMIN;
import static io.quorumkeep.node.state.machine.Requests.APP;
import static io.quorumkeep.node.state.machine.Requests.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.quorumkeep.audit.UseOperations;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyUseVariant;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.domain.sums.AuditSum;
import io.quorumkeep.node.state.query.Coverage;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.node.state.query.history.AuditScanPage;
import io.quorumkeep.node.state.query.history.AuditTotals;
import io.quorumkeep.node.state.query.history.HistoryQueries;
import io.quorumkeep.node.state.query.history.HistoryQueries.Range;
import io.quorumkeep.node.state.query.history.KeyRecipients;
import io.quorumkeep.node.state.query.history.KeyUseSummary;
import io.quorumkeep.node.state.query.history.ScanLimits;
import io.quorumkeep.node.state.store.AuditFold;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.AuditSumRows;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Members that delete records at different times answer as one that keeps them all. */
class AuditSumsTest {
  private static final Instant MIDNIGHT = StateMachineFixture.START.truncatedTo(ChronoUnit.DAYS);
  private static final KeyVersionName FIRST = new KeyVersionName(KEY, 1);

  private final StateMachineFixture whole = new StateMachineFixture();
  private final List<StateMachineFixture> members =
      List.of(new StateMachineFixture(), new StateMachineFixture());
  private final Requests requests = new Requests();
  private final Set<String> gaps = new LinkedHashSet<>();
  private final List<Coverage> covered = new ArrayList<>();
  private ScanLimits limits = new ScanLimits(1_000, 2);

  @BeforeEach
  void createKey() {
    members.get(0).retain(new AuditRetention(Duration.ofDays(999), 100, () -> Long.MAX_VALUE));
    members.get(1).retain(new AuditRetention(Duration.ofDays(999), 170, () -> Long.MAX_VALUE));
    apply(
        0,
        List.of(
            requests.bootstrap(),
            requests.create(KEY),
            requests.of(
                ADMIN,
                ApiRequests.of(
                    new PolicyCommand.Create(
                        "app",
                        new PrincipalPattern(APP.uri() + "/*"),
                        ResourcePattern.EVERYTHING,
                        List.of(Permission.RETRIEVE_KEY),
                        GrantEffect.ALLOW)))));
  }

  @Test
  void givenDeletedRecords_whenPagesComeFromDifferentMembers_thenEachUseCountsOnce() {
    for (int hour = 0; hour < 108; hour++) {
      use(hour, 21, 7);
    }
    Map<String, Long> all = counted(0, 5);

    assertThat(members).allMatch(each -> AuditRows.firstSequence(each.store) > 2_000);
    assertThat(recipients()).isEqualTo(all).hasSize(7);
    assertThat(uses(day(0), day(9))).isEqualTo(all);
    assertThat(uses(day(1), day(3))).isEqualTo(counted(1, 3));
    assertThat(totals(day(1), day(9))).isEqualTo(counted(1, 5));
    assertThat(gaps).isEmpty();
    assertThat(members).allMatch(each -> each.digest().equals(whole.digest()));
  }

  @Test
  void givenRecords_whenSummed_thenTheRowsHaveTheirPermanentFormat() {
    use(0, 5, 2);
    MessageDigest digest = Hashing.newSha256();

    try (KeyValueStore.Batch batch = whole.store.begin()) {
      var unused = AuditFold.next(whole.store).write(batch);
      batch.commit();
    }
    whole.store.scan(
        Table.KEY_HISTORY,
        new byte[] {1},
        (key, row) -> {
          digest.update(key);
          digest.update(row);
          return true;
        });

    assertThat(HexFormat.of().formatHex(digest.digest(), 0, 16))
        .isEqualTo("8c74ebb4a044a56822909845b3c5d975");
  }

  @Test
  void givenDataKeys_whenTheirRecordsAreDeleted_thenOnlyTheHolderOfALeaseIsARecipient() {
    apply(
        0,
        List.of(
            requests.of(ADMIN, new CommandBody.SupportFeatureLevel("n1", 17, List.of("n1"))),
            requests.of(
                ADMIN,
                ApiRequests.logged(
                    RaiseFeatureLevelRequest.getDefaultInstance(),
                    Settled.ofMembers(List.of("n1"))))));
    for (Principal who : List.of(app(8), app(9))) {
      Duration lease = who.equals(app(9)) ? Duration.ofMinutes(1) : null;
      apply(
          0,
          List.of(
              requests.grant(
                  lease == null ? "plain" : "leased",
                  who,
                  ResourcePattern.EVERYTHING,
                  Permission.GENERATE_DATA_KEY),
              requests.of(
                  who,
                  new CommandBody.Use(
                      KEY,
                      0,
                      KeyUseKind.GENERATE_DATA_KEY,
                      1,
                      0,
                      null,
                      lease,
                      KeyUseVariant.PLAIN,
                      ""))));
    }
    for (int hour = 0; hour < 10; hour++) {
      use(hour, 60, 1);
    }

    assertThat(recipients()).containsOnlyKeys(app(0).uri(), app(9).uri());
  }

  @Test
  void givenPartOfADeletedDay_whenAsked_thenTheWholeDayCountsAndTheAnswerSaysSo() {
    for (int hour = 0; hour < 60; hour++) {
      use(hour, 20, 1);
    }

    assertThat(uses(day(1).plusSeconds(7_000), day(1).plusSeconds(8_000))).isEqualTo(counted(1, 2));
    assertThat(covered).containsExactly(new Coverage(day(1), day(2), null, List.of()));
  }

  @Test
  void givenMoreThan400Days_whenAsked_thenOnlyDailySumsHaveExpiredAndThatIsAGap() {
    use(0, 5, 5);
    use(24, 3, 3);
    for (int i = 0; i < 10; i++) {
      use(401 * 24, 60, 1);
    }

    assertThat(recipients()).hasSize(5);
    assertThat(sums(null, day(402))).isNotEmpty();
    assertThat(uses(day(1), day(2))).hasSize(3);
    assertThat(gaps).isEmpty();
    assertThat(uses(day(0), day(1))).isEmpty();
    assertThat(gaps).singleElement().asString().contains("knows nothing from before");
    AuditSumRows rows = new AuditSumRows(members.get(0).store);
    assertThat(rows.change(2)).isEqualTo(whole.audit().get(1));
    rows.sums(
        MIDNIGHT.toEpochMilli() / AuditSumRows.DAY_MS,
        null,
        new byte[0],
        (place, row) -> fail("a sum has not expired"));
  }

  @Test
  void givenRecordsThatAnOlderBuildDeleted_whenAsked_thenNoAnswerLooksComplete() {
    use(0, 5, 5);
    use(24, 1, 1);
    for (StateMachineFixture member : members) {
      try (KeyValueStore.Batch batch = member.store.begin()) {
        AuditRows.deleteBefore(member.store, batch, 9);
        batch.commit();
      }
    }
    for (int hour = 25; hour < 35; hour++) {
      use(hour, 50, 1);
      covered.clear();

      assertThat(recipients()).hasSize(1);
      assertThat(uses(day(0), day(1))).isEmpty();
      assertThat(totals(day(0), day(1))).isEmpty();
      assertThat(sums(null, day(9))).isNotEmpty();
      assertThat(covered)
          .allMatch(each ->
              StateMachineFixture.START.plus(Duration.ofDays(1)).equals(each.heldSince())
                  && !each.gaps().isEmpty());
    }
  }

  @Test
  @Tag("slow")
  void givenCallerThatInventsNames_whenItsShareIsFull_thenOnlyItsSumsGetCoarser() {
    limits = ScanLimits.DEFAULT;
    for (int i = 0; i < 14; i++) {
      apply(
          0,
          IntStream.range(1_000 * i, 1_000 * i + 1_000)
              .mapToObj(n -> requests.use(app(0), new KeyName("n" + n, "k"), 0))
              .toList());
    }
    use(0, 4, 2);
    for (int i = 0; i < 10; i++) {
      use(24, 60, 1);
    }

    assertThat(recipients()).isEqualTo(counted(0, 2));
    assertThat(sums(day(0), day(1)))
        .hasSizeLessThan(11_010)
        .extracting(AuditSum::count)
        .satisfies(
            counts -> assertThat(counts.stream().mapToLong(each -> each).sum()).isEqualTo(14_004));
    assertThat(uses(day(0), day(1))).isEqualTo(Map.of(app(1).uri(), 2L));
    assertThat(gaps).singleElement().asString().contains(app(0).uri());
  }

  @Test
  @Tag("slow")
  void givenTooManyRecipients_whenListed_thenTheOthersAreCountedTogether() {
    limits = ScanLimits.DEFAULT;
    use(0, 10_005, 10_005);
    for (int i = 0; i < 10; i++) {
      use(24, 60, 1);
    }

    assertThat(recipients()).hasSize(10_001).containsEntry("*", 5L);
    assertThat(gaps).singleElement().asString().contains("too many recipients");
  }

  @Test
  void givenFoldThatIsStillRunning_whenRetentionIsDue_thenNoRecordIsDeleted() {
    use(0, 300, 1);
    use(0, 300, 1);
    List<Runnable> background = new ArrayList<>();
    AuditUpkeep upkeep =
        new AuditUpkeep(
            whole.store,
            new AuditRetention(Duration.ofDays(1), 1, () -> Long.MAX_VALUE),
            background::add);
    for (boolean isSummed : List.of(false, true)) {
      try (KeyValueStore.Batch batch = whole.store.begin()) {
        upkeep.write(batch, new ChainHead(500, new byte[32]), whole.machine().facts(), 0);
        batch.commit();
      }
      assertThat(AuditRows.firstSequence(whole.store) > 1).isEqualTo(isSummed);
      background.forEach(Runnable::run);
    }
  }

  @ParameterizedTest
  @EnumSource(KeyUseKind.class)
  void givenUse_whenReadWithoutACluster_thenItHasTheSameMeaning(KeyUseKind kind) {
    assertThat(List.of(UseOperations.RELEASING, UseOperations.PROTECTING, UseOperations.PROCESSING))
        .map(each -> each.contains(kind.permission().name()))
        .containsExactly(kind.releases(), kind.protects(), !kind.protects());
  }

  private Map<String, Long> counted(int from, int to) {
    return whole.audit().stream()
        .filter(each -> each.operation().equals("RETRIEVE_KEY") && each.reason().isEmpty())
        .filter(each ->
            each.timeMs() >= day(from).toEpochMilli() && each.timeMs() < day(to).toEpochMilli())
        .collect(Collectors.groupingBy(AuditRecord::principal, Collectors.counting()));
  }

  private Map<String, Long> recipients() {
    return pages((queries, range) -> queries.recipients(FIRST, range), KeyRecipients::page)
        .flatMap(page -> page.recipients().stream())
        .collect(
            Collectors.toMap(
                KeyRecipients.Recipient::principal, KeyRecipients.Recipient::count, Long::sum));
  }

  private Map<String, Long> uses(Instant since, Instant until) {
    return byPrincipal(
        pages((queries, range) -> queries.uses(KEY, since, until, range), KeyUseSummary::page)
            .flatMap(page -> page.users().values().stream()));
  }

  private List<AuditSum> sums(@Nullable Instant since, Instant until) {
    return pages(
            (queries, range) -> queries.totals(since, until, sum -> true, range), AuditTotals::page)
        .flatMap(page -> page.sums().stream())
        .toList();
  }

  private Map<String, Long> totals(Instant since, Instant until) {
    return byPrincipal(sums(since, until).stream());
  }

  private static Map<String, Long> byPrincipal(Stream<AuditSum> sums) {
    return sums.collect(
        Collectors.toMap(sum -> sum.first().principal(), AuditSum::count, Long::sum));
  }

  private <T> Stream<T> pages(
      BiFunction<
              HistoryQueries, Range, CompletableFuture<StateQueries.Answer<HistoryQueries.Past<T>>>>
          ask,
      Function<T, AuditScanPage> pageOf) {
    List<T> all = new ArrayList<>();
    for (Range range = new Range(0, 0); range.next() <= range.end(); ) {
      assertThat(all.size()).isLessThan(1_000);
      var queries = new HistoryQueries(members.get(all.size() % 2).store, Runnable::run, limits);
      T answer =
          Objects.requireNonNull(
              Objects.requireNonNull(ask.apply(queries, range).join().value()).value());
      all.add(answer);
      covered.add(pageOf.apply(answer).coverage());
      gaps.addAll(pageOf.apply(answer).coverage().gaps());
      range = pageOf.apply(answer).rest();
    }
    return all.stream();
  }

  private static Instant day(int number) {
    return MIDNIGHT.plus(Duration.ofDays(number));
  }

  private static Principal app(int number) {
    return new Principal(APP.uri() + "/" + number);
  }

  private void use(int hour, int count, int principals) {
    for (int from = 0; from < count; from += 1_000) {
      apply(
          hour,
          IntStream.range(from, Math.min(count, from + 1_000))
              .mapToObj(i -> requests.use(app(i % principals), KEY, 0))
              .toList());
    }
  }

  private void apply(int hour, List<Command> commands) {
    Command published =
        requests.advance(whole.machine().facts().auditHead().sequence() + commands.size());
    for (StateMachineFixture each : List.of(whole, members.get(0), members.get(1))) {
      each.setClock(StateMachineFixture.START.plus(Duration.ofHours(hour)));
      each.apply(commands);
      each.apply(published);
    }
  }
}
