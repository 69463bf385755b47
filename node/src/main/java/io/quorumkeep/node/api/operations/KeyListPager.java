// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.state.query.KeyDates;
import io.quorumkeep.node.state.query.KeySearch;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.node.state.query.VersionsInService;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** A page of keys, as a request asks for it. */
record KeyListPager(PageRequest page, KeySearch search) {
  /**
   * Reads a request.
   *
   * @throws RequestRejectedException if a field is not as it must be
   */
  static KeyListPager of(ListKeysRequest request) {
    String namespace = RequestFieldParser.namespace(request.getParent());
    PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    return new KeyListPager(
        page,
        new KeySearch(
            namespace,
            RequestFieldParser.filter(request.getFilter(), namespace),
            RequestFieldParser.isDescending(request.getOrderBy()),
            page.afterName(),
            new KeyDates.Wanted(
                request.getWithDates(),
                request.hasDueBefore()
                    ? RequestFieldParser.timestamp("due_before", request.getDueBefore())
                    : null,
                request.hasUnusedSince()
                    ? RequestFieldParser.timestamp("unused_since", request.getUnusedSince())
                    : null)));
  }

  ListKeysResponse response(KeySearch.Found found, StateQueries queries) {

    Page<Key, io.quorumkeep.v1.Key> keys = page.of(found.keys(), KeyMessages::key);
    String next = keys.next(last -> last.name().key());
    return ListKeysResponse.newBuilder()
        .addAllKeys(keys.messages())
        .addAllWarnings(
            idleSince(found, keys.messages().size()).map(queries::restoreGaps).orElse(List.of()))
        .addAllDates(
            found.dates().stream()
                .limit(search.wanted().shown() ? keys.messages().size() : 0)
                .map(KeyListPager::message)
                .toList())
        .setNextPageToken(
            next.isEmpty() && !found.resumeAfter().isEmpty()
                ? page.token(found.resumeAfter())
                : next)
        .build();
  }

  /** The earliest time after which the page says of a key that it was not used. */
  private Optional<Instant> idleSince(KeySearch.Found found, int listed) {
    Instant asked = search.wanted().unusedSince();
    if (asked != null) {
      return Optional.of(asked);
    }
    return IntStream.range(0, search.wanted().shown() ? listed : 0)
        .mapToObj(i ->
            Objects.requireNonNullElse(
                found.dates().get(i).lastUse(), found.keys().get(i).createdAt()))
        .min(Comparator.naturalOrder());
  }

  private static io.quorumkeep.v1.KeyDates message(KeyDates dates) {
    io.quorumkeep.v1.KeyDates.Builder out = io.quorumkeep.v1.KeyDates.newBuilder();
    TimeMessages.ifAny(dates.lastUse(), out::setLastUseTime);
    TimeMessages.ifAny(dates.dueAt(), out::setDueTime);
    VersionsInService service = dates.service();
    if (service.kmipState() != null) {
      out.setKmipStateValue(service.kmipState().number());
    }
    return out.setDue(dates.due())
        .addAllNames(service.names())
        .addAllOlderVersionsInService(service.older())
        .build();
  }
}
