// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.sums.AuditSum;
import io.quorumkeep.node.state.query.history.KeyUseSummary;
import io.quorumkeep.v1.DailyUses;
import io.quorumkeep.v1.KeyUse;
import io.quorumkeep.v1.ListKeyUsesRequest;
import io.quorumkeep.v1.ListKeyUsesResponse;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of the uses of a key, as a request asks for it. */
record KeyUsePager(PageRequest page, KeyName key, Instant since, @Nullable Instant until) {
  /**
   * Reads a request.
   *
   * @throws RequestRejectedException if a field is not as it must be
   */
  static KeyUsePager of(ListKeyUsesRequest request) {
    KeyName key = RequestFieldParser.keyName(request.getName());
    Instant since =
        request.hasStartTime()
            ? RequestFieldParser.timestamp("start_time", request.getStartTime())
            : Instant.EPOCH;
    Instant until =
        request.hasEndTime()
            ? RequestFieldParser.timestamp("end_time", request.getEndTime())
            : null;
    if (until != null && until.isBefore(since)) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, "end_time", "the period ends before it starts");
    }
    return new KeyUsePager(PageRequest.of(request, 0, request.getPageToken()), key, since, until);
  }

  ListKeyUsesResponse response(KeyUseSummary found) {
    ListKeyUsesResponse.Builder out =
        ListKeyUsesResponse.newBuilder()
            .setNextPageToken(HistoryOperations.next(page, found.page(), List.of()))
            .setCoverage(HistoryMessages.coverage(found.page()))
            .setToSequence(found.page().to())
            .setEndSequence(found.page().end());
    TimeMessages.ifAny(found.page().coverage().heldSince(), out::setHeldSinceTime);
    found.users().forEach((user, tally) -> out.addUses(message(user, tally)));
    found
        .days()
        .forEach((day, count) ->
            out.addDays(DailyUses.newBuilder().setDay(TimeMessages.of(day)).setCount(count)));
    return out.build();
  }

  private static KeyUse message(KeyUseSummary.User user, AuditSum tally) {
    KeyUse.Builder out = KeyUse.newBuilder();
    TimeMessages.ifAny(tally.leaseEnd(), out::setLeaseExpireTime);
    return out.setPrincipal(user.principal())
        .setVersion(user.version())
        .setOperation(user.kind().permission().name())
        .setReceived(user.kind().releases())
        .setProtects(user.kind().protects())
        .setCount(tally.count())
        .setFirstTime(TimeMessages.of(tally.firstTime()))
        .setLastTime(TimeMessages.of(tally.lastTime()))
        .setLastSequence(tally.lastSequence())
        .build();
  }
}
