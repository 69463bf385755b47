// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query.history;

import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.sums.AuditSum;
import io.quorumkeep.node.domain.sums.SumKind;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.query.AuditSearch;
import io.quorumkeep.node.state.query.Coverage;
import io.quorumkeep.node.state.query.history.HistoryQueries.Range;
import io.quorumkeep.node.state.store.AuditFold;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.AuditSumCodec;
import io.quorumkeep.node.state.store.AuditSumRows;
import io.quorumkeep.node.state.store.AuditSumRows.Day;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of the uses, reads and refusals of a period. Each day comes either from its
 * records or from its sums, so nothing is counted twice.
 *
 * <p>Sums are faster, and records are more exact. So a day that the node still holds comes from its
 * records if the period cuts through it, or if its sums are coarse. Once records of such a day are
 * deleted, the whole day counts, and the {@link Coverage} says so.
 */
final class TrailWalk {
  /** So few records are read one by one. */
  static final int FEW_RECORDS = 20_000;

  static final String BEHIND =
      "A member was behind with its sums, so the counts may be wrong. Ask again.";

  private static final int MAX_GAPS = 20;
  private static final HexFormat HEX = HexFormat.of();

  enum Mode {
    /** Reads sums only where records are deleted. */
    RECORDS,
    DAILY,
    /** Adds up the sums of successive days. */
    TOTALS
  }

  /**
   * What is asked.
   *
   * @param since null for as long as sums are kept
   * @param until the first time that is too late; null for the end of the trail
   * @param key null for all resources
   */
  record Question(
      @Nullable Instant since, @Nullable Instant until, @Nullable String key, Mode mode) {}

  private final RowReader rows;
  private final ScanLimits limits;
  private final Question question;
  private final ClusterFacts facts;
  private final AuditRecord oldest;
  private final long sinceMs;
  private final long untilMs;
  private final Set<String> gaps = new LinkedHashSet<>();
  private AuditSumRows sums;
  private List<Day> days;
  private boolean isUpToDate;
  private Range left = new Range(0, 0);
  private long startMs;
  private long endMs;
  private long work;
  private long deleted;
  private boolean isFull;

  TrailWalk(RowReader rows, ScanLimits limits, Question question) {
    this.rows = rows;
    this.limits = limits;
    this.question = question;
    this.facts = new StateReader(rows).cluster();
    this.oldest = Objects.requireNonNull(AuditRows.find(rows, AuditRows.firstSequence(rows)));
    this.sums = new AuditSumRows(rows);
    this.days = sums.days();
    this.sinceMs = question.since() == null ? 0 : question.since().toEpochMilli();
    this.untilMs = question.until() == null ? Long.MAX_VALUE : question.until().toEpochMilli();
    this.startMs = sinceMs;
    this.endMs = Math.min(untilMs, facts.logTime().toEpochMilli());
  }

  RowReader rows() {
    return rows;
  }

  ScanLimits limits() {
    return limits;
  }

  /** The records of the period, widened to whole days where they are deleted. */
  Range period() {
    long end = facts.auditHead().sequence() + 1;
    long first = AuditSearch.firstAt(rows, Instant.ofEpochMilli(sinceMs), oldest.sequence(), end);
    long after =
        question.until() == null ? end : AuditSearch.firstAt(rows, question.until(), first, end);
    if (first == oldest.sequence()) {
      first = Math.min(first, startOf(day -> day.lastMs() >= sinceMs));
    }
    if (after == oldest.sequence()) {
      after = Math.min(after, startOf(day -> day.firstMs() >= untilMs));
    }
    return new Range(first, sinceMs < untilMs ? after - 1 : first - 1);
  }

  /** The same for a range of sequences. */
  Range widened(long first, long last) {
    return new Range(
        first >= oldest.sequence()
            ? first
            : Math.min(oldest.sequence(), startOf(day -> day.last() >= first)),
        last);
  }

  private long startOf(Predicate<Day> wanted) {
    return days.stream().filter(wanted).mapToLong(Day::first).findFirst().orElse(Long.MAX_VALUE);
  }

  /**
   * Visits what is next.
   *
   * @param visitor returns false if the page is full. It still gets the other sums that were read
   *     together with this one
   */
  AuditScanPage read(Range range, Predicate<AuditSum> visitor) {
    left = range;
    while (!isFull && work < limits.records() && left.next() <= left.end()) {
      List<Day> summed = nextDays();
      if (summed.isEmpty()) {
        readRecords(visitor);
      } else {
        readSums(summed, visitor);
      }
    }
    return new AuditScanPage(range.next(), left.next() - 1, left, deleted, coverage());
  }

  /** The days that come from sums next; none if records do. */
  private List<Day> nextDays() {
    long next = left.next();
    if (!left.place().isEmpty()) {
      catchUpTo(left.lastDay());
      return days.stream()
          .filter(day -> day.last() >= next && day.number() <= left.lastDay() && isClosed(day))
          .toList();
    }
    if (next >= oldest.sequence()
        && (question.mode() == Mode.RECORDS || left.end() - next < FEW_RECORDS)) {
      return List.of();
    }
    if (days.isEmpty() || next >= days.get(days.size() - 1).first()) {
      catchUpTo(Long.MAX_VALUE);
    }
    List<Day> usable =
        days.stream()
            .dropWhile(day -> day.last() < next)
            .takeWhile(day ->
                day.first() >= next
                    && day.first() <= left.end()
                    && isClosed(day)
                    && prefersSums(day))
            .limit(question.mode() == Mode.TOTALS ? Long.MAX_VALUE : 1)
            .toList();
    return usable.isEmpty() || usable.get(0).first() > next ? List.of() : usable;
  }

  private void catchUpTo(long day) {
    if (!isUpToDate && day >= sums.progress().lastMs() / AuditSumRows.DAY_MS) {
      sums = AuditFold.currentDays(rows);
      days = sums.days();
      isUpToDate = true;
    }
  }

  /** Whether the sums have all records that the day has so far. */
  private boolean isClosed(Day day) {
    return day.last() < days.get(days.size() - 1).last()
        || day.last() == facts.auditHead().sequence();
  }

  private boolean prefersSums(Day day) {
    return day.first() < oldest.sequence()
        || (day.firstMs() >= sinceMs
            && day.lastMs() < untilMs
            && (question.key() == null ? !day.isCoarse() : withoutKey(day).isEmpty()));
  }

  /** The principals whose uses of a day may include the key, although no sum names it. */
  private Set<String> withoutKey(Day day) {
    Set<String> principals = new TreeSet<>();
    if (day.isCoarse() && question.key() != null) {
      for (String resource : List.of(SumKind.namespaceOf(question.key()), SumKind.ANY)) {
        sums.sums(
            day.number(),
            resource,
            new byte[0],
            (place, row) -> {
              AuditSum sum = AuditSumCodec.decode(row);
              work++;
              if (!sum.precision().namesKey() && SumKind.allowedUse(sum.first()) != null) {
                principals.add(sum.first().principal());
              }
              return principals.size() < MAX_GAPS;
            });
      }
    }
    return principals;
  }

  private void readSums(List<Day> summed, Predicate<AuditSum> visitor) {
    SumSlice slice = new SumSlice(limits.recipients());
    for (Day day : summed) {
      sums.sums(day.number(), question.key(), HEX.parseHex(left.place()), slice);
      withoutKey(day)
          .forEach(who ->
              gaps.add(
                  "On some days, "
                      + who
                      + " used more keys than the sums tell"
                      + " apart, and may have used this one."));
      if (day.firstMs() < sinceMs) {
        startMs = day.number() * AuditSumRows.DAY_MS;
      }
      if (day.lastMs() >= untilMs) {
        endMs = Math.min((day.number() + 1) * AuditSumRows.DAY_MS, facts.logTime().toEpochMilli());
      }
    }
    work += slice.visited() + 1;
    slice.sums().forEach(sum -> isFull |= !visitor.test(sum));
    Day last = summed.get(summed.size() - 1);
    if (!left.place().isEmpty() && last.number() != left.lastDay()) {
      gaps.add(BEHIND);
    }
    left =
        slice.next().isEmpty()
            ? new Range(last.last() + 1, left.end())
            : new Range(left.next(), left.end(), last.number(), slice.next());
  }

  /** Up to the next day, which may come from sums again. */
  private void readRecords(Predicate<AuditSum> visitor) {
    if (!left.place().isEmpty()) {
      gaps.add(BEHIND);
    }
    long next = left.next();
    long nextDay = startOf(day -> day.first() > next);
    skipTo(Math.min(Math.min(nextDay, left.end() + 1), oldest.sequence()));
    long last =
        Math.min(Math.min(left.end(), nextDay - 1), left.next() + limits.records() - work - 1);
    if (left.next() <= last) {
      AuditRows.read(
          rows,
          new JcaSha256(),
          left.next(),
          (record, before, after) -> {
            work++;
            left = new Range(record.sequence() + 1, left.end());
            isFull = !SumKind.isChange(record) && !visitor.test(AuditSum.of(record));
            return !isFull && record.sequence() < last;
          });
    }
  }

  private void skipTo(long sequence) {
    if (sequence > left.next()) {
      deleted += sequence - left.next();
      gaps.add(
          "Records "
              + left.next()
              + " to "
              + (sequence - 1)
              + " were deleted before they could be counted. Ask again.");
      left = new Range(sequence, left.end());
    }
  }

  private Coverage coverage() {
    Instant heldSince = null;
    AuditSumRows.Progress progress = sums.progress();
    long first = oldest.sequence();
    long firstMs = oldest.timeMs();
    if (!days.isEmpty()
        && progress.last() + 1 >= first
        && Math.max(progress.first(), days.get(0).first()) < first) {
      first = Math.max(progress.first(), days.get(0).first());
      firstMs = Math.max(progress.firstMs(), days.get(0).firstMs());
      // Expiry takes whole days, so the rest is complete from a midnight on.
      firstMs = first > progress.first() ? progress.oldestDay() * AuditSumRows.DAY_MS - 1 : firstMs;
    }
    // Without a start, the question is about all the days for which sums are kept.
    boolean hasAllKeptDays = first == 1 || firstMs < progress.oldestDay() * AuditSumRows.DAY_MS;
    if (question.since() == null && untilMs > firstMs && hasAllKeptDays) {
      startMs = firstMs;
    } else if (first > 1 && sinceMs <= firstMs) {
      startMs = firstMs;
      heldSince = Instant.ofEpochMilli(firstMs);
    } else if (first > 1) {
      startMs = Math.max(startMs, firstMs);
    }
    Instant start = Instant.ofEpochMilli(Math.min(startMs, endMs));
    Instant end = Instant.ofEpochMilli(endMs);
    gaps.addAll(Coverage.ofRestores(rows, start, end));
    return new Coverage(
        start,
        end,
        heldSince,
        Stream.concat(Stream.ofNullable(heldSince).map(Coverage::beginsLate), gaps.stream())
            .limit(MAX_GAPS)
            .toList());
  }
}
