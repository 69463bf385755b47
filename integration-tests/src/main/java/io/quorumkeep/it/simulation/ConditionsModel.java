// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.domain.audit.AuditRecord;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of a grant as the {@link ReferenceModel} sees them. It knows the forms that {@link
 * ConditionalGrantGenerator} asks for.
 *
 * @param usesPerDay 0 for any number
 */
record ConditionsModel(
    Instant until,
    List<String> hours,
    List<String> networks,
    List<String> fields,
    long usesPerDay) {
  static final ConditionsModel NONE =
      new ConditionsModel(Instant.MAX, List.of(), List.of(), List.of(), 0);

  private static final List<String> DAYS = List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");

  /**
   * A request, as far as conditions look at it.
   *
   * @param associatedData what the client really sent, which no record shows
   * @param uses as how many it counts
   * @param call what the client sent; null if the cluster did this by itself
   */
  record Situation(
      Instant time, String source, String associatedData, long uses, @Nullable SimRequest call) {
    static Situation of(AuditRecord record, @Nullable SimRequest call) {
      String associatedData = call == null ? "" : call.associatedData();
      long uses =
          record.operation().equals("ENCRYPT")
              ? new AuditRecordDetails(record).number("operations", 1)
              : 1;
      return new Situation(
          Instant.ofEpochMilli(record.timeMs()), record.source(), associatedData, uses, call);
    }

    SimRequest sent() {
      return Objects.requireNonNull(call, "no client sent this");
    }

    long day() {
      return LocalDate.ofInstant(time, ZoneOffset.UTC).toEpochDay();
    }
  }

  static ConditionsModel of(AuditRecordDetails details) {
    String until = details.text("conditions.expire_time");
    return new ConditionsModel(
        until.isEmpty() ? Instant.MAX : Instant.parse(until),
        list(details.text("conditions.hours")),
        list(details.text("conditions.networks")),
        list(details.text("conditions.associated_data")),
        details.number("conditions.uses_per_day", 0));
  }

  private static List<String> list(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
  }

  /** Whether a request meets them, when the grant has allowed so many uses on its day. */
  boolean areMet(Situation request, boolean deny, long usedToday) {
    return request.time().isBefore(until)
        && (hours.isEmpty() || hours.stream().anyMatch(span -> isWithin(span, request.time())))
        && (networks.isEmpty()
            || networks.stream()
                .anyMatch(network -> request.source().startsWith(network.replace("0/24", ""))))
        && fields.stream().allMatch(field -> has(request.associatedData(), field, deny))
        && (usesPerDay == 0 || usedToday + request.uses() <= usesPerDay);
  }

  /** Those of its fields that well-formed associated data has. */
  Stream<String> fieldsIn(String data) {
    return fields.stream().filter(field -> has(data, field, false));
  }

  /** A span such as {@code Mon-Fri 08:00-18:00 +01:00}, which does not pass midnight. */
  private static boolean isWithin(String span, Instant time) {
    String[] parts = span.split(" ", -1);
    OffsetDateTime there = time.atOffset(ZoneOffset.of(parts[2]));
    DayOfWeek day = there.getDayOfWeek();
    return day.getValue() > DAYS.indexOf(parts[0].substring(0, 3))
        && day.getValue() <= DAYS.indexOf(parts[0].substring(4)) + 1
        && !there.toLocalTime().isBefore(LocalTime.parse(parts[1].substring(0, 5)))
        && there.toLocalTime().isBefore(LocalTime.parse(parts[1].substring(6)));
  }

  private static boolean has(String data, String field, boolean deny) {
    List<String> given = list(data);
    boolean wellFormed =
        given.stream().allMatch(each -> each.matches("[a-z]+=[a-z0-9]+"))
            && names(given).distinct().count() == given.size();
    return wellFormed ? given.contains(field) || names(given).anyMatch(field::equals) : deny;
  }

  private static Stream<String> names(List<String> fields) {
    return fields.stream().map(each -> each.substring(0, each.indexOf('=')));
  }
}
