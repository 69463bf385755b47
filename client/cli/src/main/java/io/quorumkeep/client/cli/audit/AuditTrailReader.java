// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.audit;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.quorumkeep.audit.RecordFilter;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Reads the audit records of a period that pass a filter. The cluster searches, filters and waits.
 * If its feature level is too low for that, it is done here, which takes longer.
 */
public final class AuditTrailReader {
  private static final int PAGE = 1_000;
  private static final long RECORDS_UNTIL_PROGRESS = 500_000;

  /** Each look is a record of the trail itself. A node that hangs is given up after that too. */
  private static final Duration WAIT = Duration.ofSeconds(30);

  /** Between two looks at a cluster that cannot wait. */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final CommandContext invocation;
  private final QuorumkeepAdmin admin;
  private final ListAuditRecordsRequest wanted;
  private CoveredPeriod covered;
  private boolean hasReadAcrossGap;
  private boolean isOldCluster;
  private long lookedAt;
  private BooleanSupplier hasEnough = () -> false;

  // The period in an old cluster.
  private long first;
  private long last = Long.MAX_VALUE;

  /** Makes a reader of the records that the times and filters of {@code wanted} mean. */
  public AuditTrailReader(CommandContext invocation, ListAuditRecordsRequest wanted) {
    this.invocation = invocation;
    this.admin = invocation.admin();
    this.wanted = wanted;
    this.covered = new CoveredPeriod(invocation);
  }

  /** Knows whether wanted records were deleted. */
  public CoveredPeriod covered() {
    return covered;
  }

  /** Whether records are missing after the point where {@link #read} began. */
  boolean hasReadAcrossGap() {
    return hasReadAcrossGap;
  }

  /** Reads no further than the page after which this holds. */
  void stopWhen(BooleanSupplier condition) {
    hasEnough = condition;
  }

  private boolean isWanted() {
    return !hasEnough.getAsBoolean() && !invocation.terminal().out().checkError();
  }

  /** Hands over page after page, up to the end of the trail. Returns where to go on. */
  public long read(long from, Consumer<List<AuditRecord>> pages) {
    long next = from;
    ListAuditRecordsResponse page;
    do {
      page = page(next);
      pages.accept(page.getRecordsList());
      countLooks(next == 0 ? 0 : page.getNextSequence() - next, page.getNextSequence() - 1);
      next = page.getNextSequence();
    } while (next <= page.getLastSequence() && isWanted());
    return next;
  }

  /** Hands over records as they are written, until nobody reads the output any more. */
  void follow(long from, Consumer<List<AuditRecord>> pages) throws InterruptedException {
    long next = from;
    while (isWanted()) {
      Optional<ListAuditRecordsResponse> page =
          ask(request(next, PAGE).setWait(Times.duration(WAIT)));
      if (page.isPresent()) {
        pages.accept(page.get().getRecordsList());
        next = page.get().getNextSequence();
      } else {
        TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
        next = read(next, pages);
      }
    }
  }

  /** Where the last {@code count} records begin. */
  long startOfLast(long count) {
    if (wanted.equals(ListAuditRecordsRequest.getDefaultInstance())) {
      return Math.max(1, plain(0, 1).getLastSequence() - count + 1);
    }
    ListAuditRecordsResponse page = back(0, count);
    long start = page.getLastSequence() + 1;
    long missing = count;
    while (true) {
      for (AuditRecord record : page.getRecordsList()) {
        if (missing-- > 0) {
          start = record.getSequence();
        }
      }
      long next = page.getNextSequence();
      if (missing <= 0) {
        // The period begins with the oldest of them, so earlier gaps are outside of it.
        covered = new CoveredPeriod(invocation);
      }
      if (missing <= 0 || next == 0) {
        return start;
      }
      page = back(next, missing);
      countLooks(next - page.getNextSequence(), next);
    }
  }

  private void countLooks(long more, long sequence) {
    lookedAt += more;
    if (lookedAt / RECORDS_UNTIL_PROGRESS > (lookedAt - more) / RECORDS_UNTIL_PROGRESS) {
      invocation.message("scanned " + lookedAt + " records; now at record " + sequence);
    }
  }

  private ListAuditRecordsResponse page(long from) {
    return ask(request(from, PAGE)).orElseGet(() -> filtered(plain(Math.max(from, first), PAGE)));
  }

  private ListAuditRecordsResponse back(long from, long count) {
    int size = (int) Math.max(1, Math.min(count, PAGE));
    return ask(request(from, size).setNewestFirst(true)).orElseGet(() -> backHere(from));
  }

  private ListAuditRecordsRequest.Builder request(long from, int size) {
    return wanted.toBuilder().setFromSequence(from).setPageSize(size);
  }

  /** Empty if the cluster does not know all fields of the request. */
  private Optional<ListAuditRecordsResponse> ask(ListAuditRecordsRequest.Builder request) {
    if (!isOldCluster) {
      try {
        ListAuditRecordsResponse page = admin.listAuditRecords(request.build());
        covered.covered(page.getCoverage());
        hasReadAcrossGap |= !request.getNewestFirst() && page.getCoverage().getGapsCount() > 0;
        if (page.hasHeldSinceTime()) {
          covered.heldSince(page.getHeldSinceTime());
        }
        return Optional.of(page);
      } catch (QuorumkeepException e) {
        if (!e.reason().equals("FEATURE_NOT_ENABLED") || wanted.getChangesOnly()) {
          throw e;
        }
        isOldCluster = true;
        findPeriod();
      }
    }
    return Optional.empty();
  }

  private void findPeriod() {
    ListAuditRecordsResponse oldest = plain(0, 1);
    long end = oldest.getLastSequence() + 1;
    first = oldest.getRecords(0).getSequence();
    if (wanted.hasStartTime()) {
      first = firstAt(wanted.getStartTime(), end);
    }
    if (wanted.hasEndTime()) {
      last = firstAt(wanted.getEndTime(), end) - 1;
    }
  }

  /** Log time never runs backwards, so records can be searched by halves. */
  private long firstAt(Timestamp time, long end) {
    long low = first;
    long high = end;
    while (low < high) {
      long middle = low + (high - low) / 2;
      if (Timestamps.compare(plain(middle, 1).getRecords(0).getTime(), time) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private ListAuditRecordsResponse backHere(long from) {
    long high = from == 0 ? Math.min(last, plain(0, 1).getLastSequence()) : from;
    long low = Math.max(first, high - PAGE + 1);
    ListAuditRecordsResponse.Builder back = ListAuditRecordsResponse.newBuilder();
    for (long next = low; next <= high; ) {
      ListAuditRecordsResponse page = filtered(plain(next, (int) (high - next + 1)));
      page.getRecordsList().forEach(record -> back.addRecords(0, record));
      next = page.getNextSequence();
    }
    return back.setLastSequence(high).setNextSequence(low > first ? low - 1 : 0).build();
  }

  private ListAuditRecordsResponse filtered(ListAuditRecordsResponse page) {
    return page.toBuilder()
        .clearRecords()
        .addAllRecords(page.getRecordsList().stream().filter(this::passes).toList())
        .setLastSequence(Math.min(page.getLastSequence(), last))
        .build();
  }

  private boolean passes(AuditRecord record) {
    return record.getSequence() <= last
        && Timestamps.compare(record.getTime(), wanted.getStartTime()) >= 0
        && new RecordFilter(wanted)
            .passes(
                record.getPrincipal(),
                record.getResource(),
                record.getOperation(),
                record.getDecision());
  }

  private ListAuditRecordsResponse plain(long from, int size) {
    return AuditCommands.page(invocation, from, size);
  }
}
