// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time that a report is about.
 *
 * @param to the first moment after it; {@link Instant#MAX} if it lasts until the report is made
 */
public record ReportPeriod(Instant from, Instant to) {
  /** What people are told to write. */
  public static final String FORM =
      "2026, 2026-Q3, 2026-09, last-month, last-quarter, last-year, this-month, this-quarter or"
          + " this-year";

  private static final Duration USUAL = Duration.ofDays(30);
  private static final Pattern CALENDAR =
      Pattern.compile("([0-9]{4})(?:-[Qq]([1-4])|-(0[1-9]|1[0-2]))?");
  private static final Pattern RELATIVE = Pattern.compile("(last|this)-(month|quarter|year)");
  private static final Map<String, Integer> MONTHS = Map.of("month", 1, "quarter", 3, "year", 12);

  public ReportPeriod {
    if (!from.isBefore(to)) {
      throw new IllegalArgumentException("a period must begin before it ends");
    }
  }

  /**
   * A year, a quarter or a month.
   *
   * @return the period, by the time of the cluster
   * @throws IllegalArgumentException if the text is not of the {@link #FORM}
   */
  public static Function<Instant, ReportPeriod> named(String text) {
    Matcher calendar = CALENDAR.matcher(text);
    if (calendar.matches()) {
      YearMonth january = YearMonth.of(Integer.parseInt(calendar.group(1)), 1);
      String quarter = calendar.group(2);
      String month = calendar.group(3);
      if (quarter != null) {
        return now -> months(january.withMonth(3 * Integer.parseInt(quarter) - 2), 3);
      }
      return now ->
          month == null
              ? months(january, 12)
              : months(january.withMonth(Integer.parseInt(month)), 1);
    }
    Matcher relative = RELATIVE.matcher(text);
    if (!relative.matches()) {
      throw new IllegalArgumentException("not a period: \"" + text + "\"; write " + FORM);
    }
    int length = Objects.requireNonNull(MONTHS.get(relative.group(2)));
    int back = relative.group(1).equals("last") ? length : 0;
    return now -> {
      YearMonth month = YearMonth.from(now.atOffset(ZoneOffset.UTC));
      return months(month.minusMonths((long) (month.getMonthValue() - 1) % length + back), length);
    };
  }

  /**
   * The time between two moments. Without an end it lasts until now, and without a beginning for 30
   * days.
   *
   * @param from a day, a time of RFC 3339, or empty
   * @return the period, by the time of the cluster
   * @throws IllegalArgumentException if a text is none of these
   */
  public static Function<Instant, ReportPeriod> between(String from, String to) {
    Optional<Instant> begin = moment(from);
    Optional<Instant> end = moment(to);
    return now ->
        new ReportPeriod(begin.orElse(end.orElse(now).minus(USUAL)), end.orElse(Instant.MAX));
  }

  boolean contains(Instant time) {
    return !time.isBefore(from) && time.isBefore(to);
  }

  private static Optional<Instant> moment(String text) {
    try {
      return Optional.of(text)
          .filter(given -> !given.isEmpty())
          .map(given -> given.contains("T") ? given : given + "T00:00Z")
          .map(given -> OffsetDateTime.parse(given).toInstant());
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "not a date or time: \"" + text + "\"; use 2026-10-01 or 2026-10-01T12:00:00Z", e);
    }
  }

  private static ReportPeriod months(YearMonth first, int count) {
    OffsetDateTime begin = first.atDay(1).atStartOfDay().atOffset(ZoneOffset.UTC);
    return new ReportPeriod(begin.toInstant(), begin.plusMonths(count).toInstant());
  }
}
