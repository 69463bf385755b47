// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query.history;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.governance.Visibility;
import io.quorumkeep.node.domain.history.AccessQuery;
import io.quorumkeep.node.domain.history.HistoricalKey;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.policy.Denial;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantQuota;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.domain.policy.PolicyRules;
import io.quorumkeep.node.domain.sums.AuditSum;
import io.quorumkeep.node.state.query.StateQueries.Answer;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.AuditSumRows;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Reads the past, each answer from one view of the store. Whoever asks was authorized before. */
public final class HistoryQueries {
  private static final Rejection KEY_NOT_FOUND =
      new Rejection(RejectionReason.KEY_NOT_FOUND, "no key had this name");
  private static final Rejection VERSION_NOT_FOUND =
      new Rejection(RejectionReason.KEY_VERSION_NOT_FOUND, "the key had no such version");

  private final KeyValueStore store;
  private final Executor reader;
  private final ScanLimits limits;

  /**
   * Makes queries of a store.
   *
   * @param reader where rows are read; a page of the trail takes a while, so it should be one that
   *     nobody else waits for
   */
  public HistoryQueries(KeyValueStore store, Executor reader, ScanLimits limits) {
    this.store = store;
    this.reader = reader;
    this.limits = limits;
  }

  /**
   * A response about a moment or a range, or what is wrong with that: it has not come yet, or is no
   * longer on record.
   *
   * @param complaint empty if there is a response
   */
  public record Past<T>(@Nullable T value, String complaint) {
    static <T> Answer<Past<T>> of(T value) {
      return Answer.of(new Past<>(value, ""));
    }

    static <T> Answer<Past<T>> complaint(String text) {
      return Answer.of(new Past<>(null, text));
    }
  }

  /**
   * A key as it was.
   *
   * @param grants those that covered it, in the order of their ids
   * @param time log time of the moment
   * @param lastEvent the audit sequence of the last event of the key until then
   */
  public record KeyAsOf(
      Key key, KeyVersion version, List<Grant> grants, Instant time, long lastEvent) {
    public KeyAsOf {
      grants = List.copyOf(grants);
    }
  }

  /**
   * What would have been said of a request.
   *
   * @param rejection null if it would have been allowed
   * @param denial why, if it was the grants that would have refused it
   * @param grants what that was made of
   */
  public record AccessAsOf(
      @Nullable Rejection rejection, @Nullable Denial denial, List<Grant> grants, Instant time) {
    public AccessAsOf {
      grants = List.copyOf(grants);
    }
  }

  /**
   * Where a walk over the trail stands.
   *
   * @param next the next record; 0 for the first page
   * @param end where the last page ends; 0 for the end of the trail
   * @param place where to go on in the sums from {@code next} to {@code lastDay}; empty if none of
   *     them was read
   */
  public record Range(long next, long end, long lastDay, String place) {
    public Range(long next, long end) {
      this(next, end, 0, "");
    }
  }

  /** The key and the version named, or the one that was current. */
  public CompletableFuture<Answer<Past<KeyAsOf>>> key(KeyVersionName name, PointInTime moment) {
    return inView(rows -> at(rows, moment, (past, cutoff) -> keyAt(past, name, cutoff)));
  }

  private static Answer<Past<KeyAsOf>> keyAt(
      HistoryReader past, KeyVersionName name, HistoryCutoff cutoff) {
    HistoricalKey then = past.key(name.key(), name.version(), cutoff);
    Key key = then.key();
    KeyVersion version = then.version();
    if (key == null || version == null) {
      return Answer.refused(key == null ? KEY_NOT_FOUND : VERSION_NOT_FOUND);
    }
    List<Grant> grants =
        past.grants(cutoff).all().stream()
            .filter(grant -> grant.resource().covers(name.key().toString()))
            .toList();
    return Past.of(
        new KeyAsOf(key, version, grants, cutoff.time(), past.lastEvent(name.key(), cutoff)));
  }

  /** What happened to a key, in order. */
  public CompletableFuture<Answer<List<KeyEventHistory.Recorded>>> events(
      KeyName name, KeyEventHistory.Position after, int limit) {
    return inView(rows ->
        new StateReader(rows).key(name) == null
            ? Answer.refused(KEY_NOT_FOUND)
            : Answer.of(KeyEventHistory.list(new HistoryReader(rows), name, after, limit)));
  }

  /**
   * Whether a request would have been allowed.
   *
   * @param name the key and version that it would have named
   */
  public CompletableFuture<Answer<Past<AccessAsOf>>> access(
      AccessQuery access, KeyVersionName name, PointInTime moment) {
    return inView(rows -> at(rows, moment, (past, cutoff) -> accessAt(past, access, name, cutoff)));
  }

  private static Answer<Past<AccessAsOf>> accessAt(
      HistoryReader past, AccessQuery access, KeyVersionName name, HistoryCutoff cutoff) {
    GrantSet grants = past.grants(cutoff);
    HistoricalKey key =
        access.isUse()
            ? past.key(name.key(), name.version(), cutoff)
            : HistoricalKey.beforeAll(name.version());
    List<Grant> about =
        grants.all().stream()
            .filter(grant -> grant.permissions().contains(access.permission()))
            .filter(grant -> grant.principal().covers(access.principal(), access.account()))
            .filter(grant -> grant.resource().covers(access.resource()))
            .toList();
    return Past.of(
        new AccessAsOf(
            access.evaluate(grants, key, cutoff.time()),
            access.denial(grants, cutoff.time()),
            about,
            cutoff.time()));
  }

  /**
   * Who used a key from {@code since} until before {@code until}, page by page.
   *
   * @param until null for the end of the trail
   */
  public CompletableFuture<Answer<Past<KeyUseSummary>>> uses(
      KeyName name, Instant since, @Nullable Instant until, Range range) {
    return inView(rows -> {
      StateReader state = new StateReader(rows);
      Key key = state.key(name);
      if (key == null) {
        return Answer.refused(KEY_NOT_FOUND);
      }
      long last = state.cluster().auditHead().sequence();
      if (range.end() > last) {
        return Past.complaint("the audit trail ends with record " + last);
      }
      Instant start = since.isAfter(key.createdAt()) ? since : key.createdAt();
      TrailWalk walk = walk(rows, start, until, name.toString(), TrailWalk.Mode.DAILY);
      return Past.of(
          KeyUseSummary.read(walk, name.toString(), range.next() > 0 ? range : walk.period()));
    });
  }

  private TrailWalk walk(
      RowReader rows,
      @Nullable Instant since,
      @Nullable Instant until,
      @Nullable String key,
      TrailWalk.Mode mode) {
    return new TrailWalk(rows, limits, new TrailWalk.Question(since, until, key, mode));
  }

  /** The uses, reads and refusals of a period, page by page. */
  public CompletableFuture<Answer<Past<AuditTotals>>> totals(
      @Nullable Instant since, @Nullable Instant until, Predicate<AuditSum> wanted, Range range) {
    return inView(rows -> {
      TrailWalk walk = walk(rows, since, until, null, TrailWalk.Mode.TOTALS);
      return totals(
          rows,
          range,
          wanted,
          visitor -> walk.read(range.next() > 0 ? range : walk.period(), visitor));
    });
  }

  private Answer<Past<AuditTotals>> totals(
      RowReader rows,
      Range range,
      Predicate<AuditSum> wanted,
      Function<Predicate<AuditSum>, AuditScanPage> walk) {
    long last = new StateReader(rows).cluster().auditHead().sequence();
    return range.end() > last
        ? Past.complaint("the audit trail ends with record " + last)
        : Past.of(AuditTotals.read(limits, wanted, walk));
  }

  /** The releases and leases of a key or a version, page by page. */
  public CompletableFuture<Answer<Past<AuditTotals>>> receipts(
      KeyVersionName name, Predicate<AuditSum> wanted, Range range) {
    return inView(rows ->
        new StateReader(rows).key(name.key()) == null
            ? Answer.refused(KEY_NOT_FOUND)
            : totals(
                rows,
                range,
                wanted,
                visitor -> new ReceiptWalk(rows, limits, name).read(range, visitor)));
  }

  /** Who received a version, page by page. */
  public CompletableFuture<Answer<Past<KeyRecipients>>> recipients(
      KeyVersionName version, Range range) {
    return inView(rows -> recipients(rows, version, range));
  }

  private Answer<Past<KeyRecipients>> recipients(
      RowReader rows, KeyVersionName version, Range range) {
    StateReader state = new StateReader(rows);
    if (state.key(version.key()) == null) {
      return Answer.refused(KEY_NOT_FOUND);
    }
    if (state.version(version.key(), version.version()) == null) {
      return Answer.refused(VERSION_NOT_FOUND);
    }
    long last = state.cluster().auditHead().sequence();
    if (range.next() > last || range.end() > last) {
      return Past.complaint("the audit trail ends with record " + last);
    }
    return Past.of(KeyRecipients.read(new ReceiptWalk(rows, limits, version), range));
  }

  /**
   * What a change of the grants would have meant, page by page.
   *
   * @param counts {@link GrantDryRun#counts} of the page before; empty for the first
   */
  public CompletableFuture<Answer<Past<GrantDryRun>>> dryRun(
      Visibility visibility,
      PolicyCommand change,
      Range asked,
      Range range,
      List<Long> counts,
      int maxExamples) {
    return inView(rows -> dryRun(rows, visibility, change, asked, range, counts, maxExamples));
  }

  private Answer<Past<GrantDryRun>> dryRun(
      RowReader rows,
      Visibility visibility,
      PolicyCommand change,
      Range asked,
      Range range,
      List<Long> counts,
      int maxExamples) {
    StateReader state = new StateReader(rows);
    GrantSet grants = state.grantSet();
    Instant now = state.cluster().logTime();
    long last = state.cluster().auditHead().sequence();
    GrantQuota quota =
        GrantQuota.of(state.features().featureLevel(), visibility.grants(), visibility.principal());
    PolicyRules.Decision decision =
        PolicyRules.decide(grants, change, now, last + 1, visibility.principal(), quota);
    if (decision instanceof PolicyRules.Decision.Rejected rejected) {
      return Answer.refused(rejected.rejection());
    }
    PolicyRules.Decision.Accepted accepted = (PolicyRules.Decision.Accepted) decision;
    GrantDryRun.Change changed =
        GrantDryRun.Change.between(
            grants, PolicyRules.evolve(grants, accepted.event()), visibility);
    return resume(
        changed,
        range.next() > 0 ? range : asked,
        last,
        counts,
        () -> {
          TrailWalk walk =
              walk(
                  rows,
                  asked.next() == 0 ? null : timeOf(rows, asked.next(), AuditSumRows.Day::firstMs),
                  asked.end() == 0
                      ? null
                      : timeOf(rows, asked.end(), AuditSumRows.Day::lastMs).plusMillis(1),
                  null,
                  TrailWalk.Mode.RECORDS);
          Range left =
              range.next() > 0
                  ? range
                  : walk.widened(asked.next(), asked.end() == 0 ? last : asked.end());
          return GrantDryRun.read(walk, changed, left, maxExamples, denied -> true);
        });
  }

  /** The time of a record or, if it is deleted, of one end of its day. */
  private static Instant timeOf(
      RowReader rows, long sequence, ToLongFunction<AuditSumRows.Day> end) {
    AuditRecord record = AuditRows.find(rows, sequence);
    return Instant.ofEpochMilli(
        record != null
            ? record.timeMs()
            : new AuditSumRows(rows)
                .days().stream()
                    .filter(day -> day.first() <= sequence && sequence <= day.last())
                    .mapToLong(end)
                    .findFirst()
                    .orElse(0));
  }

  /** Lends a simulator to a function, for the duration of the call. */
  public <T> CompletableFuture<Answer<T>> simulate(
      Visibility visibility, Function<ChangeSimulator, T> use) {
    return inView(rows -> Answer.of(use.apply(new ChangeSimulator(rows, visibility))));
  }

  /** The uses of a recent period that changes to roles and grants would refuse, page by page. */
  public CompletableFuture<Answer<Past<RefusedUses>>> refusedUses(
      Visibility visibility,
      List<ParsedRequest.Change> changes,
      Duration period,
      Range range,
      List<Long> counts) {
    return inView(rows -> {
      StateReader state = new StateReader(rows);
      ChangeSimulator simulator = new ChangeSimulator(rows, visibility);
      for (ParsedRequest.Change change : changes) {
        Rejection rejection = simulator.simulate(change).rejection();
        if (rejection != null) {
          return Answer.refused(rejection);
        }
      }
      GrantDryRun.Change changed =
          GrantDryRun.Change.between(
              withoutCaller(visibility.grants()), withoutCaller(simulator.grants()), visibility);
      long last = state.cluster().auditHead().sequence();
      Instant since = state.cluster().logTime().minus(period);
      TrailWalk walk = walk(rows, since, null, null, TrailWalk.Mode.RECORDS);
      Range left = range.next() > 0 ? range : walk.period();
      return resume(changed, range, last, counts, () -> RefusedUses.read(walk, changed, left));
    });
  }

  private static GrantSet withoutCaller(GrantSet grants) {
    return GrantSet.of(grants.all(), grants.roles());
  }

  /** Reads a page of a dry run, if the range and the counts from its page token are usable. */
  private static <T> Answer<Past<T>> resume(
      GrantDryRun.Change change, Range range, long last, List<Long> counts, Supplier<T> page) {
    if (range.next() > last || range.end() > last) {
      return Past.complaint("the audit trail ends with record " + last);
    }
    if (change.counts().areTooMany()) {
      return Answer.refused(DryRunUseCounts.TOO_MANY);
    }
    return change.counts().resume(counts)
        ? Past.of(page.get())
        : Past.complaint("the grants changed during the dry run: start it again");
  }

  private static <T> Answer<Past<T>> at(
      RowReader rows,
      PointInTime moment,
      BiFunction<HistoryReader, HistoryCutoff, Answer<Past<T>>> query) {
    HistoryReader past = new HistoryReader(rows);
    HistoryReader.Found found = past.find(moment);
    HistoryCutoff cutoff = found.cut();
    return cutoff == null ? Past.complaint(found.complaint()) : query.apply(past, cutoff);
  }

  private <T> CompletableFuture<Answer<T>> inView(Function<RowReader, Answer<T>> query) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (KeyValueStore.View view = store.view()) {
            return query.apply(view);
          }
        },
        reader);
  }
}
