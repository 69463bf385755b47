// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.history.AccessQuery;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.node.state.query.history.AuditScanPage;
import io.quorumkeep.node.state.query.history.HistoryQueries;
import io.quorumkeep.node.state.query.history.HistoryQueries.Past;
import io.quorumkeep.node.state.query.history.HistoryQueries.Range;
import io.quorumkeep.node.state.query.history.KeyEventHistory;
import io.quorumkeep.node.state.query.history.PointInTime;
import io.quorumkeep.v1.CheckAccessRequest;
import io.quorumkeep.v1.CheckAccessResponse;
import io.quorumkeep.v1.DryRunGrantRequest;
import io.quorumkeep.v1.DryRunGrantResponse;
import io.quorumkeep.v1.GetKeyAtRequest;
import io.quorumkeep.v1.GetKeyAtResponse;
import io.quorumkeep.v1.ListKeyEventsRequest;
import io.quorumkeep.v1.ListKeyEventsResponse;
import io.quorumkeep.v1.ListKeyUsesRequest;
import io.quorumkeep.v1.ListKeyUsesResponse;
import io.quorumkeep.v1.ListRecipientsRequest;
import io.quorumkeep.v1.ListRecipientsResponse;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The operations of {@code HistoryService}. */
public final class HistoryOperations {
  private static final int MAX_ORDINAL = 0xff;

  private static final Pattern PLACE =
      Pattern.compile("(?<=[0-9])@([0-9]{1,9}):((?:[0-9a-f]{2}){1,32})(?=,|$)");

  private HistoryOperations() {}

  public static OperationGroup<HistoryQueries> group() {
    OperationGroup<HistoryQueries> to = new OperationGroup<>();
    to.longQuestion(
        GetKeyAtRequest.getDefaultInstance(),
        GetKeyAtResponse.getDefaultInstance(),
        request -> {
          KeyVersionName name = RequestFieldParser.keyVersionName(request.getName());
          PointInTime moment = HistoryRequestParser.moment(request.getAt());
          return (visibility, history) ->
              history.key(name, moment).thenApply(found -> HistoryMessages.key(value("at", found)));
        });
    to.longQuestion(
        ListKeyEventsRequest.getDefaultInstance(),
        ListKeyEventsResponse.getDefaultInstance(),
        request -> {
          KeyName name = RequestFieldParser.keyName(request.getName());
          PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
          KeyEventHistory.Position after = position(page);
          return (visibility, history) ->
              history
                  .events(name, after, page.size() + 1)
                  .thenApply(found ->
                      HistoryMessages.events(page, RequestRejectedException.valueOf(found)));
        });
    to.longQuestion(
        CheckAccessRequest.getDefaultInstance(),
        CheckAccessResponse.getDefaultInstance(),
        request -> {
          KeyVersionName name = RequestFieldParser.keyVersionName(request.getName());
          AccessQuery access = HistoryRequestParser.access(request, name);
          PointInTime moment = HistoryRequestParser.moment(request.getAt());
          return (visibility, history) ->
              history
                  .access(access, name, moment)
                  .thenApply(found -> HistoryMessages.access(value("at", found)));
        });
    to.longQuestion(
        ListRecipientsRequest.getDefaultInstance(),
        ListRecipientsResponse.getDefaultInstance(),
        request -> {
          KeyVersionName version = RequestFieldParser.version(request.getName());
          PageRequest page = PageRequest.of(request, 0, request.getPageToken());
          Range range = range(page);
          return (visibility, history) ->
              history
                  .recipients(version, range)
                  .thenApply(found -> HistoryMessages.recipients(page, value("page_token", found)));
        });
    to.longQuestion(
        ListKeyUsesRequest.getDefaultInstance(),
        ListKeyUsesResponse.getDefaultInstance(),
        request -> {
          KeyUsePager list = KeyUsePager.of(request);
          Range range = range(list.page());
          return (visibility, history) ->
              history
                  .uses(list.key(), list.since(), list.until(), range)
                  .thenApply(found -> list.response(value("page_token", found)));
        });
    to.longQuestion(
        DryRunGrantRequest.getDefaultInstance(),
        DryRunGrantResponse.getDefaultInstance(),
        request -> {
          PolicyCommand change = HistoryRequestParser.change(request);
          int examples = HistoryRequestParser.examples(request.getMaxExamples());
          PageRequest page = PageRequest.of(request, 0, request.getPageToken());
          Range asked = HistoryRequestParser.range(request);
          Range range = range(page);
          List<Long> counts = page.carried();
          return (visibility, history) ->
              history
                  .dryRun(visibility, change, asked, range, counts, examples)
                  .thenApply(found -> HistoryMessages.dryRun(page, value("to_sequence", found)));
        });
    AuditSumOperations.addTo(to);
    return to;
  }

  private static KeyEventHistory.Position position(PageRequest page) {
    long[] numbers = page.afterNumbers();
    if (numbers[1] > MAX_ORDINAL) {
      throw PageRequest.invalid();
    }
    return new KeyEventHistory.Position(numbers[0], (int) numbers[1]);
  }

  /** Where a walk over the trail goes on; at 0 if it begins. */
  static Range range(PageRequest page) {
    Matcher place = PLACE.matcher(page.afterText());
    boolean isInSums = place.find();
    long[] numbers =
        (isInSums
                ? new PageRequest(
                    page.list(), page.afterText().substring(0, place.start()), page.size())
                : page)
            .afterNumbers();
    if (numbers[1] < numbers[0]) {
      throw PageRequest.invalid();
    }
    return isInSums
        ? new Range(numbers[0], numbers[1], Long.parseLong(place.group(1)), place.group(2))
        : new Range(numbers[0], numbers[1]);
  }

  /** The token of the page after this one; empty if there is none. */
  static String next(PageRequest request, AuditScanPage page, List<Long> carried) {
    Range rest = page.rest();
    String place = rest.place().isEmpty() ? "" : "@" + rest.lastDay() + ":" + rest.place();
    return page.more() ? request.token(rest.next() + "-" + rest.end() + place, carried) : "";
  }

  /**
   * The value of a response.
   *
   * @param field which field is to blame if the question makes no sense
   */
  static <T> T value(String field, StateQueries.Answer<Past<T>> answer) {
    Past<T> past = RequestRejectedException.valueOf(answer);
    T value = past.value();
    if (value == null) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, field, past.complaint());
    }
    return value;
  }
}
