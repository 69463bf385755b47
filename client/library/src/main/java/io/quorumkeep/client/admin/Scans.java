// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.admin;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.v1.AnswerCoverage;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.DryRunGrantRequest;
import io.quorumkeep.v1.DryRunGrantResponse;
import io.quorumkeep.v1.ListAuditSumsRequest;
import io.quorumkeep.v1.ListAuditSumsResponse;
import io.quorumkeep.v1.ListRecipientsRequest;
import io.quorumkeep.v1.ListRecipientsResponse;
import io.quorumkeep.v1.Recipient;
import io.quorumkeep.v1.RequestSum;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Questions whose response needs a walk over the audit trail. A node looks at 200,000 records for
 * each page of the response; the methods here fetch all pages and add them up.
 */
public final class Scans {
  private static final int MAX_RECIPIENTS = 100_000;

  private static final int MAX_GAPS = 20;

  private Scans() {}

  /**
   * Who received a version, each principal once, in the order of their first release.
   *
   * @param version {@code namespaces/{namespace}/keys/{key}/versions/{version}}
   * @throws IllegalArgumentException if there are more than 100,000 principals
   */
  public static List<Recipient> recipients(
      QuorumkeepAdmin admin, String version, ScanProgress progress) {
    return recipients(admin, version, progress, MAX_RECIPIENTS);
  }

  static List<Recipient> recipients(
      QuorumkeepAdmin admin, String version, ScanProgress progress, int most) {
    Map<String, Recipient> all = new LinkedHashMap<>();
    ListRecipientsRequest.Builder request = ListRecipientsRequest.newBuilder().setName(version);
    Pages.of(
            token -> admin.listRecipients(request.setPageToken(token).build()),
            ListRecipientsResponse::getNextPageToken)
        .forEach(page -> {
          page.getRecipientsList().forEach(one -> all.merge(one.getPrincipal(), one, Scans::sum));
          if (all.size() > most) {
            throw new IllegalArgumentException(
                "more than " + most + " principals received it; use listRecipients page by page");
          }
          if (page.getDeletedRecords() > 0) {
            progress.missed(page.getDeletedRecords());
          }
          progress.covered(page.getCoverage());
          progress.scanned(page.getToSequence(), page.getEndSequence());
        });
    return List.copyOf(all.values());
  }

  private static Recipient sum(Recipient earlier, Recipient later) {
    if (later.getFirstSequence() < earlier.getFirstSequence()) {
      return sum(/* earlier= */ later, /* later= */ earlier);
    }
    Recipient last = later.getLastSequence() < earlier.getLastSequence() ? earlier : later;
    Recipient.Builder sum = earlier.toBuilder();
    if (Times.instant(later.getLeaseExpireTime())
        .isAfter(Times.instant(earlier.getLeaseExpireTime()))) {
      sum.setLeaseExpireTime(later.getLeaseExpireTime());
    }
    return sum.setCount(earlier.getCount() + later.getCount())
        .setLastTime(last.getLastTime())
        .setLastSequence(last.getLastSequence())
        .build();
  }

  /**
   * What a change of the grants would have meant for the uses on record. Changes nothing.
   *
   * @param request without a page token; {@code max_examples} is for the whole response
   */
  public static DryRunGrantResponse dryRun(
      QuorumkeepAdmin admin, DryRunGrantRequest request, ScanProgress progress) {
    DryRunGrantRequest.Builder next = request.toBuilder();
    DryRunGrantResponse all = admin.dryRunGrant(request);
    progress.scanned(all.getToSequence(), all.getEndSequence());
    while (!all.getNextPageToken().isEmpty()) {
      next.setPageToken(all.getNextPageToken())
          .setMaxExamples(Math.max(0, request.getMaxExamples() - all.getExamplesCount()));
      all = sum(all, admin.dryRunGrant(next.build()));
      progress.scanned(all.getToSequence(), all.getEndSequence());
    }
    return all;
  }

  private static DryRunGrantResponse sum(DryRunGrantResponse earlier, DryRunGrantResponse later) {
    DryRunGrantResponse.Builder all = later.toBuilder();
    if (earlier.hasCoverage()) {
      all.setCoverage(union(earlier.getCoverage(), later.getCoverage()));
    }
    if (earlier.hasUndecided()) {
      all.setUndecided(earlier.getUndecided() + later.getUndecided());
    }
    return all.setUses(earlier.getUses() + later.getUses())
        .setWouldBeDenied(earlier.getWouldBeDenied() + later.getWouldBeDenied())
        .setWouldBeAllowed(earlier.getWouldBeAllowed() + later.getWouldBeAllowed())
        .clearExamples()
        .addAllExamples(earlier.getExamplesList())
        .addAllExamples(later.getExamplesList())
        .setFromSequence(earlier.getFromSequence())
        .build();
  }

  /** What two pages cover together. Either may be the default instance. */
  public static AnswerCoverage union(AnswerCoverage one, AnswerCoverage other) {
    AnswerCoverage.Builder all = AnswerCoverage.newBuilder();
    List<AnswerCoverage> known = Stream.of(one, other).filter(AnswerCoverage::hasEndTime).toList();
    known.stream()
        .map(AnswerCoverage::getStartTime)
        .min(Comparator.comparing(Times::instant))
        .ifPresent(all::setStartTime);
    known.stream()
        .map(AnswerCoverage::getEndTime)
        .max(Comparator.comparing(Times::instant))
        .ifPresent(all::setEndTime);
    Stream.concat(one.getGapsList().stream(), other.getGapsList().stream())
        .distinct()
        .limit(MAX_GAPS)
        .forEach(all::addGaps);
    return all.build();
  }

  /**
   * Hands over all sums that a request asks for, and returns what they cover. Needs feature level
   * 17.
   */
  public static AnswerCoverage sums(
      QuorumkeepAdmin admin,
      ListAuditSumsRequest request,
      ScanProgress progress,
      Consumer<RequestSum> reader) {
    AnswerCoverage all = AnswerCoverage.getDefaultInstance();
    String token = "";
    do {
      ListAuditSumsResponse page =
          admin.listAuditSums(request.toBuilder().setPageToken(token).build());
      page.getSumsList().forEach(reader);
      progress.scanned(page.getToSequence(), page.getEndSequence());
      all = union(all, page.getCoverage());
      token = page.getNextPageToken();
    } while (!token.isEmpty());
    return all;
  }

  /** The last record of a sum, as far as the sum knows it. */
  public static AuditRecord lastOf(RequestSum sum) {
    return sum.getFirst().toBuilder()
        .setSequence(sum.getLastSequence())
        .setTime(sum.getLastTime())
        .setSource(sum.getLastSource())
        .build();
  }

  /** Whether the cluster's feature level lets callers list changes and sums. */
  public static boolean keepsSums(QuorumkeepAdmin admin) {
    try {
      var unused =
          admin.listAuditSums(
              ListAuditSumsRequest.newBuilder()
                  .setEndTime(Times.timestamp(Instant.EPOCH.plusSeconds(1)))
                  .build());
      return true;
    } catch (QuorumkeepException e) {
      if (!e.reason().equals("FEATURE_NOT_ENABLED") && !e.code().name().equals("UNIMPLEMENTED")) {
        throw e;
      }
      return false;
    }
  }
}
